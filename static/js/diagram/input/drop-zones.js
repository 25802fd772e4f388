/**
 * Where a drag can end: finds the height of a tick, places the strips in which a message
 * is dropped, and says how fast the diagram scrolls while the pointer is near its edge.
 *
 * @typedef {import("../layout/scale-types.js").Scale} Scale
 * @typedef {import("./drag-state.js").Point} Point
 * @typedef {{left: number, right: number, top: number, bottom: number}} Box in the window
 * @typedef {{left: number, right: number}} Strips how wide the strip at each edge is
 */

import { countWhile } from "../../run/binary-search.js";
import { AXIS_PX } from "../layout/lifelines.js";
import { PACE } from "./pointed-tick.js";

/** What is nearer than this to a height is at it. */
const CLEAR = 12;
/** How far a strip keeps from what is being dragged, and how wide it may be. */
const AWAY = 20;
const SLIMMEST = 24;
const WIDEST = 72;
/** From so near an edge on the paper moves, at most so far at a time. */
const NEAR = 44;
const FASTEST = 16;

/** The height at which a tick stands: of all that it takes, what is nearest.
 * @param {Scale} scale @param {number} tick @param {number} near */
export function heightOfTick({ events, times: places }, tick, near) {
  const first = sought(events, tick);
  if (first === events.length) return beyond(events, places, tick);
  const after = sought(events, tick + 1);
  if (after > first) return Math.min(Math.max(near, places[first]), places[after - 1]);
  if (first === 0) return places[0];
  const from = events[first - 1].at;
  const share = (tick - from) / (events[first].at - from);
  return places[first - 1] + share * (places[first] - places[first - 1]);
}

/** @param {{at: number}[]} events @param {number[]} places @param {number} tick */
function beyond(events, places, tick) {
  const last = events.length - 1;
  return last < 0 ? 0 : places[last] + (tick - events[last].at) * PACE;
}

/** The first event at a tick or later. @param {{at: number}[]} events @param {number} tick */
const sought = (events, tick) => countWhile(events, ({ at }) => at < tick);

/** Clearly above (-1), clearly below (1), or at a height. @param {number} y @param {number} mark */
export const aboveOrBelow = (y, mark) => (Math.abs(y - mark) < CLEAR ? 0 : Math.sign(y - mark));

/** The strips keep clear of the receiver's lifeline and of where the drag began.
 * @param {Box} box @param {number[]} xs of both, in the window @returns {Strips} */
export function dropStrips({ left, right }, xs) {
  const width = (/** @type {number} */ edge, /** @type {number} */ most) =>
    Math.min(Math.max(Math.min(...xs.map((x) => Math.abs(x - edge))) - AWAY, SLIMMEST), most);
  return { left: width(left, AXIS_PX.wide), right: width(right, WIDEST) };
}

/** Whether a message let go here is lost: in a strip, or off the diagram but for its lower end,
 * below which time goes on. @param {Box} box @param {Strips} strips @param {Point} point */
export const isLost = (box, strips, { x, y }) =>
  x < box.left + strips.left || x > box.right - strips.right || y < box.top;

/** How far the paper moves under a pointer near its upper or its lower end.
 * @param {{top: number, bottom: number}} sight @param {number} y */
export function scrollSpeed({ top, bottom }, y) {
  const up = Math.max(top + NEAR - y, 0);
  const down = Math.max(y - bottom + NEAR, 0);
  const near = Math.min(Math.max(up, down) / NEAR, 1);
  return Math.round(near * FASTEST) * (up > down ? -1 : 1) || 0;
}
