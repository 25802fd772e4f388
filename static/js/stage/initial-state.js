// The state of the stage and of the embed page before the first event has arrived.
import { NO_BRANCHES, NO_COMPARISON } from "../branches/compare-with-original.js";
import { readStory } from "../run/messages-and-faults.js";
import { stateAt } from "../run/state.js";
import { emptyTrace } from "../run/trace.js";
import { splitUntil } from "../text/live-text.js";

/** @param {import("../store.js").Description} description @param {string} scenario
 * @param {string} [aim] the challenge @returns {import("../store.js").State} */
export function initialState(description, scenario, aim = "") {
  const trace = emptyTrace();
  return {
    description, ...splitUntil(scenario), trace, story: readStory(trace), count: 0, now: stateAt(trace, 0),
    playing: false, speed: 1, selection: null, spoilers: true, tellsFuture: true, causality: false, clocks: "none", textbookClocks: true, axis: "ticks",
    link: "connecting", fresh: true, hovered: null, tick: 0, full: false, pausedIdle: false,
    unanswered: false, canUndo: false, canRedo: false, arrived: null, missingViews: null, missingShort: null,
    whatif: NO_COMPARISON, unfolded: new Set(), branches: NO_BRANCHES, compared: false, rows: "ticks",
    aim, hidesSituation: false, offersActions: false, stepView: "", sees: "", seenSentences: ["", ""],
    account: { title: "", lines: [] }, title: "", notes: new Map(), watchEnd: null, stepping: false, showsWholeRun: false, addedRequest: null,
  };
}
