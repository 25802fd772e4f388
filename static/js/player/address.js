// Keeps the address in step with the user's actions and with the playhead, within the browsers' limit on its changes.
import { situationAt } from "../run/latest-annotation.js";
import { linkDigest } from "../run/trace.js";
import { NO_NOTES } from "../text/link-notes.js";
import { joinUntil, runOf, sameRun } from "../text/live-text.js";
import { tickOf } from "./after-change.js";
import { linkedPlace } from "./opening-position.js";

/** @typedef {import("../store.js").State} State */

/** The playhead has stopped once it rests so long. */
const REST_MS = 250;
/** Between two writes that no change of the run causes. Safari allows 100 in 30 seconds, and the changes need some. */
const GAP_MS = 500;

/** What a reload must show again: the run, the interventions that the playhead has passed, and the problem.
 * @param {State} state */
function essentials({ trace, count, tick, scenario, account }) {
  const situation = situationAt(trace.events, count);
  const passed = trace.header?.do.filter(({ text }) => tickOf(text) < tick).length;
  const faults = account.lines.filter(({ number }) => number).length;
  const problem = situation?.word && [situation.word, situation.kind, situation.broken];
  return JSON.stringify([scenario, passed, faults, problem || ""]);
}

/**
 * @param {{store: import("../store.js").Store, history: ReturnType<typeof import("./undo-history.js").createHistory>,
 *   playback: {playing: boolean}}} parts
 * @param {{isUntouched: () => boolean, isPlaced: () => boolean, isAtEnd: () => boolean}} session
 *   `isPlaced`: the stage shows the run and the place that were last asked for
 */
export function createAddress({ store, history, playback }, { isUntouched, isPlaced, isAtEnd }) {
  /** `essentials` is null if the address is out of date in any case. @type {{essentials: string | null, at: number}} */
  let written = { essentials: "", at: -Infinity };
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let afterRest;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let afterGap;

  function write() {
    const state = store.get();
    const { trace, whatif, aim, title, notes, sees } = state;
    clearTimeout(afterRest);
    clearTimeout(afterGap);
    [afterRest, afterGap] = [undefined, undefined];
    if (!trace.header || !sameRun(trace.header.text, history.current()) || !isPlaced()) return;
    history.settle(joinUntil(runOf(trace)));
    const { count, stepNumber } = linkedPlace(state);
    const words = { title, notes, sees, stepNumber };
    const isAllowed = history.write(isUntouched() ? null : count, linkDigest(trace), whatif.other, aim, words);
    written = { essentials: isAllowed ? essentials(state) : null, at: performance.now() };
    if (!isAllowed) writeSoon();
  }

  /** A browser lists each address as a visited page. So the address follows a moving playhead only where it starts
   * and stops, and a run that plays only as far as its essentials change. */
  function writeSoon() {
    const startsMoving = !playback.playing && afterRest === undefined;
    clearTimeout(afterRest);
    afterRest = !playback.playing || isAtEnd() ? setTimeout(write, REST_MS) : undefined;
    if (startsMoving || written.essentials !== essentials(store.get())) {
      afterGap ??= setTimeout(write, written.at + GAP_MS - performance.now());
    }
  }

  /** The place in a run that has yet to arrive. @param {number} [tick] of the action, in a live run
   * @returns {import("./undo-history.js").Place} */
  function placeAhead(tick) {
    const { aim, sees, title, notes, ownsWords } = store.get();
    return { tick, aim, notes: { ...(ownsWords ? { title, notes } : NO_NOTES), sees } };
  }

  function outdate() {
    written.essentials = null;
  }

  return { write, writeSoon, placeAhead, outdate };
}
