/**
 * The time axis in causal steps, on which waiting takes no room. The step of an event is the
 * length of the longest chain of causes before it.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {{events: WireEvent[], scale: {steps: string[] | null}, live?: boolean}} Marks what it reads of a layout
 * @typedef {"ticks"|"steps"} Axis
 */

import { clocksOf } from "./clocks.js";
import { tickNow } from "./ticks.js";

/** From the events of one tick to those of the next, however long that takes. */
export const STEP = 31;

/** @type {WeakMap<WireEvent[], number[]>} */
const known = new WeakMap();

/** The step that a run has reached with an event; the list is read on as it grows.
 * @param {WireEvent[]} events @param {string[]} ids @param {number} seq */
export function stepAt(events, ids, seq) {
  const reached = known.get(events) ?? [];
  known.set(events, reached);
  if (reached.length < events.length) {
    const { lamport } = clocksOf(events, ids);
    for (let at = reached.length; at < events.length; at += 1) {
      reached.push(Math.max(reached[at - 1] ?? 0, lamport[at]));
    }
  }
  return reached[Math.min(seq, reached.length - 1)] ?? 0;
}

/** What the flag at the playhead says. @param {Marks} marks
 * @param {{count: number, fraction?: number, spot: {tick: number}|null}} view */
export function flagOf({ events, scale, live }, { count, fraction = 0, spot }) {
  if (scale.steps) return count > 0 ? stepAt(events, scale.steps, count - 1) : 0;
  return spot?.tick ?? tickNow({ events, header: { live } }, Math.min(count, events.length), fraction);
}

/** The causal step at the playhead, in words; empty while the axis shows ticks.
 * @param {{trace: import("../types.js").Trace, count: number, axis: Axis}} state */
export function clockWords({ trace: { events, header }, count, axis }) {
  if (axis === "ticks" || count === 0) return "";
  return `step ${stepAt(events, (header?.nodes ?? []).map(({ id }) => id), count - 1)}`;
}

/** How far the paper is to move so that one event stays where it is seen: the one at the playhead
 * if it is in sight, else the first one that is.
 * @param {number[]} before places of the events @param {number[]} after @param {number} count
 * @param {{from: number, to: number}} sight */
export function shiftOf(before, after, count, { from, to }) {
  const inSight = (/** @type {number} */ y) => y >= from && y <= to;
  const seq = inSight(before[count - 1] ?? -1) ? count - 1 : before.findIndex(inSight);
  return seq < 0 ? 0 : (after[seq] ?? 0) - before[seq];
}
