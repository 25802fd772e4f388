/**
 * Chooses the labels to draw. A label whose own place is scrolled away, or lies in the hidden future,
 * moves to the visible part of its arrow or of an equal one.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./label-placement.js").Label} Label
 * @typedef {import("./label-placement.js").Ground} Ground
 * @typedef {import("./arrows.js").Way} Way
 * @typedef {import("./visible.js").Sight} Sight
 * @typedef {{arrow: Arrow, label: Label, seq: number}} ShownLabel `seq`: the first send that it stands for
 */

import { lengthOf, movingPieces, piecesOf } from "./arrows.js";
import { box, height } from "./boxes.js";
import {
  avoiding,
  boxOf,
  cheapest,
  isFree,
  labelAt,
  middleOf,
  occupy,
  PAD,
  placeAcrossArrows,
  placeLabel,
  sendersSide,
  SMALLER,
  TEXT_LINE_PX,
  without,
} from "./label-placement.js";
import { groupBy, repliesLabels } from "./shared-labels.js";

/** Finding a place is slow, so one frame moves at most so many labels. */
const MOST_MOVED = 10;
/** A label moves only to a part of an arrow that has at least this share of the label's width. */
const LEAST_SHARE = 0.7;
/** Between the head of a message and a label beside it. */
const HEAD_PX = 12;
const DOT_PX = 10;
/** Two labels beside heads keep this distance, or they read as one text. */
const APART_PX = 8;

/** The part of a way that is in sight. @param {Way} way @param {Sight} sight @returns {Way|null} */
function clip({ x0, y0, x1, y1 }, { from, to, left, right }) {
  const across = [left, right].map((x) => (x - x0) / (x1 - x0));
  const down = [from, to].map((y) => (y - y0) / (y1 - y0));
  const start = Math.max(0, Math.min(...across), Math.min(...down));
  const end = Math.min(1, Math.max(...across), Math.max(...down));
  return start < end
    ? { x0: x0 + start * (x1 - x0), y0: y0 + start * (y1 - y0), x1: x0 + end * (x1 - x0), y1: y0 + end * (y1 - y0) }
    : null;
}

/** @param {Label} label */
const halfHeight = (label) => height(boxOf(label)) / 2;

/** @param {Label} label @param {Sight} sight */
function isInSight(label, { from, to, left, right }) {
  const [dx, dy] = [(label.w / 2) * Math.cos(label.angle), halfHeight(label)];
  return label.y - dy >= from && label.y + dy <= to && label.x - dx >= left && label.x + dx <= right;
}

/**
 * @param {Marks} marks @param {Arrow[]} arrows that are drawn, in the order of their sends
 * @param {Sight} viewport @param {number} hiddenFrom the height at which the hidden future begins
 * @param {(string|null)[]} pointedAt messages that show their label even without room
 * @param {import("./boxes.js").Box[]} [taken] by other texts that have moved
 * @returns {ShownLabel[]}
 */
export function visibleLabels(marks, arrows, viewport, hiddenFrom, pointedAt, taken = []) {
  const sight = { ...viewport, to: Math.min(viewport.to, hiddenFrom) };
  /** @type {Map<Arrow, ShownLabel>} */
  const shown = new Map();
  /** @type {Ground|undefined} */
  let ground;
  let moves = 0;
  for (const [key, equal] of groupBy(arrows, (arrow) => arrow.label?.shared ?? arrow.key)) {
    const carrier = marks.byKey.get(key);
    if (carrier?.type !== "arrow" || !carrier.label || carrier.label.tight) continue;
    const { label } = carrier;
    const { seq } = equal[0];
    // The labels of a close-up never move.
    if (marks.ground.isCloseUp) {
      if (equal.includes(carrier)) shown.set(carrier, { arrow: carrier, label, seq });
      continue;
    }
    const allowed = equal.includes(carrier) && label.y + halfHeight(label) <= hiddenFrom;
    // A list of texts, or one on two lines, cannot move onto an arrow.
    const stays = (label.margin && label.margin.lines[0] !== label.text) || (allowed && isInSight(label, sight));
    const longest = stays || label.fields ? undefined : longestPart(equal, sight);
    if (longest && moves < MOST_MOVED) {
      moves += 1;
      ground ??= groundInSight(marks, sight, [...headsAt(arrows, hiddenFrom), ...taken]);
      const endsInHead = !allowed && longest.arrow.y1 > hiddenFrom;
      // In the room for a count that is not shown yet, the short text would stand far from its arrow.
      const moving = endsInHead ? uncounted(marks, label) : label;
      const moved = moving.text && moveLabel(moving, longest.part, sendersSide(ground, longest.arrow.way), endsInHead);
      if (moved) {
        shown.set(longest.arrow, { arrow: longest.arrow, label: { ...moved, replies: moving.replies }, seq });
        continue;
      }
    }
    const isCutByHeads = Math.abs(label.y - sight.from) < halfHeight(label);
    if (allowed && !isCutByHeads) shown.set(carrier, { arrow: carrier, label, seq });
  }
  const inMargin = [...shown.values()].filter(({ label }) => label.margin);
  for (const { arrow } of inMargin) shown.delete(arrow);
  for (const arrow of arrows) {
    if (!arrow.label || shown.has(arrow) || !pointedAt.includes(arrow.message.name)) continue;
    const part = piecesOf(arrow.way)
      .map((piece) => clip(piece, sight))
      .find(Boolean);
    if (part) shown.set(arrow, { arrow, label: pointedLabel(marks, arrow.label, part, taken), seq: arrow.seq });
  }
  return [...inMargin, ...shown.values()];
}

/** The label of an arrow that the user points at. In a close-up it avoids the other texts if it can, because the
 * author of a step points at arrows all the time.
 * @param {Marks} marks @param {Label} label @param {Way} part @param {import("./boxes.js").Box[]} taken @returns {Label} */
function pointedLabel({ ground }, label, part, taken) {
  const usual = { ...label, ...middleOf(part), margin: undefined, tight: true };
  const others = avoiding(ground, taken);
  if (!ground.isCloseUp || isFree(others, boxOf(usual))) return usual;
  const { x, y, angle, tight } = placeAcrossArrows(part, label.text, label.w - PAD, others);
  return tight ? usual : { ...usual, x, y, angle };
}

/** @param {Marks} marks @param {Label} label @returns {Label} */
function uncounted({ settings }, label) {
  if (!label.replies) return label;
  const { text } = label.replies;
  const w = label.w - (settings.measure(label.text) - settings.measure(text)) * SMALLER;
  return { ...label, text, w, replies: undefined };
}

/** A label of equal replies counts only those that have arrived after `count` events.
 * @param {Marks} marks @param {ShownLabel} shown @param {number} count @returns {ShownLabel} */
export function countedAt({ nodes, settings }, shown, count) {
  const { replies, text, w } = shown.label;
  if (!replies || replies.messages.every(({ sent }) => sent >= count)) return shown;
  const forms = repliesLabels(
    nodes,
    replies.text,
    replies.messages.filter(({ end }) => end !== null && end < count),
  );
  // The place was chosen for the final text.
  const now = forms.find((one) => one.length <= text.length) ?? forms[forms.length - 1];
  if (now === text) return shown;
  return {
    ...shown,
    label: { ...shown.label, text: now, w: w - (settings.measure(text) - settings.measure(now)) * SMALLER },
  };
}

/** @param {Arrow[]} arrows @param {Sight} sight */
const longestPart = (arrows, sight) =>
  arrows
    .flatMap((arrow) =>
      movingPieces(arrow.way).flatMap((piece) => {
        const part = clip(piece, sight);
        return part ? [{ arrow, part }] : [];
      }),
    )
    .sort((a, b) => lengthOf(b.part) - lengthOf(a.part))
    .at(0);

/** The dots of the messages in flight, which stand on the edge of the hidden future.
 * @param {Arrow[]} arrows @param {number} edge */
const headsAt = (arrows, edge) =>
  arrows
    .flatMap(({ way }) => piecesOf(way))
    .filter((way) => way.y0 < edge && edge < way.y1)
    .map((way) => {
      const y = Math.max(edge - DOT_PX / 2, way.y0);
      return box(way.x0 + ((y - way.y0) / (way.y1 - way.y0)) * (way.x1 - way.x0), y, DOT_PX, DOT_PX);
    });

/** The ground on which the heads, and all that is out of sight, are taken.
 * @param {Marks} marks @param {Sight} sight @param {import("./boxes.js").Box[]} heads */
function groundInSight(marks, { from, to, left, right }, heads) {
  const { width } = marks.lanes;
  const outside = [from - width / 2, to + width / 2].map((y) => box(width / 2, y, width, width));
  return {
    ...avoiding(marks.ground, [...outside, ...heads]),
    lanes: { ...marks.lanes, axis: left, width: right },
  };
}

/** A new place on a part of an arrow. A message that has only just left has its label beside its head.
 * @param {Label} label @param {Way} part @param {Ground} taken @param {boolean} endsInHead
 * @returns {Label|null} */
function moveLabel({ text, word, x, y, w }, part, taken, endsInHead) {
  const ground = without(taken, { x, y });
  const mostCrossed = word === "delayed" ? undefined : 1;
  const along = lengthOf(part) >= w * LEAST_SHARE ? placeLabel(part, text, w - PAD, 0.5, ground, mostCrossed) : null;
  if (along && !along.tight) return { ...along, word };
  if (!endsInHead) return null;
  const ahead = (Math.sign(part.x1 - part.x0) || 1) * (w / 2 + HEAD_PX);
  const places = [0.7, 1.2, 1.7]
    .flatMap((lines) =>
      [ahead, 0, -ahead].map((dx) => box(part.x1 + dx, part.y1 - lines * TEXT_LINE_PX, w, TEXT_LINE_PX)),
    )
    .map((b, rank) => ({ box: b, cost: 8 * rank }));
  const beside = labelAt(cheapest(ground, places, null, 1), text, ground);
  if (beside.tight) return null;
  occupy(ground, box(beside.x, beside.y, w, TEXT_LINE_PX + 2 * APART_PX));
  return { ...beside, word };
}
