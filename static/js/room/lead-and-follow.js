// Keeps the stages of a room together: the host's stage tells the room what it shows, and the others
// show the same. Between two messages each stage plays by itself.
import { continues, joinUntil, runOf } from "../text/live-text.js";
import { sameHold } from "./hold-position.js";
import { caughtUp } from "./state.js";
import { AHEAD_TICKS } from "../player/live.js";
import { tickAt } from "../player/playback.js";
import { wholeFrom } from "../run/trace.js";

/** @typedef {import("./state.js").SplitState} RoomState */
/** @typedef {import("../store.js").State} State */

/**
 * @typedef {object} Stage
 * @property {import("../store.js").Store} store
 * @property {ReturnType<typeof import("../player/session.js").createSession>} session
 * @property {ReturnType<typeof import("../player/playback.js").createPlayback>} playback
 * @property {{times: () => ArrayLike<number>}} diagram
 * @property {(speed: number) => void} setSpeed
 */

/** After so long a run that does not come is asked for again. */
const AGAIN_MS = 4_000;
/** A follower of a live run that is this close to its host, at speed 1, does not jump. */
const DRIFT_MAX_TICKS = 1;
/** An older playhead does not say where the class is now. */
const RECENT_MS = 1_000;

/** @param {import("../types.js").Trace} trace @param {RoomState} state */
const isWhole = (trace, state) => trace.done && !continues(state, runOf(trace));

/** Whether so much of the run is here as the room shows, and no more than it may show. Pure.
 * @param {import("../types.js").Trace} trace @param {RoomState} state */
export function hasReached(trace, state) {
  const { length } = trace.events;
  const { playhead: { count }, curtain } = state;
  if (count < wholeFrom(trace.events)) return false;
  if (curtain === null) return isWhole(trace, state) || length > count;
  return length <= curtain && length >= Math.min(count, curtain);
}

/** Whether the room and this stage both play the same live run. Pure.
 * @param {Told} stage @param {RoomState} state */
export const playsAlong = (stage, { scenario, until, playhead }) =>
  stage.playing && playhead.playing && stage.speed === playhead.speed && until > 0 && scenario === stage.scenario;

/** @param {Stage} stage @param {() => number} now the server's milliseconds
 * @param {(state: RoomState, onlyRest?: boolean) => void} bring the room's run is wanted on the stage;
 *   with `onlyRest`, the stage has its beginning
 * @param {() => void} settled the stage shows what the room shows */
export function createFollower({ store, session, playback, diagram, setSpeed }, now, bring, settled) {
  /** @type {RoomState | null} */
  let target = null;
  /** @type {RoomState | null} */
  let asked = null;
  let needsWholeRun = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** @param {RoomState} state */
  function follow(state) {
    target = state;
    settle();
  }

  /** After a time without playing. The class may be anywhere up to the end of the room's run.
   * @param {RoomState} state */
  function catchUp(state) {
    needsWholeRun = true;
    follow(state);
  }

  /** After exploring. The copy of a live run must give way to the room's, even if they are equal
   * so far. @param {RoomState} state */
  function rejoin(state) {
    if (state.until > 0) bring(state);
    follow(state);
  }

  function stop() {
    target = null;
    asked = null;
    needsWholeRun = false;
    clearTimeout(timer);
  }

  /** As far as what is here allows. */
  function settle() {
    if (!target) return;
    const { trace, scenario } = store.get();
    // The list of events grows in place. The playhead can reach new ones once they are drawn.
    if (trace.header?.live && playback.length < trace.events.length) return;
    const here = trace.header?.text === target.scenario && scenario === target.scenario;
    const enough = needsWholeRun ? isWhole(trace, target) : hasReached(trace, target);
    if (here && asked && asked.scenario !== target.scenario) return ask(target);
    if (here && enough) arrive(target);
    else if (asked?.scenario !== target.scenario || asked.until !== target.until) ask(target, here && needsWholeRun);
  }

  /** @param {RoomState} state */
  function ask(state, onlyRest = false) {
    asked = state;
    bring(state, onlyRest);
    clearTimeout(timer);
    timer = setTimeout(() => {
      asked = null;
      settle();
    }, AGAIN_MS);
  }

  /** @param {RoomState} state */
  function arrive({ playhead, until }) {
    stop();
    setSpeed(playhead.speed);
    const wasPlaying = playback.playing;
    if (until > 0) moveInLiveRun(playhead);
    else move(playhead);
    store.set({ showsWholeRun: Boolean(playhead.whole) }); // the move has counted as one by this page's user
    if (wasPlaying) store.set({ stepping: false }); // the move to where the host has paused is no step
    settled();
  }

  /** @param {RoomState["playhead"]} playhead */
  function move(playhead) {
    const count = caughtUp(playhead, now() - playhead.at, diagram.times());
    session.seek(count);
    if (playhead.playing && count < playback.length) playback.play();
  }

  /** @param {RoomState["playhead"]} playhead */
  function moveInLiveRun({ count, fraction = 0, playing, speed, at }) {
    const { events } = store.get().trace;
    const drift = Math.abs(tickAt(events, count, fraction) - tickAt(events, playback.count, playback.fraction));
    if (playing && playback.playing && drift <= DRIFT_MAX_TICKS * speed && now() - at < RECENT_MS) return;
    session.seek(count);
    playback.seek(count, fraction);
    if (!playing) return;
    playback.play();
    playback.skip(Math.max(now() - at, 0));
  }

  // The playback learns of new events after the store does.
  store.watch(["trace"], ({ trace }) => (trace.header?.live ? queueMicrotask(settle) : settle()));
  return { follow, catchUp, rejoin, stop, settled: () => target === null };
}

/** @typedef {ReturnType<typeof createFollower>} Follower */

/**
 * @typedef {Pick<State, "scenario" | "until" | "count" | "playing" | "speed" | "held" | "showsWholeRun" | "stepRepeats">
 *   & {step?: {number: number} | null}} Told
 */

/** No more often: a drag along the axis is many places a second, and each is kept in the room. */
const LEAST_MS = 140;

/** @param {RoomState} state @returns {Told} */
export const shownIn = ({ scenario, until, held, playhead: { count, playing, speed, whole = false, caption } }) =>
  ({ scenario, until, count, playing, speed, held, showsWholeRun: whole, step: caption ? { number: caption } : null });

/** What the room must be told, after it was told something else. While it plays, everybody works
 * out by themselves how far it has come. Pure.
 * @param {Told} told @param {Told} now @returns {import("../connection/reconnecting-socket.js").What | null} */
export function updateFor(told, now, fraction = 0) {
  const { scenario, until, count, playing, speed } = now;
  const whole = now.showsWholeRun && !playing;
  const caption = now.step?.number;
  // During an update, a worker of the version before refuses a field that it does not know.
  const optional = { ...(fraction > 0 && until > 0 && { fraction }), ...(whole && { whole }), ...(caption && { caption }) };
  const playhead = { count, playing, speed, ...optional };
  // The same playhead once more makes the class play its step again.
  const isRepeated = (now.stepRepeats ?? 0) > (told.stepRepeats ?? 0) && caption !== undefined;
  const showsOtherEvents = isRepeated || count !== told.count || now.showsWholeRun !== told.showsWholeRun || caption !== told.step?.number;
  const moved = (!playing && showsOtherEvents) || playing !== told.playing || speed !== told.speed;
  const show = { scenario: joinUntil(now), playhead, ...(now.held && { held: now.held }) };
  if (!sameHold(now.held, told.held)) return { show };
  if (!moved && continues(now, told)) return { show: { ...show, longer: true } };
  if (scenario !== told.scenario || until !== told.until) return { show };
  return moved ? { playhead } : null;
}

/** Whether the class is about to reach the end of the live run that this stage has more of. A page that leads extends
 * it earlier, so that page is hidden or gone. @param {State} stage @param {RoomState} state */
const isRunningOut = (stage, state) =>
  playsAlong(stage, state) && continues(stage, state) && state.until - stage.tick < (AHEAD_TICKS * Math.max(stage.speed, 1)) / 2;

/**
 * @param {import("../store.js").Store} store
 * @param {(what: import("../connection/reconnecting-socket.js").What) => void} say
 * @param {() => boolean} may whether the stage shows what its own person wants
 * @param {() => number} [fraction] of the playhead's way to the next event
 * @param {() => RoomState | null} [followed] the room, while another host leads it
 */
export function createLeader(store, say, may, fraction = () => 0, followed = () => null) {
  /** @type {Told | null} */
  let told = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  let last = 0;
  let reached = 0;

  /** A stage that follows moves by itself, which is no news. Another run can only come from its user's late action. */
  function findNews() {
    const [now, room] = [store.get(), followed()];
    if (!told || !may()) return null;
    if (!room || now.scenario !== told.scenario) return updateFor(told, now, fraction());
    return isRunningOut(now, room) ? updateFor({ ...now, until: told.until }, now, fraction()) : null;
  }

  function look() {
    const { count } = store.get();
    // Replay goes back and plays on at once, which would look like no change.
    if (told?.playing && count < reached) told = { ...told, count: reached, playing: false };
    reached = count;
    if (timer !== undefined || !findNews()) return;
    timer = setTimeout(tell, Math.max(last + LEAST_MS - Date.now(), 30));
  }

  function tell() {
    timer = undefined;
    const now = store.get();
    if (now.until > 0 && !now.trace.done && !now.held) return; // the playhead may still move to an action's effect
    const news = findNews();
    if (!news) return;
    told = now;
    last = Date.now();
    say(news);
  }

  store.watch(["scenario", "trace", "count", "playing", "speed", "held", "showsWholeRun", "step", "stepRepeats"], look);
  return {
    /** The room knows this by now. @param {Told} known */
    known: (known) => { told = { ...known, stepRepeats: store.get().stepRepeats }; },
    /** The stage has followed so far, and its user is about to act. */
    takeOver() {
      told &&= { ...store.get(), scenario: told.scenario, until: told.until };
    },
    hasNews: () => findNews() !== null,
    look,
  };
}
