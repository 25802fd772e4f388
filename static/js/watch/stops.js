// Where Watch stops: at each of its moments, and at its end.
import { lastCount } from "../run/account.js";
import { countWhile } from "../run/binary-search.js";
import { tickOfKey } from "../text/link-notes.js";

/** @typedef {import("../run/account.js").Line} Line */
/** @typedef {import("../types.js").WireEvent} Event */

/** What the user did has no effect yet at its own event, so Watch shows so many more ticks. */
const EFFECT_TICKS = 1;
const ROUND_TRIP_TICKS = 2;
const BY_USER = ["fault", "request"];

/** Watch ends at the playhead, unless the reader would miss a moment: then it ends with the run.
 * @param {{count: number, spoilers: boolean, notes: ReadonlyMap<string, unknown>, trace: {events: Event[]}}} state
 * @param {readonly Line[]} moments of the whole run */
export function endOf({ count, spoilers, notes, trace: { events } }, moments) {
  const isMissed = (/** @type {Line} */ moment) =>
    moment.seq >= count && (spoilers || BY_USER.includes(moment.sort) || notes.has(moment.key));
  // A note at or after the last tick of free play is no moment.
  const isLater = (/** @type {string} */ key) =>
    tickOfKey(key) >= (events[count]?.at ?? Infinity) && !moments.some((moment) => moment.key === key);
  if (!moments.some(isMissed) && ![...notes.keys()].some(isLater)) return count;
  return lastCount(events);
}

/** The position of the playhead for each moment. None shows the next moment.
 * @param {readonly Line[]} moments @param {Event[]} events @param {number} end */
export function stopsOf(moments, events, end) {
  return moments.map(({ seq, tick, sort }, index) => {
    const limit = moments[index + 1]?.seq ?? end;
    const lastTick = BY_USER.includes(sort) ? tick + EFFECT_TICKS : tick;
    let stop = seq + 1;
    while (stop < limit && events[stop].at <= lastTick) stop += 1;
    return stop;
  });
}

/** Where the decisive ticks end: just after the newest moment before the playhead, or the first violation.
 * @param {readonly Line[]} moments @param {Event[]} events @param {number} count */
export function decisiveCount(moments, events, count) {
  const past = moments.filter(({ seq, sort }) => seq < count && sort !== "note");
  const moment = past.find(({ sort }) => sort === "violation") ?? past.at(-1);
  if (!moment) return count;
  const isResult = moment.sort === "violation" || moment.sort === "outcome";
  const lastTick = moment.tick + (isResult ? 0 : ROUND_TRIP_TICKS);
  return Math.min(
    countWhile(events, ({ at }) => at <= lastTick),
    count,
  );
}

/** The index of the moment that is current at a playhead. @param {readonly Line[]} moments @param {number} count */
export const currentIndex = (moments, count) =>
  Math.max(
    moments.findLastIndex((moment) => moment.seq < count),
    0,
  );
