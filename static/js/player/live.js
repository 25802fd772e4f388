// Live runs (`live=1`): they do not end when they have settled, and the page raises their `until` as
// it plays. A shorter live run is a prefix of the longer one.
import { withChanges } from "./undo-history.js";
import { isComplete } from "../run/trace.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {import("../types.js").Trace} Trace */

/** At speed 1, a run is extended when fewer ticks are left, and by twice as many. */
export const AHEAD_TICKS = 10;

/** @param {Trace} trace */
export const isLive = (trace) => trace.header?.live === true;

/** Whether more happens after the events that have arrived. @param {Trace} trace */
export const goesOn = (trace) => trace.partial || (isLive(trace) && trace.report?.end?.reason === "horizon");

/** The limit that has stopped a run, such as `events_max`. @param {Trace} trace */
export const limitOf = (trace) => /^limit:(.+)$/.exec(trace.report?.end?.reason ?? "")?.[1];

/** @param {string} text */
const settingsOf = (text) => text.split(/[?&]/).filter((part) => part && !/^(do|live|until)=/.test(part));

/** Whether two runs differ only in their interventions, their length and whether they are live.
 * @param {string} one @param {string} other */
export const sameSettings = (one, other) => settingsOf(one).join("&") === settingsOf(other).join("&");

/** The options of `playback.setTimes` for a run. @param {Trace} trace */
export const playbackOptions = (trace) => ({
  open: !isComplete(trace) || (isLive(trace) && !limitOf(trace)),
  live: isLive(trace) ? trace.events : undefined,
});

/** @param {number} speed */
const ticksAhead = (speed) => Math.ceil(AHEAD_TICKS * Math.max(speed, 1));

/** Whether playback soon needs more than these events.
 * @param {Trace["events"]} events @param {number} count @param {number} speed */
export const isNearEnd = (events, count, speed) =>
  (events.at(-1)?.at ?? 0) - (events[count - 1]?.at ?? 0) < ticksAhead(speed);

/** The tick to which a playing run must be extended now; null if enough of it is here.
 * @param {Trace} trace @param {number} count @param {number} speed */
export function untilNeeded(trace, count, speed) {
  const { events, header } = trace;
  const last = events.at(-1)?.at ?? 0;
  if (!header || !isComplete(trace) || !goesOn(trace) || !isNearEnd(events, count, speed)) return null;
  // A long time without events is doubled, so that it takes few requests.
  return header.until + Math.max(2 * ticksAhead(speed), header.until - last);
}

/** A live run from its start: with its parameters, and without the user's changes.
 * @param {string} text without `until` @param {string} freePlay the protocol's, whose requests start the normal case */
export function restarted(text, freePlay) {
  if (sameSettings(text, freePlay)) return freePlay;
  const changes = interventionsOf(text).filter((one) => !interventionsOf(freePlay).includes(one));
  return withChanges(text, changes, null);
}
