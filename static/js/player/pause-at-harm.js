// After an action of the user, playback pauses once: at the end of the first tick that shows a new harm.
// A harm is a situation with the word Broken, Lost or Inconsistent.
import { countWhile } from "../run/binary-search.js";
import { annotatedBefore, annotatedSeqs, situationAt } from "../run/latest-annotation.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("../wire.js").Situation} Situation */
/**
 * @typedef {object} Watched
 * @property {number} tick the first one that may have a new harm
 * @property {Set<string>} known the harms that are not new
 * @property {string | null} scenario the changed run; null until it has come
 */

/** Names the harms of a situation. A harm keeps its name when it spreads to more nodes.
 * @param {Situation | undefined} situation @returns {string[]} */
function harmsOf(situation) {
  if (situation?.word === "Broken") return situation.broken ?? [];
  if (situation?.word === "Lost" || situation?.word === "Inconsistent") {
    return [`${situation.word} ${situation.kind?.[0] ?? ""}`];
  }
  return [];
}

/** @param {WireEvent[]} events @param {number} tick */
const countAfter = (events, tick) => countWhile(events, ({ at }) => at <= tick);

/** Finds the end of the first tick with a new harm, as a count of events; Infinity if there is none.
 * @param {WireEvent[]} events @param {Pick<Watched, "tick" | "known">} watched */
function countAtNewHarm(events, { tick, known }) {
  const earlier = annotatedBefore(events, "situation", countAfter(events, tick));
  const changes = annotatedSeqs(events, "situation").slice(earlier);
  for (const at of [tick, ...changes.map((seq) => events[seq].at)]) {
    const count = countAfter(events, at);
    if (harmsOf(situationAt(events, count)).some((harm) => !known.has(harm))) return count;
  }
  return Infinity;
}

/** @param {import("../store.js").Store} store
 * @param {{isShown: () => boolean, pause: () => void}} session
 *   `isShown`: every change has come, and the playhead is at its place */
export function createPauseAtHarm(store, { isShown, pause }) {
  /** @type {Watched | null} */
  let watched = null;
  /** The harms at which the run has paused since the last fault. A lie that repeats brings its harm back. */
  let seen = new Set();
  /** The harms on the screen at the action, and the tick at which the user saw them. */
  let before = { harms: /** @type {string[]} */ ([]), tick: 0 };
  let stop = Infinity;

  function cancel() {
    watched = null;
    stop = Infinity;
  }

  /** Begins to watch the run that an action leads to.
   * @param {{isFault: boolean, isHeld?: boolean}} action `isHeld`: nobody has seen the situation at the playhead */
  function expect({ isFault, isHeld = false }) {
    const { trace, count, tick } = store.get();
    if (isFault) seen = new Set();
    before = { harms: harmsOf(situationAt(trace.events, count)), tick: isHeld ? Infinity : tick };
    watched = { tick: Infinity, known: new Set(), scenario: null };
    stop = Infinity;
  }

  /** Takes the changed run, once it is shown. If the user has not seen its situation, as after a change of the past,
   * only the harms of the tick before are known.
   * @param {Watched} awaited */
  function begin(awaited) {
    const { trace, count, scenario } = store.get();
    const tick = trace.events[count - 1]?.at ?? 0;
    const isUnseen = store.get().tick < before.tick;
    const earlier = situationAt(trace.events, countAfter(trace.events, tick - 1));
    awaited.known = new Set(isUnseen ? harmsOf(earlier) : [...before.harms, ...seen]);
    awaited.tick = tick;
    awaited.scenario = scenario;
  }

  function update() {
    if (!watched || !isShown()) return;
    if (watched.scenario === null) begin(watched);
    const { trace, scenario } = store.get();
    if (scenario === watched.scenario) stop = countAtNewHarm(trace.events, watched);
    else cancel(); // Undo, or another run
    queueMicrotask(pauseIfReached);
  }

  function pauseIfReached() {
    const { trace, count } = store.get();
    // The rest of the tick may come with the next frame.
    if (count < stop || !isShown() || (stop === trace.events.length && !trace.done)) return;
    for (const harm of harmsOf(situationAt(trace.events, stop))) seen.add(harm);
    pause(); // first, because playback catches up with the clock as it pauses
    cancel();
  }

  // The playback must finish its move before it is paused.
  store.watch(["count"], ({ count }) => count >= stop && queueMicrotask(pauseIfReached));
  // The reveal of a question and a game choose their own end.
  store.watch(["hidesSituation"], ({ hidesSituation }) => hidesSituation && cancel());
  return {
    expect,
    update,
    cancel,
    /** Parley has added a request to the action. */
    expectRequest() {
      if (watched) watched.scenario = null;
    },
    /** The count of events at which playback will pause; Infinity if no new harm is known. */
    stop: () => stop,
  };
}
