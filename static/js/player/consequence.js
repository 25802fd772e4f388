// Every action shows its consequence. A paused run plays on, and pauses again once the account has settled.
// If a fault meets an idle system in free play, the main button is pressed once. A named lie gets the requests that
// it needs. A new harm ends all this early; see pause-at-harm.js. So does the resending of a dropped message, if the
// rest of the run would scroll the drop out of sight.
import { afterPaint } from "../ui/draw-order.js";
import { countWhile } from "../run/binary-search.js";
import { latestAnnotation, situationAt } from "../run/latest-annotation.js";
import { isFreePlay, permissions } from "../run/permissions.js";
import { stateAt } from "../run/state.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";
import { tickOf } from "./after-change.js";
import { goesOn, isLive } from "./live.js";
import { isRequest, parseIntervention, PERSON } from "../text/intervention-text.js";
import { readName } from "../text/message-names.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../types.js").WireEvent} WireEvent */
/**
 * @typedef {object} Awaited
 * @property {string[]} added the action's interventions
 * @property {boolean} plays
 * @property {boolean} pauses again at the end
 * @property {boolean} [mayPauseAtResend] even if the run was playing
 * @property {boolean} mayRequest until it is known whether the system is idle
 * @property {number} [tick] of the action, once its run has come
 * @property {number} [count] where to pause, if that is known from the start
 * @property {number} [lastTick] that is waited for, once the run shows whether a timeout is needed
 */

/** What happens later than this after an action is not waited for, except for the next timeout. */
export const CONSEQUENCE_TICKS = 40;
/** By then, the messages that were in flight at an action have set their timers. */
const IN_FLIGHT_TICKS = 10;
const TIMEOUT_MAX_TICKS = 400;
/** About so many ticks with messages fit on a laptop's screen. */
const IN_SIGHT_TICKS = 16;
const LASTING_KINDS = new Set(["crash", "powerloss", "wipe", "pause", "clock", "cut", "hold", "twin", "traitor"]);
const ARRIVALS = new Set(["message-delivered", "message-dropped"]);

/** @param {WireEvent[]} events @param {number} tick */
const countAfter = (events, tick) => countWhile(events, ({ at }) => at <= tick);

/** @param {WireEvent[]} events @param {number} tick */
const eventsFrom = (events, tick, lastTick = tick + CONSEQUENCE_TICKS) =>
  events.slice(countAfter(events, tick - 1), countAfter(events, lastTick));

/** The last tick that is waited for. Nodes that do nothing but wait for a long timeout get the time to react to it.
 * @param {Trace} trace @param {number} tick of the action */
function lastAwaitedTick(trace, tick) {
  const usual = tick + CONSEQUENCE_TICKS;
  if (eventsFrom(trace.events, tick + IN_FLIGHT_TICKS, usual).some(({ moment }) => moment)) return usual;
  const [early, late] = [tick + IN_FLIGHT_TICKS, usual].map((at) =>
    Object.values(stateAt(trace, countAfter(trace.events, at)).nodes).flatMap(({ timers }) => timers),
  );
  const timeout = Math.min(...late.filter(({ name }) => early.some((one) => one.name === name)).map(({ due }) => due));
  return timeout <= tick + TIMEOUT_MAX_TICKS ? timeout + CONSEQUENCE_TICKS / 2 : usual;
}

/** The main button's request after a fault that leads to nothing but quiet messages. The button is read from the
 * run with the fault, so it addresses no node that has just crashed.
 * @param {import("../store.js").State} state @param {number} tick of the fault @param {number} lastTick */
function requestIfIdle({ trace: { events }, story }, tick, lastTick) {
  const count = countAfter(events, tick);
  // Retries to a node that was already out of reach go on for ever, and show nothing of this fault.
  const earlier = events.slice(countAfter(events, tick - CONSEQUENCE_TICKS), countAfter(events, tick - 1));
  const isRetry = (/** @type {WireEvent} */ { from, to }) =>
    earlier.findLast((one) => one.from === from && one.to === to && ARRIVALS.has(one.kind))?.kind === "message-dropped";
  const isLoud = (/** @type {WireEvent} */ { kind, arrow, message = "" }) =>
    (arrow || kind === "message-dropped") && (arrow ?? story.byName.get(message)?.look)?.weight !== "quiet";
  // An outcome in the fault's own tick only finishes earlier work.
  const isNews = (/** @type {WireEvent} */ { moment, situation, at }) =>
    (moment && (at > tick || moment.sort !== "outcome")) || situation?.word;
  const isBusy = eventsFrom(events, tick, lastTick).some((one) => isNews(one) || (isLoud(one) && !isRetry(one)));
  if (isBusy || situationAt(events, count)?.word) return null;
  const button = latestAnnotation(events, "button", count);
  return button?.do[0]
    ? { do: [`${button.do[0]}@${tick + 1}`], note: `Parley pressed “${button.label}” for you.` }
    : null;
}

/** Tells whether a later request can meet this fault. The strategy `person` tells no lie by itself.
 * @param {string} intervention */
function isLastingFault(intervention) {
  const { kind, strategy } = parseIntervention(intervention);
  return LASTING_KINDS.has(kind) && strategy !== PERSON;
}

/** Whether an intervention gives a node a named lie.
 * @param {string} intervention @param {import("../store.js").State["description"]} description */
function isNamedLie(intervention, { lies = [] }) {
  const { kind, strategy } = parseIntervention(intervention);
  return kind === "traitor" && lies.some(({ name }) => name === strategy);
}

/** The requests that a lie needs and that the run does not have anyway.
 * @param {Trace} trace @param {string} turn the intervention */
function requestsForLie({ events, header }, turn) {
  const [node, tick] = [parseIntervention(turn).node, Math.max(tickOf(turn), 0)];
  const later = eventsFrom(events, tick);
  const needed = later.flatMap(({ presses = [] }) => presses).find((one) => one.node === node);
  if (!needed || (!needed.always && later.some((one) => one.honest && one.node === node))) return null;
  const request = (/** @type {string} */ text) => {
    const { kind, node, name } = parseIntervention(text);
    return [kind, node, name].join();
  };
  const planned = (header?.do ?? []).filter(({ text }) => tickOf(text) >= tick).map(({ text }) => request(text));
  const missing = needed.do.filter((one) => !planned.includes(request(one)));
  return missing.length > 0 ? { do: missing, note: needed.note } : null;
}

/** Messages that only repeat earlier ones count as quiet, although they may still change the situation, as in the last
 * ticks of an election. Finds the last such change; `tick` itself if there is none, or the exchange does not end soon.
 * @param {Pick<import("../store.js").State, "trace" | "story">} state @param {number} tick */
function endOfExchange({ trace, story }, tick) {
  const isLoud = (/** @type {string} */ name) => story.byName.get(name)?.look?.weight !== "quiet";
  for (let at = tick; at <= tick + IN_FLIGHT_TICKS; at += 1) {
    if ([...stateAt(trace, countAfter(trace.events, at)).inFlight].some(isLoud)) continue;
    return eventsFrom(trace.events, tick, at).findLast(({ situation }) => situation)?.at ?? tick;
  }
  return tick;
}

/** The end of a run that comes to rest. Otherwise the tick after which it is quiet and the account stays as it is.
 * @param {import("../store.js").State} state @param {number} tick of the action @param {number} lastTick */
function settledTick(state, tick, lastTick) {
  const { events, accounts, report, done, partial } = state.trace;
  if (done && !partial && report?.end?.reason !== "horizon") return Infinity;
  const later = eventsFrom(events, tick, lastTick);
  const step = later.findLast(({ moment, loud }) => moment || loud !== undefined)?.at ?? tick;
  const quietFrom = later.find(({ quiet, at }) => quiet !== undefined && at > step)?.at ?? 0;
  const told = accounts.findLast((one) => one.tick <= lastTick)?.tick ?? 0;
  return endOfExchange(state, Math.max(step, quietFrom - 1, told));
}

/** The tick at which a message arrives in place of the one that the action has dropped, if the run then goes on for
 * more than a screen and comes to rest. Otherwise Infinity.
 * @param {Trace} trace @param {string} drop the intervention @param {number} tick of the action */
function resentTick(trace, drop, tick) {
  if (!trace.done || goesOn(trace)) return Infinity;
  const { message } = parseIntervention(drop);
  const route = (/** @type {string} */ name) => {
    const { from, to, kind } = readName(name);
    return [from, to, kind].join();
  };
  const later = eventsFrom(trace.events, tick, Infinity);
  const alike = later.filter((one) => one.message && ARRIVALS.has(one.kind) && route(one.message) === route(message));
  const resent = alike
    .slice(alike.findIndex((one) => one.by === "you"))
    .find((one) => one.kind === "message-delivered");
  const busyTicks = new Set(later.filter((one) => one.arrow).map(({ at }) => at)).size;
  return resent && busyTicks > IN_SIGHT_TICKS && resent.at - tick <= IN_SIGHT_TICKS ? resent.at : Infinity;
}

/** @param {{store: import("../store.js").Store, playback: ReturnType<typeof import("./playback.js").createPlayback>}} parts
 * @param {{isShown: () => boolean, harmCount: () => number, extend: (until: number) => void,
 *   request: (texts: string[]) => void}} session
 *   `isShown`: every change has come, and the playhead is at its place. `harmCount`: where a new harm pauses the run */
export function createConsequence({ store, playback }, { isShown, harmCount, extend, request }) {
  /** @type {Awaited | null} */
  let awaited = null;
  /** The playhead waits at this count, so it never has to come back to a request or to the pause. */
  let stop = Infinity;

  function cancel() {
    [awaited, stop] = [null, Infinity];
  }

  /** @param {string[]} added @param {boolean} plays whether a paused run is to play on
   * @param {boolean} [needsNoRequest] see `Change` */
  function expect(added, plays, needsNoRequest = false) {
    const { trace, tick, description } = store.get();
    const mayNeedRequest = (/** @type {string} */ one) =>
      isNamedLie(one, description) || (isLastingFault(one) && tickOf(one) >= tick);
    if (!added.every(isRequest)) store.set({ addedRequest: null });
    const pauses = awaited?.pauses ?? !playback.playing;
    const isFree = isFreePlay({ trace, ...permissions(store.get()) });
    awaited = {
      added,
      plays,
      pauses,
      mayPauseAtResend: true,
      mayRequest: isFree && !needsNoRequest && added.some(mayNeedRequest),
    };
  }

  // The frames that follow an action's first one reach the store only after the paint.
  const follow = afterPaint(followNow);

  function followNow() {
    if (!awaited || !isShown()) return;
    const { trace, tick: now, description } = store.get();
    if (awaited.count !== undefined) return awaited.pauses ? playToStop(true) : cancel();
    awaited.tick ??= now;
    const { tick, added, mayRequest } = awaited;
    const last = Math.max(tick, ...added.map(tickOf));
    const endsBefore = (/** @type {number} */ at) => goesOn(trace) && (trace.header?.until ?? 0) < at;
    if (trace.done && !endsBefore(last + CONSEQUENCE_TICKS)) awaited.lastTick ??= lastAwaitedTick(trace, last);
    const { lastTick = last + CONSEQUENCE_TICKS } = awaited;
    const isShort = endsBefore(lastTick);
    const hasEvents = trace.done && !isShort;
    const isDrop = added.length === 1 && parseIntervention(added[0]).kind === "drop" && isLive(trace);
    const resent = isDrop ? resentTick(trace, added[0], tick) : Infinity;
    const mayPause = awaited.pauses || (awaited.mayPauseAtResend && isDrop && (!hasEvents || resent < Infinity));
    if (!mayRequest && !(awaited.plays && mayPause)) return cancel();
    const turn = added.findLast((one) => isNamedLie(one, description));
    const settled = awaited.pauses ? settledTick(store.get(), last, lastTick) : Infinity;
    stop = Math.min(countAfter(trace.events, mayRequest ? last : Math.min(settled, resent)), harmCount());
    if (trace.done && isShort) extend(lastTick);
    if (!mayRequest) return playToStop(hasEvents && !trace.explaining);
    if (!hasEvents) return;
    awaited.mayRequest = false;
    const addedRequest = turn ? requestsForLie(trace, turn) : requestIfIdle(store.get(), last, lastTick);
    if (turn && addedRequest) awaited.added = [...added, ...addedRequest.do];
    if (addedRequest) awaited.lastTick = undefined;
    store.set({ addedRequest });
    if (addedRequest) request(addedRequest.do);
    else follow();
  }

  /** @param {boolean} isFinal nothing that has yet to come can move the stop */
  function playToStop(isFinal) {
    const count = Math.max(stop, playback.count);
    if (count > playback.count && !prefersLessMotion()) playback.play();
    else if (isFinal) {
      playback.pause();
      cancel();
      if (count > playback.count) playback.seek(count);
    }
  }

  playback.waitAt(() => Math.min(stop, harmCount()));
  // A drag or a menu also pauses, and the run must then stay paused.
  store.watch(["playing"], ({ playing }) => playing || cancel());
  // The playback must finish its move before it is paused.
  store.watch(["count"], ({ count }) => count >= stop && queueMicrotask(follow));
  return {
    expect,
    follow,
    /** Plays, and pauses after so many events. @param {number} count */
    playTo(count) {
      [awaited, stop] = [{ added: [], plays: true, pauses: true, mayRequest: false, count }, count];
      follow();
    },
    /** The user has gone to another moment or run. A run that was paused is paused again. */
    abandon() {
      if (awaited?.pauses) playback.pause();
      cancel();
    },
    /** The user has pressed Play. */
    keepPlaying() {
      if (awaited) Object.assign(awaited, { pauses: false, mayPauseAtResend: false });
      follow();
    },
  };
}
