/**
 * Decides when an arrow gets its label, and where along the arrow the label should stand.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {{text: string, word: string}} Form what a label says of the message, and of its fate
 */

import { box } from "./boxes.js";
import { occupy, placeLabel } from "./label-placement.js";
import { fateWord, labelOf, shorten } from "../../text/format.js";

/** A label waits until so many more events are known, to see what will cross it. */
const AHEAD = 40;
/** A shortened label stands so much clear of the lifelines. */
const CLEAR = 8;
/** The share of its arrow at which a label stands best: arrows of a fan are apart near their ends. */
const WISH = { inFlight: 0.25, middle: 0.5, fan: 0.75, beyond: 2 };
/** How many arrows may cross a label, in the first attempt and in the second. */
const CROSSINGS = [1, 4];
/** If so many arrows of a fan have no room for the label, the others are not tried. */
const TRIED_ARROWS = 4;
const VECTOR = / \[[\d, ]+\]/;

/** Where a message died no label lies on its cross, though one may pass beside it. */
const CROSS = 10;

/** @param {Marks} marks @param {Arrow} arrow */
export function queueLabel({ unlabelled, ground }, arrow) {
  unlabelled.push(arrow);
  const { message: { fate }, way } = arrow;
  if (fate === "dropped") occupy(ground, box(way.x1, way.y1, CROSS, CROSS));
}

/** Labels in the order in which the arrows end, each once what may cross it is known.
 * @param {Marks} marks @param {boolean} done */
export function addLabels(marks, done) {
  const limit = done ? Infinity : marks.events.length - AHEAD;
  const isReady = (/** @type {Arrow} */ { end }) => done || (end ?? Infinity) < limit;
  const ready = marks.unlabelled.filter(isReady);
  marks.unlabelled = marks.unlabelled.filter((arrow) => !isReady(arrow));
  ready.sort((a, b) => (a.end ?? Infinity) - (b.end ?? Infinity) || a.seq - b.seq);
  for (const equal of equalMessages(marks, ready)) labelTogether(marks, equal);
}

/** The cross on the lifeline of a crashed node or on a partition needs no word. @param {Arrow} arrow */
const wordOf = ({ message }) =>
  (message.by === "crash" || message.by === "partition" ? "" : fateWord(message));

/** Groups the arrows that leave one node in one tick and say the same.
 * @param {Marks} marks @param {Arrow[]} arrows */
function equalMessages({ settings }, arrows) {
  /** @type {Map<string, Arrow[]>} */
  const groups = new Map();
  for (const arrow of arrows) {
    const { message } = arrow;
    const key = settings.printed ? arrow.key
      : `${message.from} ${message.sentAt} ${wordOf(arrow)} ${labelOf(message, settings.description)}`;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(arrow);
  }
  return groups.values();
}

/** Labels one of the equal messages, in the best form that has room. The others get a label of their
 * own only where no arrow crosses it.
 * @param {Marks} marks @param {Arrow[]} equal */
function labelTogether(marks, equal) {
  const forms = formsOf(marks, equal[0]);
  const wish = marks.open.has(equal[0]) ? WISH.inFlight
    : equal[0].message.fate === "withheld" ? WISH.beyond : equal.length > 1 ? WISH.fan : WISH.middle;
  /** @param {Arrow} arrow @param {Form} form @param {number} crossed */
  const place = ({ way }, { text, word }, crossed) => {
    const width = marks.settings.measure(word ? `${text} · ${word}` : text);
    return { ...placeLabel(way, text, width, wish, marks.ground, crossed), word };
  };
  const labels = equal.map((arrow) => place(arrow, forms[0], 0));
  const placeOne = (/** @type {Form} */ form, /** @type {number} */ crossed) =>
    equal.slice(0, TRIED_ARROWS).some((arrow, index) => {
      const label = place(arrow, form, crossed);
      if (!label.tight) labels[index] = label;
      return !label.tight;
    });
  const named = labels.some(({ tight }) => !tight)
    || forms.some((form) => CROSSINGS.some((crossed) => placeOne(form, crossed)));
  equal.forEach((arrow, index) => {
    arrow.label = { ...labels[index], shared: named && labels[index].tight };
  });
}

/** A label from its whole form to its shortest: without the word for its fate, for the cross still
 * stands; then without a vector and what does not fit between two lifelines; then its first word.
 * Paper has no pointer to show the rest, so nothing is cut there.
 * @param {Marks} marks @param {Arrow} arrow @returns {Form[]} */
function formsOf({ settings: { description, measure, printed }, lanes }, arrow) {
  const word = wordOf(arrow);
  const text = labelOf(arrow.message, description);
  const less = shorten(text.replace(VECTOR, ""), lanes.gap - CLEAR, measure);
  const plain = [...new Set(printed ? [text] : [text, less, less.replace(/[ :].*/, "…")])].map((one) => ({ text: one, word: "" }));
  return word ? [{ text, word }, ...plain] : plain;
}
