// The options of the view: ticks or causal steps on the time axis, one line per tick or per event,
// raw fields, causes and clocks, and which quiet stretches of the run are folded.
import { playbackOptions } from "../player/live.js";
import { clockWords } from "../run/causal-steps.js";
import { nextClock } from "../run/clocks.js";
import { ALL_FOLDS, closedFolds } from "../run/folds.js";
import { byId, recallInTab, rememberInTab, set, setText } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */

const KEY = "parley.axis";
const ROWS_KEY = "parley.rows";

/**
 * @param {Store} store
 * @param {{diagram: {update: (view: {steps?: boolean, rows?: "ticks" | "events", rawFields?: boolean | null}) => void,
 *   times: () => number[]},
 *   playback: {setTimes: (times: number[], more?: {open: boolean}) => void}}} parts
 */
export function createAxisOption(store, { diagram, playback }) {
  const button = byId("steps");
  const turn = () => store.set({ axis: store.get().axis === "steps" ? "ticks" : "steps" });
  button.addEventListener("click", turn);
  store.set({ axis: recallInTab(KEY, "ticks") === "steps" ? "steps" : "ticks" });
  byId("rows").addEventListener("click", () => store.set({ rows: store.get().rows === "events" ? "ticks" : "events" }));
  store.set({ rows: recallInTab(ROWS_KEY, "ticks") === "events" ? "events" : "ticks" });
  store.watch(["axis", "rows"], ({ axis, rows, trace }) => {
    rememberInTab(ROWS_KEY, rows);
    set(byId("rows"), { "aria-pressed": String(rows === "events") });
    rememberInTab(KEY, axis);
    set(button, { "aria-pressed": String(axis === "steps") });
    diagram.update({ steps: axis === "steps", rows });
    playback.setTimes(diagram.times(), playbackOptions(trace));
  });
  store.watch(["trace", "count", "axis"], (state) => setText(byId("clock"), clockWords(state)));
  offerRawFields(store, (rawFields) => diagram.update({ rawFields }));
  return turn;
}

/** Without this option, the protocol says whether the lifelines show fields.
 * @param {Store} store @param {(shown: true | null) => void} tell the diagram */
function offerRawFields(store, tell) {
  const button = byId("raw-fields");
  let isChosen = false;
  button.addEventListener("click", () => {
    isChosen = !isChosen;
    set(button, { "aria-pressed": String(isChosen) });
    tell(isChosen || null);
  });
  store.watch(["description"], ({ description }) => set(button, { hidden: !(isChosen || hasMoreFields(description)) }));
}

/** @param {import("../types.js").Description | null} description */
const hasMoreFields = (description) =>
  description?.messages.some(({ fields }) => fields.length > 0)
  || (!description?.raw_fields && description?.roles.some(({ chips }) => chips?.length));

/** Causes and effects of the selected thing, and clocks at the ends of the arrows.
 * @param {Store} store
 * @param {(view: {causality: boolean, clocks: import("../run/clocks.js").ClockKind, textbookClocks: boolean}) => void} tell the diagram */
export function createCausalityOptions(store, tell) {
  byId("causality").addEventListener("click", () => store.set({ causality: !store.get().causality }));
  byId("clocks").addEventListener("click", () => store.set({ clocks: nextClock(store.get().clocks) }));
  byId("textbook-clocks").addEventListener("click", () => store.set({ textbookClocks: !store.get().textbookClocks }));
  store.watch(["causality", "clocks", "textbookClocks"], ({ causality, clocks, textbookClocks }) => {
    set(byId("textbook-clocks"), { "aria-pressed": String(textbookClocks), hidden: clocks === "none" });
    set(byId("causality"), { "aria-pressed": String(causality) });
    setText(byId("clocks-name"), `Clocks: ${clocks}`);
    tell({ causality, clocks, textbookClocks });
  });
}

/**
 * @param {Store} store
 * @param {{diagram: {update: (view: {unfolded: ReadonlySet<number>}) => void, times: () => number[]},
 *   playback: Pick<ReturnType<typeof import("../player/playback.js").createPlayback>, "setTimes" | "followFolds">}} parts
 */
export function createFoldOption(store, { diagram, playback }) {
  playback.followFolds(() => closedFolds({ ...store.get(), spoilers: true }));
  store.watch(["unfolded"], ({ unfolded, trace }) => {
    diagram.update({ unfolded });
    playback.setTimes(diagram.times(), playbackOptions(trace));
  });

  /** @param {number} from the first event of the stretch, or ALL_FOLDS */
  return (from) => {
    const { unfolded } = store.get();
    const next = new Set(from === ALL_FOLDS && unfolded.has(from) ? [from] : unfolded);
    if (!next.delete(from)) next.add(from);
    store.set({ unfolded: next });
  };
}
