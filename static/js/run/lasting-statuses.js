/**
 * Reads from the events of a run for how long each node had a status that lasts (in doubt, leader).
 * It continues where the last reading of the same list ended.
 *
 * @typedef {import("../types.js").WireEvent} WireEvent
 * @typedef {import("../wire.js").Status} Status
 * @typedef {object} Period
 * @property {string} node
 * @property {number} from the event that began it
 * @property {number|null} to the event that ended it
 * @property {{seq: number, status: Status}[]} changes of its detail and reason, from the first on
 */

import { originOf } from "./trace.js";

/** @typedef {{read: number, periods: Period[], open: Map<string, Period>}} Reading */

/** @type {WeakMap<WireEvent[], Reading>} */
const readings = new WeakMap();

/** @param {WireEvent[]} events @returns {Period[]} in the order in which they begin */
export function periodsOf(events) {
  const reading = readings.get(events) ?? commonReading(events);
  readings.set(events, reading);
  for (; reading.read < events.length; reading.read += 1) {
    const { node, status } = events[reading.read];
    if (node && status !== undefined) follow(reading, node, status, reading.read);
  }
  return reading.periods;
}

/** The periods as they were before a change. @param {WireEvent[]} events @returns {Reading} */
function commonReading(events) {
  const origin = originOf(events);
  const before = origin && readings.get(origin.events);
  if (!before) return { read: 0, periods: [], open: new Map() };
  const read = Math.min(origin.keep, before.read);
  const periods = before.periods
    .filter(({ from }) => from < read)
    .map((one) =>
      one.to !== null && one.to < read ? one : { ...one, to: null, changes: one.changes.filter(({ seq }) => seq < read) });
  return { read, periods, open: new Map(periods.filter(({ to }) => to === null).map((one) => [one.node, one])) };
}

/** @param {Reading} reading @param {string} node
 * @param {Status|null} status @param {number} seq */
function follow({ periods, open }, node, status, seq) {
  const period = open.get(node);
  const before = period?.changes[0].status;
  if (period && status && status.name === before?.name && status.lasts === before.lasts) {
    period.changes.push({ seq, status });
    return;
  }
  if (period) period.to = seq;
  open.delete(node);
  if (!status?.lasts) return;
  const next = { node, from: seq, to: null, changes: [{ seq, status }] };
  periods.push(next);
  open.set(node, next);
}

/** What is known of a period after `count` events, which must include its beginning.
 * @param {Period} period @param {WireEvent[]} events @param {number} count */
export function periodAt({ from, to, changes }, events, count) {
  const over = to !== null && to < count;
  const { status } = changes.findLast(({ seq }) => seq < count) ?? changes[0];
  return { status, over, ticks: events[over ? to : Math.min(count, events.length) - 1].at - events[from].at };
}
