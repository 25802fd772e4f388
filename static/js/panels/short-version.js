// Tells the diagram which harm it is to explain, and whether it may leave out what does not lead to that harm.
// During a step of Watch, it passes on the step's close-up.
import { canBeDrawn, shortVersionAt } from "../run/short-version.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../wire.js").ShortVersion} ShortVersion */

/** @type {import("../store.js").Key[]} */
const KEYS = [
  "trace",
  "count",
  "playing",
  "showsWholeRun",
  "selection",
  "hidesSituation",
  "held",
  "sees",
  "watchEnd",
  "step",
  "causality",
  "clocks",
];

/** Tells whether the selected message or event is one that the short version would hide.
 * @param {State} state @param {ShortVersion} short */
function hidesSelection({ selection, story }, short) {
  if (selection?.type === "event") return !short.events.includes(selection.seq);
  return selection?.type === "message" && !short.events.includes(story.byName.get(selection.name)?.sent ?? -1);
}

/** @param {State} state @param {ShortVersion} short */
function isOffered(state, short) {
  const { trace, playing, watchEnd, causality, clocks } = state;
  const needsAllEvents = watchEnd !== null || causality || clocks !== "none";
  return !playing && !needsAllEvents && canBeDrawn(short, trace.events) && !hidesSelection(state, short);
}

/** @param {import("../store.js").Store} store
 * @param {(view: Partial<import("../diagram/layout/view.js").View>) => void} updateDiagram */
export function followShortVersion(store, updateDiagram) {
  store.watch(["playing"], ({ playing }) => playing && store.set({ showsWholeRun: false }));
  store.watch(KEYS, (state) => {
    // The labels would give away the answer to a question, or tell more than one node sees.
    const explains = !(state.hidesSituation || state.held || state.sees);
    const closeUp = state.step?.closeUp ?? null;
    const short = closeUp?.remarks ?? (explains ? shortVersionAt(state.trace, state.count) : null);
    const offersShort = short !== null && isOffered(state, short);
    updateDiagram({ explains, closeUp, short, offersShort, wantsShort: offersShort && !state.showsWholeRun });
  });
}
