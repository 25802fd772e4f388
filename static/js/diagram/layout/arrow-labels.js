/**
 * Decides when an arrow gets its label, and where along the arrow the label should stand.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {{text: string, word: string}} Form what a label says of the message, and of its fate
 */

import { box } from "./boxes.js";
import {
  cheapest, labelAt, middleOf, occupy, PAD, placeLabel, SMALLER, TEXT_LINE_PX,
} from "./label-placement.js";
import { PHONE_PX } from "./lifelines.js";
import { fateWord, labelOf, shorten } from "../../text/format.js";

/** A label waits until so many more events are known, to see what will cross it. */
const AHEAD = 40;
/** A shortened label stands so much clear of the lifelines. */
const CLEAR = 8;
/** The share of its arrow at which a label stands best. */
const WISH = { inFlight: 0.25, reply: 0.3, middle: 0.5, fan: 0.6, beyond: 2 };
/** How many arrows may cross a label, in each attempt. */
const CROSSINGS = [0, 1, 4];
/** If so many arrows of a fan have no room for the label, the others are not tried. */
const TRIED_ARROWS = 4;
/** The room for the tag “lie” at the end of a label. */
export const TAG_PX = 30;
/** So many lines below a broadcast are tried for its label in the margin. */
const MARGIN_LINES = 8;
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
  for (const arrow of ready) {
    const form = { text: textOf(marks, arrow), word: wordOf(arrow) };
    arrow.label = { ...form, ...middleOf(arrow.way), w: widthOf(marks, arrow, form) + PAD, tight: true };
  }
  const { printed, width } = marks.settings;
  const contentOf = (/** @type {Arrow} */ { key, message, hue, label }) =>
    (printed ? key : `${message.sentAt} ${hue} ${message.lie} ${label?.word} ${label?.text}`);
  for (const equal of groupBy(ready.filter(({ weight }) => weight !== "quiet"), contentOf).values()) {
    if (width < PHONE_PX && labelInMargin(marks, equal)) continue;
    if (equal[0].weight === "reply" && labelReplies(marks, equal)) continue;
    for (const broadcast of groupBy(equal, ({ message }) => message.from).values()) labelOnArrow(marks, broadcast);
  }
}

/** The cross on the lifeline of a crashed node or on a partition needs no word. @param {Arrow} arrow */
const wordOf = ({ message }) =>
  (message.by === "crash" || message.by === "partition" ? "" : fateWord(message));

/** A lie has a tag instead of a word. @param {Marks} marks @param {Arrow} arrow */
const textOf = ({ settings }, { message }) => labelOf({ ...message, lie: false }, settings.description);

/** @param {Marks} marks @param {Arrow} arrow @param {Form} form */
const widthOf = ({ settings }, { weight, message }, { text, word }) =>
  settings.measure(word ? `${text} · ${word}` : text) * (weight === "request" ? 1 : SMALLER) + (message.lie ? TAG_PX : 0);

/** Browsers from before 2024 lack `Map.groupBy`. @param {Arrow[]} arrows @param {(arrow: Arrow) => string} keyOf */
export function groupBy(arrows, keyOf) {
  /** @type {Map<string, Arrow[]>} */
  const groups = new Map();
  for (const arrow of arrows) {
    const key = keyOf(arrow);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(arrow);
  }
  return groups;
}

/** Lets one arrow carry the label of all. @param {Arrow[]} equal @param {Arrow} carrier
 * @param {import("./label-placement.js").Label} label @returns {boolean} whether the label has a place */
function share(equal, carrier, label) {
  if (label.tight) return false;
  for (const arrow of equal) if (arrow.label) arrow.label.shared = carrier.key;
  carrier.label = label;
  return true;
}

/** Labels one arrow of a broadcast, in the best form that has room. The widest arrow is tried first,
 * because no other arrow of the fan passes above it. @param {Marks} marks @param {Arrow[]} equal */
function labelOnArrow(marks, equal) {
  const wish = marks.open.has(equal[0]) ? WISH.inFlight
    : equal[0].message.fate === "withheld" ? WISH.beyond : equal.length > 1 ? WISH.fan : WISH.middle;
  const span = (/** @type {Arrow} */ { way }) => Math.abs(way.x1 - way.x0);
  const tried = equal.toSorted((a, b) => span(b) - span(a)).slice(0, TRIED_ARROWS);
  for (const form of formsOf(marks, equal[0])) {
    for (const crossed of CROSSINGS) {
      for (const arrow of tried) {
        const label = placeLabel(arrow.way, form.text, widthOf(marks, arrow, form), wish, marks.ground, crossed);
        if (share(equal, arrow, { ...label, ...form })) return;
      }
    }
  }
}

/** Labels those of the equal replies to one node that no arrow crosses. The others share the first label.
 * @param {Marks} marks @param {Arrow[]} equal @returns {boolean} whether they have their label */
function labelReplies(marks, equal) {
  const [first] = equal;
  if (equal.length === 1 || wordOf(first) || equal.some(({ message }) => message.to !== first.message.to)) return false;
  const text = textOf(marks, first);
  const width = widthOf(marks, first, { text, word: "" });
  const labelled = equal.filter((arrow) => share([], arrow, placeLabel(arrow.way, text, width, WISH.reply, marks.ground, 0)));
  for (const { label } of equal) if (label?.tight) label.shared = labelled[0]?.key;
  return labelled.length > 0;
}

/** On a phone, the equal messages of a tick have one upright label at the edge, whoever sent them.
 * What is said of single messages, such as “lie” or “dropped”, stays on their arrows.
 * @param {Marks} marks @param {Arrow[]} equal @returns {boolean} whether they have their label */
function labelInMargin(marks, equal) {
  const { lanes, settings, ground } = marks;
  const [first] = equal;
  if (equal.length === 1 || first.message.lie || wordOf(first)) return false;
  const text = textOf(marks, first);
  const w = widthOf(marks, first, { text, word: "" }) + PAD;
  const lines = Math.max(Math.min(Math.floor((first.y1 - first.y0) / TEXT_LINE_PX), MARGIN_LINES), 1);
  const edges = [lanes.axis + w / 2 + 1, Math.min(lanes.width, settings.width) - w / 2 - 1];
  const places = edges.flatMap((x, side) => Array.from({ length: lines }, (_, line) => ({
    box: box(x, first.y0 + (line + 0.5) * TEXT_LINE_PX, w, TEXT_LINE_PX), cost: 2 * side + Math.abs(line + 0.5 - lines / 2),
  }))).sort((a, b) => a.cost - b.cost);
  return share(equal, first, labelAt(cheapest(ground, places, null, 2), text, ground));
}

/** A label from its whole form to its shortest: without the word for its fate, for the cross still
 * stands; then without the kind before a colon; then without a vector and what does not fit between
 * two lifelines; then its first word. Paper has no pointer to show the rest, so nothing is cut there.
 * @param {Marks} marks @param {Arrow} arrow @returns {Form[]} */
function formsOf(marks, arrow) {
  const { settings: { measure, printed }, lanes } = marks;
  const word = wordOf(arrow);
  const text = textOf(marks, arrow);
  const content = text.replace(`${arrow.message.kind}: `, "");
  const less = shorten(content.replace(VECTOR, ""), lanes.gap - CLEAR, measure);
  const plain = [...new Set(printed ? [text] : [text, content, less, less.replace(/[ :].*/, "…")])].map((one) => ({ text: one, word: "" }));
  return word ? [{ text, word }, ...plain] : plain;
}
