// Tells the diagram which harm it is to explain, and whether it may leave out what does not lead to that harm.
// During a step of Watch, it passes on the step's close-up.
import { canBeDrawn, omittedShortAt, shortVersionAt } from "../run/short-version.js";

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

/** The short version of a person's own protocol may leave out the cause, so it waits until the user asks for it.
 * @param {import("../store.js").Store} store @param {() => boolean} followsClass */
function keepOwnRunsWhole(store, followsClass) {
  store.watch(["description", "showsWholeRun", "playing"], ({ description, showsWholeRun, playing, asksForShort }) => {
    if (!description.own || followsClass()) return;
    if (showsWholeRun || playing || !asksForShort) store.set({ showsWholeRun: true, asksForShort: false });
  });
}

/** @param {import("../store.js").Store} store
 * @param {(view: Partial<import("../diagram/layout/view.js").View>) => void} updateDiagram
 * @param {() => boolean} [followsClass] the page then shows the teacher's version */
export function followShortVersion(store, updateDiagram, followsClass = () => false) {
  store.watch(["playing"], ({ playing }) => playing && store.set({ showsWholeRun: false }));
  keepOwnRunsWhole(store, followsClass);
  store.watch(["trace", "count", "watchEnd"], ({ trace, count, watchEnd }) => {
    store.set({ missingShort: omittedShortAt(trace, count) ?? omittedShortAt(trace, watchEnd ?? count) });
  });
  store.watch(KEYS, (state) => {
    // The labels would give away the answer to a question, or tell more than one node sees.
    const explains = !(state.hidesSituation || state.held || state.sees);
    const closeUp = state.step?.closeUp ?? null;
    const short = closeUp?.remarks ?? (explains ? shortVersionAt(state.trace, state.count) : null);
    const offersShort = short !== null && isOffered(state, short);
    updateDiagram({ explains, closeUp, short, offersShort, wantsShort: offersShort && !state.showsWholeRun });
  });
}
