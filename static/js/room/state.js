/**
 * The state of a room, computed from its changes in the same way as on the server.
 *
 * @typedef {import("../wire.js").RoomState} RoomState
 * @typedef {RoomState & import("../text/live-text.js").SplitText} SplitState as the page uses it
 * @typedef {import("../wire.js").RoomChange} RoomChange
 * @typedef {import("../wire.js").Playhead} RoomPlayhead
 * @typedef {"host" | "cohost" | "viewer" | "screen"} Role
 */

import { countAt, PACE, pacesOf } from "../player/playback.js";
import { joinUntil, splitUntil } from "../text/live-text.js";

/** @param {any} body @param {number} at @returns {RoomPlayhead} */
const playheadOf = ({ count, playing, speed, fraction, whole, caption }, at) =>
  ({ count, playing, speed, at, ...(fraction && { fraction }), ...(whole && { whole }), ...(caption && { caption }) });

/** The class sees as much as it has played. @param {any} body @param {number} at */
const further = ({ curtain, playhead }, at) => ({ curtain, playhead: playheadOf(playhead, at) });

/** What the start of a question or a game resets. */
const NEW_ACTIVITY = { lobby: false, rules: false, deadline: 0, found: false };

/** @type {{[kind: string]: (state: RoomState, change: RoomChange) => Partial<RoomState>}} */
const STEPS = {
  show: (_, { body, at }) => ({
    scenario: body.scenario, found: "found" in body, ...(body.playhead && { playhead: playheadOf(body.playhead, at) }),
  }),
  playhead: (_, { body, at }) => ({ playhead: playheadOf(body, at) }),
  mode: (_, { body }) => ({ mode: body.mode }),
  gather: (_, { revision }) => ({ gathered: revision }),
  lock: (_, { body }) => ({ locked: body.locked }),
  lobby: (_, { body }) => ({ lobby: body.open }),
  rules: (_, { body }) => ({ rules: body.shown }),
  future: (_, { body }) => ({ future: body.shown }),
  map: (_, { body }) => ({ map: body.shown }),
  holds: (_, { body }) => ({ holds: body.on }),
  countdown: (_, { body, at }) => ({ deadline: body.seconds && at + 1000 * body.seconds }),
  own_steps: ({ playhead }, { body }) => ({
    own_steps: body.shown, playhead: playheadOf({ ...playhead, caption: 0 }, playhead.at),
  }),
  unseat: ({ removed }, { body, revision }) => ({
    removed: [...new Set(removed.concat(body.seat ?? [], body.seats ?? []))].sort((a, b) => a - b),
    ...(body.links && { revoked: revision }),
  }),
  revoke: (state, change) => STEPS.unseat(state, change),
  handover: ({ kinds }, { actor, body, revision }) => ({
    handed: revision,
    kinds: body.hosts ? onlyHosts(body.hosts)
      : { ...withoutHost(kinds), [actor]: "cohost", [body.seat]: "host" },
  }),
  close: () => ({ closed: true }),
  ask: ({ playhead: { speed } }, { body, at, revision }) => ({
    ...NEW_ACTIVITY, question: asked(body, revision), curtain: body.count, gathered: revision,
    playhead: { count: body.count, playing: false, speed, at }, ...(body.scenario && { scenario: body.scenario }),
  }),
  phase: ({ question }, { body }) => {
    if (question?.number !== body.question) return {};
    if (body.to === "done") return { question: null, curtain: null, deadline: 0 };
    return { question: question && { ...question, phase: body.to }, deadline: 0 };
  },
  reveal: (state, change) => {
    const { question: number, answer, because, rounds, position, evidence, verdict } = change.body;
    if (!state.question || state.question.number !== number) return {};
    return {
      ...(position && STEPS.disclose(state, change)), curtain: null, deadline: 0,
      ...(evidence && atEvidence(state, evidence, change.at)),
      question: { ...state.question, answer, because, rounds, phase: "reveal", ...(evidence && { evidence }), ...(verdict && { verdict }) },
    };
  },
  disclose: (state, change) => ({
    lesson: change.body.position,
    ...(change.body.scenario && { ...STEPS.show(state, change), gathered: change.revision, deadline: 0 }),
  }),
  step: (state, change) => ({
    ...STEPS.disclose(state, change), mode: change.body.mode ?? state.mode, future: false, rules: false,
    ...(change.body.options ? STEPS.ask(state, change) : { question: null, deadline: 0 }),
  }),
  play: (_, { body, revision, at }) => ({
    ...NEW_ACTIVITY, scenario: body.scenario, game: revision, gathered: revision, question: null,
    ...further(body, at),
  }),
  act: (_, { body, at }) => further(body, at),
  late: (_, { body, at }) => further(body, at),
  unmask: (state, change) => STEPS.endgame(state, change),
  endgame: (state, change) => ({
    ...(change.body.scenario && STEPS.show(state, change)), game: 0, curtain: null, question: null, deadline: 0,
  }),
};

/** The evidence may lie beyond the `until` of a live run.
 * @param {RoomState} state @param {import("../wire.js").RoomEvidence} evidence @param {number} at */
function atEvidence({ scenario, playhead: { speed } }, { count, tick }, at) {
  const { until } = splitUntil(scenario);
  return {
    scenario: joinUntil({ scenario, until: until && Math.max(until, tick) }),
    playhead: { count, playing: false, speed, at },
  };
}

/** @param {any} body @param {number} number @returns {import("../wire.js").RoomQuestion} */
const asked = ({ count, text, options, made, premise }, number) => ({
  number, count, text, options, made, phase: "vote1", answer: null, because: "", rounds: [], ...(premise && { premise }),
});

/** @param {{[seat: string]: Role}} kinds @returns {{[seat: string]: Role}} */
const withoutHost = (kinds) => Object.fromEntries(Object.entries(kinds).map(([seat, role]) =>
  [seat, role === "host" ? "cohost" : role]));

/** The creator has taken the role back: all others are again what they began as.
 * @param {number[]} seats @returns {{[seat: string]: Role}} */
const onlyHosts = (seats) => Object.fromEntries(seats.map((seat) => [seat, "host"]));

/** Whether there is a question that has not been answered yet.
 * @param {RoomState | null} state */
export const isOpen = (state) => Boolean(state?.question && state.question.phase !== "reveal");

/** Whether the class plays the run.
 * @param {RoomState | null} state */
export const isPlayed = (state) => Boolean(state?.game);

/** The key of the teacher's own steps while the class has their run; else "".
 * @param {RoomState | null} state */
export const ownStepsKey = (state) =>
  (state?.own_steps && splitUntil(state.own_steps.scenario).scenario === splitUntil(state.scenario).scenario ? state.own_steps.key : "");

/** What it does not know changes nothing but the revision.
 * @param {RoomState} state @param {RoomChange} change @returns {RoomState} */
export function foldRoom(state, change) {
  const step = STEPS[change.kind];
  // Set by a hold, and by a lesson with later questions.
  const hidden = change.kind in STEPS && "visible" in change.body && { curtain: change.body.visible };
  const changed = { ...step?.(state, change), ...hidden };
  return { ...state, ...changed, ...("curtain" in changed && heldAfter(state, change)), revision: change.revision };
}

/** A hold outlasts a question that is asked or withdrawn, but no other move of the curtain.
 * @param {RoomState} state @param {RoomChange} change */
function heldAfter({ held }, { kind, body }) {
  if (kind === "ask") return null;
  if (kind === "phase") return held && { curtain: held.count };
  return { held: body.held ?? null };
}

/** Where a playhead stands by now that was seen some time ago.
 * @param {RoomPlayhead} playhead @param {number} elapsed milliseconds since then
 * @param {ArrayLike<number>} drawn the place of each event */
export function caughtUp({ count, playing, speed }, elapsed, drawn) {
  const times = pacesOf(drawn);
  const from = Math.min(count, times.length);
  if (!playing) return from;
  const place = (from > 0 ? times[from - 1] : 0) + (Math.max(elapsed, 0) * PACE * speed) / 1000;
  return Math.max(from, countAt(times, place));
}
