/**
 * The line of a message in the diagram, from its send to where it arrived or was lost.
 *
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {import("../../types.js").Partition} Partition
 * @typedef {import("./lifelines.js").Lanes} Lanes
 * @typedef {import("./scale-types.js").Scale} Scale
 * @typedef {{x: number, y: number}} Point
 * @typedef {{x0: number, y0: number, x1: number, y1: number, rest?: Point, atWall?: boolean, bends?: Point[],
 *   faint?: boolean}} Way `faint`: pale or dotted;
 *   `rest`: where a dropped or withheld message would have arrived;
 *   `atWall`: it ends at a wall, in one point with the rest of its broadcast;
 *   `bends`: where a message begins to wait at the wall of a partition, and where it goes on
 */

import { bandOver } from "./folds.js";
import { facingLifelines, linkWall, partitionLines, xAt } from "./lifelines.js";
import { BAND_PX } from "./time-scale.js";
import { linkStop } from "./walls.js";
import { blocks, isPartial, linksBetween } from "../../run/cut-links.js";
import { identity } from "../../run/twins.js";

/** Room between an arrow and the lifelines, enough for a status bar. */
const GAP = 7;
const CLEAR_OF_CELL_PX = 4;
/** A message ends or waits so far before the wall of a partition. */
const BEFORE_WALL_PX = 9;
/** How far it falls on its way there. */
const HELD_FALL_PX = 26;
/** How far a message falls on its way to a wall. That depends only on the distance, so a broadcast has one cross. */
const TO_WALL = { slope: 0.07, leastPx: 9, mostPx: 36 };
/** A cross keeps clear of the label at the top of its wall. */
const BELOW_LABEL_PX = 12;
const STUB = 44;
const STUB_FALL_PX = 4;

/** How much of the way a dropped message makes, by what took it. @type {{[by: string]: number}} */
export const SHARE = { you: 0.55, loss: 0.7, partition: 0.6, crash: 1, late: 1 };

/**
 * @param {StoryMessage} message
 * @param {Lanes} lanes
 * @param {Scale} scale
 * @param {Partition[]} partitions
 * @param {number} floor where a message ends that has not arrived yet
 * @param {Map<string, number>} [cellWidths] of the cells that it must not run under
 * @returns {Way}
 */
export function wayOf(message, lanes, scale, partitions, floor, cellWidths) {
  const x0 = xAt(lanes, message.from, message.sent) ?? 0;
  const to = xAt(lanes, message.to, message.end) ?? x0;
  const side = Math.sign(to - x0);
  // Arrows stop at the edges of a fold. At its middle, one that ends and one that begins would seem simultaneous.
  const toEdge = (/** @type {number} */ seq) => (bandOver(scale, seq) ? BAND_PX / 2 : 0);
  const y0 = scale.y[message.sent] + toEdge(message.sent);
  const y1 = message.end === null ? floor : scale.y[message.end] - toEdge(message.end);
  if (side === 0) return { x0: x0 + 14, y0, x1: x0 + 14, y1 };
  if (message.fate === "withheld") return stub(x0, y0, to, side);
  const stop = stopOf(message, lanes, partitions, x0, to);
  const gapAt = (/** @type {number} */ x, /** @type {number} */ y) =>
    Math.max(GAP, Math.round((cellWidths?.get(`${x} ${y}`) ?? 0) / 2) + CLEAR_OF_CELL_PX);
  const start = { x0: x0 + gapAt(x0, y0) * side, y0 };
  const end = { x: to - gapAt(to, y1) * side, y: Math.max(y1, y0 + 6) };
  const held = stop === to || message.fate === "flying" ? heldWay(message, lanes, scale, partitions, start, end) : undefined;
  if (held) return held;
  if (stop === to || message.fate !== "dropped") return { ...start, x1: stop === to ? end.x : stop, y1: end.y };
  const cut = message.by === "partition" ? cutOf(message, partitions) : undefined;
  const atWall = cut !== undefined && !isPartial(cut.groups, lanes.ids);
  const run = Math.abs(stop - start.x0);
  const fall = atWall ? Math.min(TO_WALL.leastPx + run * TO_WALL.slope, TO_WALL.mostPx) : ((end.y - y0) * run) / Math.abs(end.x - start.x0);
  // No cross lies above the partition that caused it. The scale of a ghost lacks that event.
  const highest = cut ? (scale.y[cut.fromSeq] ?? 0) + BELOW_LABEL_PX : 0;
  return { ...start, x1: stop, y1: Math.min(Math.max(y0 + fall, y0 + 1, highest), end.y), rest: end, atWall };
}

/** The way of a message that a partition delays: to the wall, down along it, and on when it heals.
 * @param {StoryMessage} message @param {Lanes} lanes @param {Scale} scale @param {Partition[]} partitions
 * @param {{x0: number, y0: number}} start @param {Point} end @returns {Way|undefined} */
function heldWay({ from, to, sent, end: ended, fate }, lanes, scale, partitions, start, end) {
  const hold = partitions.find((one) => one.kind === "hold" && (one.toSeq ?? Infinity) > sent
    && (one.toSeq ?? Infinity) <= (ended ?? Infinity) && blocks(one, from, to));
  if (!hold) return undefined;
  const link = isPartial(hold.groups, lanes.ids) && linksBetween(hold.groups).find((ends) => [from, to].every((id) => ends.includes(identity(id))));
  const wall = link ? linkWall(lanes, link) : wallBefore(hold, lanes, start.x0, end.x);
  if (wall === undefined) return undefined;
  const x = beforeWall(lanes, start.x0, wall);
  const healed = Math.min(Math.max(scale.y[hold.toSeq ?? -1] ?? end.y, start.y0), end.y);
  const reached = { x, y: Math.min(Math.max(start.y0 + HELD_FALL_PX, (scale.y[hold.fromSeq] ?? 0) + GAP), healed) };
  if (hold.toSeq === null) return { ...start, x1: x, y1: end.y, bends: [reached] };
  return { ...start, x1: fate === "flying" ? (x + end.x) / 2 : end.x, y1: end.y, bends: [reached, { x, y: healed }] };
}

/** The straight pieces of a way. A message waits on the second. @param {Way} way @returns {Way[]} */
export function piecesOf(way) {
  if (!way.bends) return [way];
  const points = [{ x: way.x0, y: way.y0 }, ...way.bends, { x: way.x1, y: way.y1 }];
  return points.slice(1).map(({ x, y }, index) => ({ x0: points[index].x, y0: points[index].y, x1: x, y1: y }));
}

/** The dotted line from a cross to the intended receiver, if there is one. @param {Way} way @returns {Way[]} */
export const restOf = ({ x1, y1, rest }) => (rest ? [{ x0: x1, y0: y1, x1: rest.x, y1: rest.y, faint: true }] : []);

/** Many dotted lines through a wall would look as if it let messages pass.
 * @param {{way: Way, weight: string, inExchange?: boolean, inBand?: boolean}} arrow */
export const showsRest = ({ way, weight, inExchange, inBand }) => !way.atWall || !(inExchange || inBand || weight === "quiet");

/** The pieces on which a message moves. @param {Way} way */
export const movingPieces = (way) => piecesOf(way).filter((_, index) => index !== 1);

/** A withheld message has no time of arrival, so its line falls only a little.
 * @param {number} x0 @param {number} y0 @param {number} to @param {number} side @returns {Way} */
function stub(x0, y0, to, side) {
  const share = Math.min(STUB / Math.abs(to - x0), 0.5);
  const rest = { x: to - GAP * side, y: y0 + STUB_FALL_PX };
  return { x0: x0 + GAP * side, y0, x1: x0 + (to - x0) * share, y1: y0 + STUB_FALL_PX * share, rest };
}

/** @param {StoryMessage} message @param {Lanes} lanes @param {Partition[]} partitions
 * @param {number} x0 @param {number} to */
function stopOf(message, lanes, partitions, x0, to) {
  if (message.fate === "flying") return x0 + (to - x0) * 0.6;
  if (message.fate !== "dropped") return to;
  // In the last gap, or the message would seem meant for a node on its way.
  const share = to - Math.sign(to - x0) * lanes.gap * (1 - (SHARE[message.by ?? ""] ?? 0.7));
  if (message.by !== "partition") return share;
  const [, facing] = facingLifelines(lanes, [message.from, message.to]);
  return beforeWall(lanes, x0, wallBefore(cutOf(message, partitions), lanes, x0, to) ?? linkStop(lanes, x0, facing));
}

/** @param {Lanes} lanes @param {number} from @param {number} wall */
const beforeWall = ({ gap }, from, wall) => wall - Math.sign(wall - from) * Math.min(BEFORE_WALL_PX, gap / 8);

/** The cut that stood between both ends of a message while it was on its way.
 * @param {StoryMessage} message @param {Partition[]} partitions */
export const cutOf = (message, partitions) => partitions.find((one) =>
  one.kind === "cut" && one.fromSeq < (message.end ?? 0) && (one.toSeq === null || one.toSeq > message.sent)
  && blocks(one, message.from, message.to));

/** The first wall of a partition on the way from `x0` to `to`.
 * @param {Partition|undefined} cut @param {Lanes} lanes @param {number} x0 @param {number} to */
function wallBefore(cut, lanes, x0, to) {
  const walls = cut ? partitionLines(lanes, cut.groups) : [];
  return walls
    .filter((x) => x > Math.min(x0, to) && x < Math.max(x0, to))
    .sort((a, b) => Math.abs(a - x0) - Math.abs(b - x0))[0];
}

/** The line that carries an arrow's label, and that other labels avoid. A stub alone says too little.
 * @param {{way: Way, message: StoryMessage}} arrow */
export const readableWay = ({ way, message }) =>
  (message.fate === "withheld" && way.rest ? { ...way, x1: way.rest.x, y1: way.rest.y } : piecesOf(way)[0]);

/** @param {Way} way */
export const lengthOf = ({ x0, y0, x1, y1 }) => Math.hypot(x1 - x0, y1 - y0);

/** The distance of a point to a way. @param {Way} way @param {number} x @param {number} y @returns {number} */
export function distance(way, x, y) {
  if (way.bends) return Math.min(...piecesOf(way).map((piece) => distance(piece, x, y)));
  const dx = way.x1 - way.x0;
  const dy = way.y1 - way.y0;
  const long = dx * dx + dy * dy;
  const t = long ? ((x - way.x0) * dx + (y - way.y0) * dy) / long : 0;
  const at = Math.min(Math.max(t, 0), 1);
  return Math.hypot(x - way.x0 - at * dx, y - way.y0 - at * dy);
}
