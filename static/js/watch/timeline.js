// When each event of a step happens while the step plays. Ticks without an event of the step take no time.
import { countAt, fractionAt } from "../player/playback.js";

/** @typedef {import("../diagram/layout/view.js").StepMoment} StepMoment */
/** @typedef {{times: number[], drawn: number[], length: number, ms: number}} Timeline
 *   `times` has a place for each event up to the step's playhead, and `length` is the last one */

/** Places from one tick to the next, and for all events within one tick. */
const PLACES = { betweenTicks: 100, withinTick: 30 };
const MS = { perPlace: 7, least: 2_000, most: 4_000 };

/** An event that is not drawn happens together with the next one that is.
 * @param {{at: number}[]} events @param {Iterable<number>} shown @param {number} count the step's playhead
 * @returns {Timeline} */
export function timelineOf(events, shown, count) {
  const drawn = [...shown].filter((seq) => seq < count).sort((one, other) => one - other);
  const inTick = (/** @type {number} */ tick) => drawn.filter((seq) => events[seq].at === tick).length;
  /** @type {number[]} */
  const times = Array(drawn[0] ?? count).fill(0);
  let length = 0;
  for (const [index, seq] of drawn.entries()) {
    const { at } = events[seq];
    const isNewTick = index > 0 && events[drawn[index - 1]].at < at;
    length += isNewTick ? PLACES.betweenTicks : PLACES.withinTick / inTick(at);
    while (times.length <= seq) times.push(length);
  }
  if (times.length < count) length += PLACES.withinTick;
  while (times.length < count) times.push(length);
  return { times, drawn, length, ms: Math.min(Math.max(length * MS.perPlace, MS.least), MS.most) };
}

/** Null once the step is finished. @param {Timeline} timeline @param {number} elapsedMs @returns {StepMoment | null} */
export function momentAt({ times, drawn, length, ms }, elapsedMs) {
  if (elapsedMs >= ms || length === 0) return null;
  const place = (length * Math.max(elapsedMs, 0)) / ms;
  const count = countAt(times, place);
  const next = drawn.find((seq) => seq >= count) ?? times.length - 1;
  return { times, count, next, fraction: fractionAt(times, count, place) };
}
