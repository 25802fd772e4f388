// The tick at the playhead, which stands after `count` events and a `fraction` of the way to the next.

/** With its fraction. @param {{at: number}[]} events @param {number} count @param {number} fraction */
export function tickAt(events, count, fraction) {
  const from = events[count - 1]?.at ?? 0;
  return from + fraction * ((events[count]?.at ?? from) - from);
}

/** The tick that the page calls now. Only in a live run do the ticks without events count.
 * @param {{events: {at: number}[], header: {live?: boolean} | null}} trace
 * @param {number} count @param {number} fraction */
export const tickNow = ({ events, header }, count, fraction) =>
  Math.floor(tickAt(events, count, header?.live ? fraction : 0));

/** The fraction at which the playhead is at a tick; 0 if that tick is not between the two events.
 * @param {{at: number}[]} events @param {number} count @param {number} tick with its fraction */
export function fractionAtTick(events, count, tick) {
  const [from, to] = [events[count - 1]?.at ?? 0, events[count]?.at];
  return from < tick && tick < to ? (tick - from) / (to - from) : 0;
}
