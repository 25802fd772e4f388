/**
 * Decides when an arrow gets its label, and where along the arrow the label should stand.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./label-placement.js").Label} Label
 * @typedef {{text: string, word: string, isBare?: boolean, replies?: Label["replies"]}} Form
 *   what a label says of the message, and of its fate; `isBare`: it leaves out one of them
 */

import { movingPieces, piecesOf, readableWay } from "./arrows.js";
import { box } from "./boxes.js";
import { exchangesAmong, labelInMargin, summaryOf } from "./exchanges.js";
import { fieldLines, placePlate, plateWidth } from "./field-labels.js";
import { isRepeated, middleOf, occupy, PAD, placeAcrossArrows, placeAtSender, placeLabel, placeOnLine, sendersSide, SMALLER } from "./label-placement.js";
import { isNamedByBand } from "./phases.js";
import { groupBy, repliesLabels } from "./shared-labels.js";
import { fateWord, labelOf } from "../../text/format.js";

/** A label waits until so many more events are known, to see what will cross it. */
const AHEAD = 40;
/** The share of its arrow at which a label stands best. */
const WISH = { nearSender: 0.25, middle: 0.5, fan: 0.6 };
/** How many arrows may cross a label, in each attempt. In the last one, the label of a fault interrupts its own arrow. */
const CROSSINGS = [0, 1, 3];
/** If so many arrows of a fan have no room for the label, the others are not tried. */
const TRIED_ARROWS = 4;
/** The room for the tag “lie” at the end of a label. */
export const TAG_PX = 30;
/** More equal arrows than these, from several senders in one tick, are drawn thin. */
const MOST_THICK = 3;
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
  const limit = marks.events[marks.events.length - AHEAD]?.at ?? -Infinity;
  const isReady = (/** @type {Arrow} */ { message }) => done || (message.endAt ?? Infinity) < limit;
  const ready = marks.unlabelled.filter(isReady);
  marks.unlabelled = marks.unlabelled.filter((arrow) => !isReady(arrow));
  ready.sort((a, b) => (a.end ?? Infinity) - (b.end ?? Infinity) || a.seq - b.seq);
  if (marks.settings.rawFields) return addPlates(marks, ready);
  const loud = ready.filter(({ weight }) => weight !== "quiet");
  const exchanges = marks.settings.printed ? [] : exchangesAmong(loud.filter(({ message }) => message.fate !== "withheld"));
  for (const arrow of exchanges.flat()) arrow.inExchange = true;
  for (const arrow of ready) {
    arrow.inBand = !ownWord(marks, arrow) && isNamedByBand(marks, arrow.message);
    const form = { text: textOf(marks, arrow), word: wordOf(marks, arrow) };
    arrow.label = { ...form, ...middleOf(piecesOf(arrow.way)[0]), w: widthOf(marks, arrow, form) + PAD, tight: true };
  }
  for (const equal of groupBy(loud, (arrow) => `${arrow.message.sentAt} ${contentOf(arrow)}`).values()) {
    const thin = equal.length > MOST_THICK && equal.some(({ message }) => message.from !== equal[0].message.from);
    for (const arrow of equal) arrow.thin = thin;
  }
  const summarised = new Set(exchanges.flatMap((exchange) => labelExchange(marks, exchange, exchanges)));
  const others = ready.filter((arrow) => !summarised.has(arrow) && needsLabel(marks, arrow));
  // Where room is short, the faults come first.
  const rank = (/** @type {Arrow[]} */ [arrow]) => Number(!isFault(marks, arrow));
  for (const equal of [...sharingGroups(marks, others)].sort((a, b) => rank(a) - rank(b))) labelOnArrow(marks, equal);
}

/** Equal messages of one tick share a plate. Where it has no room, they get their usual label.
 * @param {Marks} marks @param {Arrow[]} arrows */
function addPlates(marks, arrows) {
  for (const arrow of arrows) {
    const { kind, lie } = arrow.message;
    const [text, word, fields] = [lie ? `${kind} (lie)` : kind, wordOf(marks, arrow), fieldLines(marks, arrow)];
    const w = plateWidth(marks, marks.settings.measure(word ? `${text} · ${word}` : text), fields);
    arrow.label = { text, word, fields, w, ...middleOf(piecesOf(arrow.way)[0]), angle: 0, tight: true };
  }
  const groups = groupBy(arrows, (arrow) => `${arrow.message.sentAt} ${contentOf(arrow)} ${arrow.label?.fields}`);
  for (const equal of groups.values()) {
    const put = (/** @type {Arrow} */ arrow) =>
      arrow.label && share(equal, arrow, placePlate(marks, arrow.label, linesOf(arrow)[0]));
    if (![...equal].sort((a, b) => spanOf(b) - spanOf(a)).slice(0, TRIED_ARROWS).some(put)) labelOnArrow(marks, equal);
  }
}

/** @param {Arrow} arrow */
const spanOf = ({ way }) => Math.abs((way.rest?.x ?? way.x1) - way.x0);

/** The first quiet message explains the later ones. @param {Marks} marks @param {Arrow} arrow */
const needsLabel = ({ firstQuiet, delayed, scale }, { weight, inBand, message: { name, by } }) =>
  (weight === "quiet" && !scale.only ? name === firstQuiet || by === "you" || delayed.has(name) : !inBand);

/** @param {Marks} marks @param {Arrow[]} exchange @param {Arrow[][]} all
 * @returns {Arrow[]} those that need no other label */
function labelExchange(marks, exchange, all) {
  const summary = summaryOf(marks, exchange);
  if (!summary) return [];
  const { arrows, text } = summary;
  // In the margin, nobody could tell which of two exchanges a label means.
  const isAlone = all.every((other) => other === exchange || other[0].message.sentAt !== exchange[0].message.sentAt);
  const label = isAlone && labelInMargin(marks, summary);
  if (label) share(arrows, arrows[0], label);
  else if (text === arrows[0].label?.text) labelOnArrow(marks, arrows);
  else return [];
  for (const arrow of arrows) arrow.thin = true;
  return arrows;
}

/** @param {Arrow} arrow */
const contentOf = ({ message, hue, label }) => `${hue} ${message.lie} ${label?.word} ${label?.text}`;

/** The arrows that share a label: equal replies that reach one node in one tick, and else a broadcast,
 * or the equal broadcasts of one tick.
 * @param {Marks} marks @param {Arrow[]} arrows */
function sharingGroups({ settings }, arrows) {
  const arrivalOf = (/** @type {Arrow} */ arrow) =>
    `to ${arrow.message.to} ${arrow.message.endAt} ${arrow.message.fate} ${contentOf(arrow)}`;
  const replies = groupBy(arrows.filter(({ weight, message, inExchange }) =>
    weight === "reply" && !inExchange && message.end !== null && message.fate !== "withheld"), arrivalOf);
  return groupBy(arrows, (arrow) => {
    const { from, sentAt } = arrow.message;
    if (arrow.weight === "reply" && (replies.get(arrivalOf(arrow))?.length ?? 0) > 1) return arrivalOf(arrow);
    return settings.printed ? arrow.key : `from ${arrow.thin ? "" : from} ${sentAt} ${contentOf(arrow)}`;
  }).values();
}

/** What has happened to this message alone. @param {Marks} marks @param {Arrow} arrow */
function ownWord({ delayed }, { message }) {
  const fate = message.by === "crash" || message.by === "partition" ? "" : fateWord(message);
  return fate || (delayed.has(message.name) ? "delayed" : "");
}

/** Among many arrows, the crosses at a wall say enough. So does a cross on the lifeline of a crashed node.
 * @param {Marks} marks @param {Arrow} arrow */
function wordOf(marks, arrow) {
  const { message, way, weight, inExchange, inBand } = arrow;
  const own = ownWord(marks, arrow);
  if (own || inExchange || inBand || weight === "quiet") return own;
  if (message.by === "partition") return "blocked";
  return way.bends ? "delayed" : "";
}

/** A lie has a tag instead of a word. @param {Marks} marks @param {Arrow} arrow */
const textOf = ({ settings }, { message }) => labelOf({ ...message, lie: false }, settings.description);

/** @param {Marks} marks @param {Arrow} arrow @param {Form} form */
const widthOf = ({ settings }, { weight, message }, { text, word }) =>
  settings.measure(word ? `${text} · ${word}` : text) * (weight === "request" ? 1 : SMALLER) + (message.lie ? TAG_PX : 0);

/** Lets one arrow carry the label of all. @param {Arrow[]} equal @param {Arrow} carrier
 * @param {Label} label @returns {boolean} whether the label has a place */
function share(equal, carrier, label) {
  if (label.tight) return false;
  for (const arrow of equal) if (arrow.label) arrow.label.shared = carrier.key;
  carrier.label = label;
  return true;
}

/** Labels one arrow of a group, in the best form that has room. The widest arrow is tried first,
 * because no other arrow of the fan passes outside it. @param {Marks} marks @param {Arrow[]} equal */
function labelOnArrow(marks, equal) {
  const wish = marks.open.has(equal[0]) || equal[0].message.lie ? WISH.nearSender : equal.length > 1 ? WISH.fan : WISH.middle;
  const isLost = (/** @type {Arrow} */ { message }) => Number(message.by === "crash");
  const tried = [...equal].sort((a, b) => isLost(a) - isLost(b) || spanOf(b) - spanOf(a)).slice(0, TRIED_ARROWS);
  const isFan = (equal.length > 1 || equal[0].message.lie || equal[0].way.atWall) && equal.every(({ message }) => message.from === equal[0].message.from);
  const forms = formsOf(marks, equal);
  for (const { form, crossed } of attemptsOf(marks, equal[0], forms)) {
    const width = widthOf(marks, equal[0], form);
    const put = (/** @type {Arrow} */ arrow, /** @type {Label} */ label) => share(equal, arrow, { ...label, ...form });
    const isOnLine = crossed > 1 && isFault(marks, equal[0]) && !marks.settings.printed;
    const putAlong = (/** @type {Arrow} */ arrow) => linesOf(arrow).some((line) => put(arrow, isOnLine
      ? placeOnLine(line, form.text, width, marks.ground)
      : placeLabel(line, form.text, width, wish, sendersSide(marks.ground, line), crossed)));
    // At the sender, a word such as “blocked” would seem to hold for all its messages.
    // Behind the sender, a lie's label would seem to belong to an honest arrow, so that place comes last.
    const mayBeBehind = !equal[0].message.lie || crossed > 1;
    const putAtSender = () =>
      put(tried[0], placeAtSender(tried[0].way, form.text, width, sendersSide(marks.ground, tried[0].way), mayBeBehind));
    // A lie's label interrupts its own arrow rather than cover another.
    const putOnLie = (/** @type {Arrow} */ arrow) => crossed === 1 && arrow.message.lie && !marks.settings.printed
      && linesOf(arrow).some((line) => put(arrow, placeOnLine(line, form.text, width, marks.ground, 0)));
    if (tried.some(putOnLie) || tried.some(putAlong) || ((crossed === 0 || equal[0].message.lie) && isFan && !form.word && !form.isBare && putAtSender())) {
      // The label of a delayed or lost message does not explain its retry.
      if (!form.word) marks.written.set(`${equal[0].hue} ${textOf(marks, equal[0])}`, equal[0].y0);
      return;
    }
  }
  if (marks.ground.isCloseUp) labelAcrossArrows(marks, equal, tried, forms);
}

/** @param {Marks} marks @param {Arrow[]} equal @param {Arrow[]} tried @param {Form[]} forms */
const labelAcrossArrows = (marks, equal, tried, forms) => forms.some((form) => form.text && tried.some((arrow) => {
  const label = placeAcrossArrows(linesOf(arrow)[0], form.text, widthOf(marks, arrow, form), marks.ground);
  return share(equal, arrow, { ...label, ...form, isAcross: true });
}));

/** A label prefers a shorter form in a free place, but paper keeps every label whole. A text that already
 * stands nearby is repeated only in a free place. The bare word, or the bare tag of a lie, comes last.
 * @param {Marks} marks @param {Arrow} arrow @param {Form[]} forms */
function attemptsOf(marks, arrow, forms) {
  if (marks.settings.printed) return forms.flatMap((form) => CROSSINGS.map((crossed) => ({ form, crossed })));
  // A caption may rely on any word of a close-up.
  const isShortened = (/** @type {Form} */ { text, replies }) =>
    Number(Boolean(marks.ground.isCloseUp) && !replies && text !== textOf(marks, arrow));
  const isOptional = arrow.weight === "quiet" || isRepeated(marks.written, `${arrow.hue} ${textOf(marks, arrow)}`, arrow.y0);
  const crossings = arrow.message.fate === "withheld" ? [0]
    : isFault(marks, arrow) || marks.ground.isCloseUp ? CROSSINGS : isOptional ? [0] : arrow.thin ? [0, 1] : CROSSINGS;
  return crossings.flatMap((crossed) => forms.map((form) => ({ form, crossed })))
    .filter(({ form, crossed }) => form.text || crossed > 1)
    .sort((a, b) => Number(a.form.isBare ?? 0) - Number(b.form.isBare ?? 0) || isShortened(a.form) - isShortened(b.form));
}

/** @param {Marks} marks @param {Arrow} arrow */
const isFault = (marks, arrow) => arrow.message.lie || ownWord(marks, arrow) !== "";

/** The lines that may carry a label, the best first. @param {Arrow} arrow */
const linesOf = (arrow) => (arrow.way.bends ? movingPieces(arrow.way) : [readableWay(arrow)]);

/** A label from its whole form to its shortest: without the number of its senders; then without the kind before
 * a colon; then without a vector. The cross at a wall can stand for the word “blocked”.
 * No word is cut. Paper has no pointer to show the rest, so the text stays whole there.
 * @param {Marks} marks @param {Arrow[]} equal @returns {Form[]} */
function formsOf(marks, equal) {
  const [arrow] = equal;
  const word = wordOf(marks, arrow);
  const text = textOf(marks, arrow);
  const content = text.replace(arrow.message.lie ? /^[^:]+: / : `${arrow.message.kind}: `, "");
  const texts = marks.settings.printed ? [text] : [text, content, content.replace(VECTOR, "")];
  const plain = [...new Set(texts)].map((one) => ({ text: one, word: "" }));
  const messages = equal.map(({ message }) => message);
  // The broadcasts of one phase share a label too, but no node receives them all.
  const meet = messages.every(({ to, fate }) => fate === "delivered" && to === arrow.message.to);
  const counted = meet ? repliesLabels(marks.nodes, text, messages) : [text];
  if (counted[0] !== text) return [...counted.map((one) => ({ text: one, word, replies: { text, messages } })), ...plain];
  if (!word && !arrow.message.lie) return plain;
  const worded = plain.map((form) => ({ ...form, word }));
  const bare = { text: word, word: "", isBare: true };
  // Without a cross, its content alone would read as if the message had been sent as usual.
  const crossed = word && arrow.message.fate === "dropped" ? plain.map((form) => ({ ...form, isBare: word !== "blocked" })) : [];
  return [...worded, ...crossed, bare];
}
