/**
 * Places the bars of lasting statuses on the lifelines. They have no labels: the head of a node names
 * its present status, and each bar has a tooltip.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("../../run/lasting-statuses.js").Period} Period
 * @typedef {{period: Period, x: number, y0: number, y1: number}} Bar
 */

import { xAt } from "./lifelines.js";
import { bandOver } from "./folds.js";
import { laneEnd } from "./rounds-and-faults.js";
import { FORK_PX } from "./twins.js";
import { periodsOf } from "../../run/lasting-statuses.js";
import { plural } from "../../text/format.js";

/** The tooltip of a bar. It counts the ticks once they no longer change.
 * @param {ReturnType<typeof import("../../run/lasting-statuses.js").periodAt>} known */
export function barTitle({ status: { name, reason, detail }, over, ticks }) {
  const heading = name.charAt(0).toUpperCase() + name.slice(1) + (over && ticks > 0 ? `, ${plural(ticks, "tick")}` : "");
  return [heading, reason || detail].filter(Boolean).join(": ");
}

/** @param {Marks} marks @param {number} from @param {number} to @returns {Bar[]} */
export function barsIn(marks, from, to) {
  const { events, scale: { y }, lanes } = marks;
  const endOf = (/** @type {Period} */ period) => y[period.to ?? -1] ?? laneEnd(marks);
  return periodsOf(events).filter((period) => lanes.x.has(period.node) && y[period.from] <= to && endOf(period) >= from)
    .filter((period) => !marks.scale.only || (period.from < marks.scale.only.count && endOf(period) > y[period.from]))
    .filter((period) => !bandOver(marks.scale, period.from, period.to ?? Infinity))
    .map((period) => ({ period, x: xAt(lanes, period.node, period.from) ?? 0, y0: y[period.from], y1: endOf(period) }));
}

/** The pieces of a bar that have begun after `count` events: one for each colour of its status.
 * The list of events grows in place, so its latest ones may have no height yet.
 * @param {Marks} marks @param {Bar} bar @param {number} count */
export function piecesOf({ scale, lanes }, bar, count) {
  const { y } = scale;
  const starts = bar.period.changes.filter(({ seq, status }, n, all) =>
    seq < count && y[seq] !== undefined && (n === 0 || status.colour !== all[n - 1].status.colour));
  const split = lanes.splitOf(bar.period.node);
  const before = starts.findLastIndex(({ seq }) => seq <= split);
  // The bar moves aside with the lifeline of a node that becomes a twin.
  if (starts[before]?.seq < split && split < Math.min(count, y.length, bar.period.to ?? Infinity))
    starts.splice(before + 1, 0, { ...starts[before], seq: split });
  const endAt = (/** @type {number} */ seq) => (seq === split ? y[seq] - FORK_PX : y[seq] ?? bar.y1);
  return starts.map(({ seq, status }, n) =>
    ({ ...bar, seq, status, x: xAt(lanes, bar.period.node, seq) ?? bar.x,
      y0: y[seq], y1: endAt(starts[n + 1]?.seq), last: n === starts.length - 1 }))
    .filter(({ seq, y0, y1, last }) => last || y1 > y0 || !bandOver(scale, seq));
}
