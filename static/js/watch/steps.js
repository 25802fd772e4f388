// The steps of Watch: the captions of a scenario's author, and the notes of a link's sender. Python chooses their events.
import { lastCount } from "../run/account.js";
import { countWhile } from "../run/binary-search.js";
import { captionsOf, hidesCaptions } from "../run/captions.js";
import { canBeDrawn, shortVersionAt } from "../run/short-version.js";
import { declaredBy, declaresPictures, tickOfKey } from "../text/link-notes.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../wire.js").CaptionStep} Step */

/** @type {Omit<Step, "start" | "tick" | "count">} */
const BLANK_STEP = {
  number: 0,
  total: 0,
  text: "",
  events: [],
  others: [],
  quorums: [],
  view: "",
  cells: [],
  picture: "diagram",
  remarks: [],
  whole: false,
  declared: declaredBy({ text: "" }),
  key: "",
  misfit: "",
};

/** The key of a cell's group in a state view is its name after this. */
export const CELL_PREFIX = "cell ";

/** Lists the steps in their order; none for a run without captions and notes.
 * @param {State} state @param {number} end the playhead at the end of a story whose author has not chosen one
 * @returns {Step[]} */
export function stepsOf(state, end) {
  if (hidesCaptions(state) || state.trace.events.length === 0) return [];
  if (state.notes.size === 0) return captionsOf(state);
  const steps = stepsWithNotes(state);
  const needsEnding = !(declaresPictures(state.notes) || steps.some(({ whole }) => whole));
  if (needsEnding) steps.push(wholeStory(state, Math.max(end, ...steps.map(({ count }) => count))));
  return steps.map((step, index) => ({ ...step, number: index + 1, total: steps.length }));
}

/** A note whose picture has yet to come shows the ordinary diagram at its tick. @param {State} state @returns {Step[]} */
function stepsWithNotes({ trace: { events }, scenario, notes, noteSteps }) {
  const made = noteSteps?.scenario === scenario ? noteSteps.steps : [];
  const steps = made.filter(
    ({ key, count }) => count <= events.length && (key ? notes.has(key) : !declaresPictures(notes)),
  );
  for (const key of [...notes.keys()].filter((one) => !steps.some((step) => step.key === one))) {
    const tick = tickOfKey(key);
    const count = Math.min(
      countWhile(events, ({ at }) => at <= tick),
      lastCount(events),
    );
    const later = steps.findIndex((step) => step.tick > tick || (step.whole && !step.key));
    steps.splice(later < 0 ? steps.length : later, 0, { ...BLANK_STEP, key, start: tick, tick, count });
  }
  return steps.map((step) => withNote(step, notes.get(step.key)));
}

/** The state view follows a note's choices before its picture has come.
 * @param {Step} step @param {import("../text/link-notes.js").Note} [note] @returns {Step} */
function withNote(step, note) {
  if (!note) return step;
  const { view, cells } = declaredBy(note);
  const isDrawn = view === step.declared.view && `${cells}` === `${step.declared.cells}`;
  return { ...step, text: note.text, ...(!isDrawn && { view, cells: cells.map((name) => CELL_PREFIX + name) }) };
}

/** Finds the number that a step has among others; 0 if it is not among them. @param {Step} step @param {Step[]} steps */
export function numberAmong({ key, whole, count, text }, steps) {
  const isSame = (/** @type {Step} */ one) => {
    if (key || one.key) return one.key === key;
    return whole ? one.whole : one.count === count && one.text === text;
  };
  return steps.find(isSame)?.number ?? 0;
}

/** @param {State} state @param {number} end @returns {Step} */
function wholeStory({ trace, description }, end) {
  const short = !description?.own && shortVersionAt(trace, end);
  const events = short && canBeDrawn(short, trace.events) ? short.events : [];
  return { ...BLANK_STEP, start: 0, tick: trace.events[end - 1]?.at ?? 0, count: end, events, whole: true };
}
