// Turns each edit of the diagram into another run, so that Undo, links and classes need nothing new.
import { countLabels, LABELS_MAX, named, nodeOf, readNames, writeNames } from "./names.js";
import { namesOf, scenarioText } from "./scenario-text.js";
import { arranged, misplacedEvent, sketchOf } from "./sketch.js";

/** @typedef {import("./sketch.js").Sketch} Sketch */
/** @typedef {ReturnType<typeof createEditor>} Editor */
/**
 * @typedef {object} Page
 * @property {import("../store.js").Store} store
 * @property {(text: string) => void} open asks for a run
 * @property {() => string} requested the text of the run that was last asked for, and not refused
 * @property {(text: string) => void} [replaceUndoStep] the run with this text is no step of its own
 * @property {import("../ui/toast.js").Toast} toast
 * @property {import("./naming.js").Naming} [naming] none in a class, which has no link to keep names in
 */

const CYCLE = "A message would be received before it is sent. Choose a later place for the receipt.";

/** Why the diagram is impossible; else "". @param {Sketch} sketch */
function problemOf(sketch) {
  if (countLabels(namesOf(sketch)) > LABELS_MAX) return `A diagram has at most ${LABELS_MAX} labels. Remove one first.`;
  const event = misplacedEvent(sketch);
  if (!event) return "";
  const title = sketch.names?.[event.process] || nodeOf(event.process).toUpperCase();
  return event.fault === "restart"
    ? `${title} can restart only after a crash.`
    : `${title} would have an event while it is down. A restart must come between the crash and that event.`;
}

/** @param {Page} page */
export function createEditor({ store, open, requested, replaceUndoStep, toast, naming }) {
  /** @type {{sketch: Sketch, text: string} | null} */
  let latest = null;

  /** Quick edits build on each other, although the figure of the earlier one has not arrived.
   * @param {(sketch: Sketch) => Sketch} change @returns {string} why the change is impossible; else "" */
  function attempt(change, isUndoStep = true) {
    const { trace, description, offersActions, step, names: shownNames = "" } = store.get();
    const { header } = trace;
    if (!header?.figure || !offersActions || step) return "";
    const pending = latest?.text === requested() && latest.text !== header.text ? latest : null;
    const before = pending?.sketch ?? sketchOf(header.figure, header.parameters, readNames(shownNames).names);
    const sketch = arranged(change(before));
    const problem = sketch ? problemOf(sketch) : CYCLE;
    if (!sketch || problem) return problem;
    const [text, names] = [scenarioText(sketch, description), writeNames(namesOf(sketch))];
    const isRenamed = names !== writeNames(namesOf(before));
    latest = { sketch, text };
    if (text === (pending ?? header).text) {
      if (isRenamed) naming?.rename(names);
      return "";
    }
    if (!isUndoStep && !pending) replaceUndoStep?.(text);
    if (isRenamed) naming?.expect(text, names);
    open(text);
    return "";
  }

  /** As `attempt`, and tells the user. @param {(sketch: Sketch) => Sketch} change */
  function edit(change, isUndoStep = true) {
    const problem = attempt(change, isUndoStep);
    if (problem) toast(problem);
  }

  return {
    attempt,
    edit,
    open,
    canName: Boolean(naming),
    /** Selects an event, or deselects it if it is selected. @param {string | null} id */
    select: (id) => edit((sketch) => ({ ...sketch, selected: id === sketch.selected ? null : id }), false),
    /** @param {string} name @param {string} value */
    setOption: (name, value) => edit((sketch) => ({ ...sketch, options: { ...sketch.options, [name]: value } })),
  };
}

/** The figure of the run that is shown, with its names. @param {import("../store.js").Store} store */
export function figureIn(store) {
  const { trace, names = "" } = store.get();
  return named(/** @type {import("../wire.js").Figure} */ (trace.header?.figure), readNames(names).names);
}

/** Tells now and at each change, once the run has a figure.
 * @param {import("../store.js").Store} store
 * @param {(figure: import("../wire.js").Figure, isEditable: boolean, parameters: Record<string, unknown>) => void} draw */
export function watchFigure(store, draw) {
  /** @type {unknown[]} */
  let drawn = [];
  store.watch(["trace", "offersActions", "names", "title"], ({ trace: { header }, offersActions, names, title }) => {
    const next = [header?.text, offersActions, names, title];
    if (!header?.figure || next.every((one, index) => one === drawn[index])) return;
    drawn = next;
    draw(figureIn(store), offersActions, header.parameters);
  });
}
