// The run that the stage shows: takes in its frames, keeps the playhead in the right place when the run
// changes, and does what a person asks for: another moment, a change, another run, the way back.
import { nextTick } from "../interventions/intervention.js";
import { drawNow, takeFrame, takeTrace } from "./frame-buffer.js";
import { withChanges } from "./undo-history.js";
import {
  countAfterChange, countToShow, countWhenUntouched, presetTick, readAim, readFragment,
  sameMomentIn,
} from "./opening-position.js";
import { readStory } from "../run/messages-and-faults.js";
import { stateAt } from "../run/state.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../interventions/intervention.js").Change} Change */
/** @typedef {import("./opening-position.js").Wanted} Wanted */
/** @typedef {import("../store.js").Store} Store */

/**
 * @typedef {object} Parts
 * @property {Store} store
 * @property {ReturnType<typeof import("../connection/stage-socket.js").createStageSocket>} socket
 * @property {ReturnType<typeof import("./undo-history.js").createHistory>} history
 * @property {ReturnType<typeof import("./playback.js").createPlayback>} playback
 * @property {{update: (view: Partial<import("../diagram/layout/view.js").View>) => void,
 *   times: () => number[]}} diagram
 * @property {import("./run-cache.js").RunCache} memory
 * @property {(text: string) => void} [returning] told before Undo or Redo shows this run
 * @property {() => void} changed told once, when the link's digest is not this run's
 */

/**
 * @typedef {object} Stand
 * @property {Parts} parts
 * @property {Wanted | null} wanted where the playhead is to go as the events arrive
 * @property {boolean} untouched nobody has moved the playhead yet
 * @property {string} digest what the link promised; empty once it was compared
 * @property {ReturnType<typeof setTimeout> | undefined} timer
 * @property {boolean} follows the run comes by another way than the stage's own socket
 * @property {string} ignoresUntil the command until whose answer nothing the server says is meant for us
 * @property {() => void} draw
 */
/** @typedef {Pick<FrameTrace, "header" | "keep">} Beginning of another list of events */
/** @typedef {Stand & import("./frame-buffer.js").Intake} Session the store's trace may lag behind */

/** @param {Parts} parts @param {string} fragment */
export function createSession(parts, fragment) {
  const { wanted, digest } = readFragment(fragment);
  /** @type {Session} */
  const session = {
    parts, wanted, untouched: wanted === "best", digest, timer: undefined,
    trace: parts.store.get().trace, cost: 0, soon: undefined,
    follows: false, ignoresUntil: "", draw: () => drawNow(session, () => showEverywhere(session, session.trace)),
  };
  return {
    hear: (/** @type {FrameTrace} */ frame) => takeFrames(session, frame),
    moved: (/** @type {number} */ count) => playheadMoved(session, count),
    seek: (/** @type {number} */ count) => seek(session, count),
    step: (/** @type {number} */ by) => seek(session, parts.store.get().count + by),
    toggle: () => toggle(session),
    act: (/** @type {Change} */ change) => act(session, change),
    open: (/** @type {string} */ text, atResult = false) => open(session, text, atResult),
    back: (/** @type {any} */ state, /** @type {string} */ hash) => back(session, state, hash),
    led: (/** @type {string} */ text, /** @type {number} */ count) => followHost(session, text, count),
    showOnly: (/** @type {string} */ text) => showRun(session, text, true),
    expect: (/** @type {Wanted} */ count) => expect(session, count),
    follow: (/** @type {Trace} */ trace, /** @type {Beginning | null} */ beginning) =>
      showRoomsRun(session, trace, beginning),
    own: () => stopFollowing(session),
    rerun: (/** @type {string} */ text) => rerun(session, text),
    noted: () => writeAddressSoon(session),
    flip: (/** @type {string} */ text) => flip(session, text),
    understood: (/** @type {{id: string, revision: number}} */ ack) => acknowledged(session, ack),
    refused: () => refused(session),
    opening: () => opening(session, parts.store.get().scenario),
    // A new connection counts its revisions from the start.
    connected: () => (session.trace = { ...session.trace, revision: 0 }),
  };
}

/** @param {Session} session @param {FrameTrace} frame */
function takeFrames(session, frame) {
  if (session.ignoresUntil || session.follows) return;
  takeFrame(session, frame, {
    gap: session.parts.socket.reopen,
    began: (old) => startRun(session, old, frame),
    draw: () => showEverywhere(session, session.trace),
  });
}

/** Another's run, as far as it has come.
 * @param {Session} session @param {Trace} trace @param {Beginning | null} beginning */
function showRoomsRun(session, trace, beginning) {
  Object.assign(session, { follows: true, ignoresUntil: "" });
  session.wanted ??= session.parts.store.get().count;
  const begin = beginning && ((/** @type {Trace} */ old) => startRun(session, old, beginning));
  takeTrace(session, trace, begin, () => showEverywhere(session, session.trace));
}

/** From here on it is one's own: a list that nobody else adds to. @param {Session} session */
function stopFollowing(session) {
  if (!session.follows) return;
  const { trace } = session;
  Object.assign(session, { follows: false, trace: { ...trace, events: [...trace.events] } });
  session.draw();
}

/** The run as it is now, everywhere on the page. @param {Session} session @param {Trace} trace */
function showEverywhere(session, trace) {
  const { store, diagram, playback } = session.parts;
  const before = store.get();
  const story = readStory(trace, before.story);
  const count = countIn(session, trace, before.count);
  const { selection } = before;
  const lost = selection?.type === "message" && trace.done && !story.byName.has(selection.name);
  const held = lost ? null : selection;
  store.set({ trace, story, count, now: stateAt(trace, count), selection: held });
  diagram.update({ trace, story, count, selection: held });
  playback.setTimes(diagram.times(), { open: !trace.done });
  if (playback.playing) playheadMoved(session, playback.count);
  else playback.seek(count);
  if (trace.done) compareDigest(session, trace);
  writeAddressSoon(session);
}

/** A new revision: where to stand in it, and the address it has.
 * @param {Session} session @param {Trace} old @param {Beginning} frame */
function startRun(session, old, { header, keep }) {
  const { store, history } = session.parts;
  const text = header?.text ?? store.get().scenario;
  if (session.wanted === null) {
    const { count, description } = store.get();
    const asked = session.untouched ? presetTick(description, old.header?.text) : 0;
    session.wanted = session.untouched ? countWhenUntouched(old.events, count, asked) : countAfterChange(old.events, keep, count);
    session.untouched &&= asked === 0;
  }
  if (old.header && text !== history.current()) {
    writeAddress(session);
    history.push(text, session.untouched ? null : store.get().count);
  } else history.settle(text);
  store.set({ scenario: text, canUndo: history.canUndo(), canRedo: history.canRedo() });
}

/** @param {Session} session @param {Trace} trace @param {number} count */
function countIn(session, trace, count) {
  const { wanted } = session;
  if (wanted === null) return Math.min(count, trace.events.length);
  const arrived = typeof wanted === "number" && trace.events.length >= wanted;
  if (arrived || trace.done) session.wanted = null;
  const { description } = session.parts.store.get();
  return countToShow(wanted, trace.events, presetTick(description, trace.header?.text));
}

/** @param {Session} session @param {Trace} trace */
function compareDigest(session, trace) {
  const promised = session.digest;
  session.digest = "";
  if (promised && !trace.digest.startsWith(promised)) session.parts.changed();
}

/** The playback stands somewhere else. @param {Session} session @param {number} count */
function playheadMoved(session, count) {
  const { store } = session.parts;
  const { trace } = store.get();
  if (count === store.get().count) return;
  store.set({ count, now: stateAt(trace, count) });
  writeAddressSoon(session);
}

/** Whether nothing but the end of the run follows the playhead.
 * @param {{trace: Trace, count: number}} state */
export const isAtEnd = ({ trace, count }) => trace.done && count >= trace.events.length - 1;

/** What the actions are judged by. @param {Store} store @returns {import("../interventions/intervention.js").View} */
export function viewOf(store) {
  const { trace, story, description, count, now } = store.get();
  return { trace, story, description, count, now, next: nextTick(count, now) };
}

/** A person moved the playhead. @param {Session} session @param {number} count */
function seek(session, count) {
  const { playback, store } = session.parts;
  session.wanted = null;
  session.untouched = false;
  playback.pause();
  playback.seek(Math.min(Math.max(count, 0), store.get().trace.events.length));
  writeAddressSoon(session);
}

/** Plays from the playhead; at the end of the run, from its start.
 * @param {Session} session */
function toggle(session) {
  const { playback, store } = session.parts;
  if (!playback.playing && isAtEnd(store.get())) playback.seek(0);
  session.untouched = false;
  session.wanted = null;
  playback.toggle();
}

/** @param {Session} session @param {Change} change */
function act(session, { add, remove, also = [] }) {
  const { socket, store } = session.parts;
  const { scenario } = store.get();
  session.digest = "";
  store.set({ fresh: false });
  const added = add === null ? also : [add, ...also];
  if (added.length === 1 && remove.length === 0) socket.add(added[0]);
  else if (added.length === 0 && remove.length === 1) socket.remove(remove[0] ?? "");
  else socket.open(opening(session, withChanges(scenario, remove, added)));
}

/** Another run altogether: a preset, or other parameters.
 * @param {Session} session @param {string} text
 * @param {boolean} atResult whether the playhead goes to where most is to be seen */
function open(session, text, atResult) {
  const { socket, store, playback } = session.parts;
  playback.pause();
  if (atResult) Object.assign(session, { wanted: "best", untouched: true });
  if (atResult) store.set({ fresh: true, selection: null });
  socket.open(opening(session, text));
}

/** The protocol's code has changed. A digest does not cover texts, so no event is reused; a new
 * connection has none either. @param {Session} session @param {string} text */
function rerun(session, text) {
  const { socket, history, memory, playback } = session.parts;
  playback.pause();
  memory.clear();
  history.settle(text);
  Object.assign(session, { trace: { ...session.trace, digest: "" }, ignoresUntil: "" });
  socket.rest();
  socket.open({ scenario: text, have: 0, digest: "" });
  socket.retry();
}

/** Somebody else says which run it is to be, and where in it to stand.
 * @param {Session} session @param {string} text @param {number} count */
function followHost(session, text, count) {
  expect(session, count);
  showRun(session, text);
}

/** Where to stand in the run that comes. @param {Session} session @param {Wanted} count */
function expect(session, count) {
  session.parts.playback.pause();
  Object.assign(session, { wanted: count, untouched: false, digest: "" });
}

/** The browser went back or on in its history.
 * @param {Session} session @param {any} state @param {string} hash */
function back(session, state, hash) {
  const { history, store } = session.parts;
  const { wanted } = readFragment(hash);
  const text = history.moved(state);
  const aim = readAim(hash);
  store.set({ canUndo: history.canUndo(), canRedo: history.canRedo() });
  if (aim || text !== null) store.set({ aim }); // else a link within the page was followed
  if (text === null || text === store.get().scenario) {
    if (wanted !== "best") seek(session, countToShow(wanted, store.get().trace.events));
    return;
  }
  Object.assign(session, { wanted, untouched: wanted === "best" });
  session.parts.returning?.(text);
  showRun(session, text);
}

const AGAIN_MS = 1_000;

/** What to open, and how much of it is here. @param {Session} session @param {string} scenario */
function opening({ trace }, scenario) {
  return { scenario, have: trace.events.length, digest: trace.digest };
}

/** Shows a run: from memory where it is there, else as the server brings it. Until the server has
 * understood which run that is, what it says belongs to another.
 * @param {Session} session @param {string} text
 * @param {boolean} [only] runs that were asked for earlier are not shown meanwhile */
function showRun(session, text, only = false) {
  const { socket, store, history, memory } = session.parts;
  const past = memory.get(text);
  if (past) {
    session.trace = past.trace;
    store.set({ scenario: text, canUndo: history.canUndo(), canRedo: history.canRedo() });
    session.draw();
  }
  const id = socket.open(opening(session, text));
  session.ignoresUntil = past || only ? id : "";
}

/** Goes to another run of the list, at the same tick. @param {Session} session
 * @param {string} text */
export function flip(session, text) {
  const { store, history, memory, playback } = session.parts;
  const { trace, count } = store.get();
  playback.pause();
  const stand = { events: trace.events, count };
  const past = memory.get(text);
  const wanted = past ? sameMomentIn(stand, past.trace.events) : stand;
  Object.assign(session, { wanted, untouched: false, digest: "" });
  if (past) {
    writeAddress(session);
    history.push(text, count);
  }
  showRun(session, text);
}

/** The server has understood a command. @param {Session} session
 * @param {{id: string, revision: number}} ack */
export function acknowledged(session, { id, revision }) {
  if (id !== session.ignoresUntil) return;
  session.ignoresUntil = "";
  session.trace = { ...session.trace, revision: revision - 0.5 };
}

/** It would not hear of it now, for haste: again in a moment. @param {Session} session */
export function refused(session) {
  const { socket } = session.parts;
  session.wanted = null;
  if (session.ignoresUntil) setTimeout(() => (session.ignoresUntil = socket.reopen()), AGAIN_MS);
}

const WRITE_MS = 250;

/** The address follows the playhead, not at every frame. @param {Session} session */
function writeAddressSoon(session) {
  clearTimeout(session.timer);
  session.timer = setTimeout(() => writeAddress(session), WRITE_MS);
}

/** @param {Session} session */
function writeAddress(session) {
  const { history, store } = session.parts;
  const { trace, count, whatif, aim } = store.get();
  clearTimeout(session.timer);
  if (trace.header?.text !== history.current()) return;
  history.write(session.untouched ? null : count, trace.done ? trace.digest : "", whatif.other, aim);
}
