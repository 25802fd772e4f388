/**
 * Applies a frame to the events of a run: keeps the first `keep` events and appends the new
 * ones.
 *
 * @typedef {import("../types.js").Trace} Trace
 * @typedef {import("../types.js").FrameTrace} FrameTrace
 * @typedef {import("../types.js").WireEvent} WireEvent
 */

import { nextAccounts } from "./account-changes.js";
import { addLaterViews, inheritLaterViews } from "./later-views.js";
import { asPending, unreachedLiveness } from "./unreached-liveness.js";
import { splitUntil } from "../text/live-text.js";

/** @returns {Trace} */
export function emptyTrace() {
  return {
    revision: -1, header: null, events: [], former: [], digest: "", done: false, report: null,
    accounts: [], accountedTick: -1, validTick: -1, explaining: false,
  };
}

/** Whether the run has arrived up to the end that its text names. @param {Trace} trace */
export const isComplete = ({ done, partial }) => done && !partial;

/** The digest that a link to the run promises; empty while that is unknown. @param {Trace} trace */
export const linkDigest = (trace) => (isComplete(trace) ? trace.digest : "");

/** The first count at which a list is whole; before it, a newcomer in a class lacks events. @param {WireEvent[]} events */
export const wholeFrom = (events) => events[0]?.whole_from ?? 0;

/** An entry [from, count] stands for a stretch of the list of the revision before.
 * @param {FrameTrace["events"]} entries @param {WireEvent[]} former @returns {WireEvent[]} */
function expand(entries, former) {
  return entries.flatMap((entry) =>
    Array.isArray(entry) ? former.slice(entry[0], entry[0] + entry[1])
      : entry.times ? Array(entry.times).fill(entry) : [entry]);
}

/** @type {WeakMap<WireEvent[], {events: WireEvent[], keep: number}>} */
const origins = new WeakMap();

/** The list that this one was cut from, and how many events both begin with. What was computed from
 * those holds for this list too.
 * @param {WireEvent[]} events */
export const originOf = (events) => origins.get(events);

/** How many events a list is known to share with an earlier one. @param {WireEvent[]} events @param {WireEvent[]} before */
export function commonCount(events, before) {
  const origin = origins.get(events);
  return events === before ? events.length : origin?.events === before ? origin.keep : 0;
}

/** Where to begin comparing two lists. Skipped events cannot be compared. @type {typeof commonCount} */
export const firstComparable = (events, before) => Math.max(commonCount(events, before), wholeFrom(before), wholeFrom(events));

/** Like `slice`, but the copy keeps the room of the whole list, so it is not copied again at the next `push`.
 * @template T @param {T[]} list @param {number} count at most its length */
export function beginningOf(list, count) {
  const copy = list.slice();
  copy.length = count;
  return copy;
}

/** Only a list that is cut is copied; one that grows stays the same list, so readers can go on.
 * @param {WireEvent[]} events @param {number} keep @param {WireEvent[]} added */
function extended(events, keep, added) {
  const cut = keep === events.length ? events : beginningOf(events, keep);
  for (const event of added) cut.push(event);
  if (cut === events) return events;
  origins.delete(events); // or each list would keep all earlier ones in memory
  if (keep > 0) origins.set(cut, { events, keep });
  inheritLaterViews(cut, events, keep);
  return cut;
}

/** @param {FrameTrace["events"]} entries @param {WireEvent[]} former */
const reachable = (entries, former) => entries.every(
  (entry) => !Array.isArray(entry) || (entry[0] >= wholeFrom(former) && entry[0] + entry[1] <= former.length));

/**
 * What the trace is after one frame. A gap means that frames are missing: open again.
 * @param {Trace} trace @param {FrameTrace} frame
 * @returns {{trace: Trace, gap: boolean}}
 */
export function applyTrace(trace, frame) {
  if (frame.revision < trace.revision) return { trace, gap: false };
  const fresh = frame.revision > trace.revision;
  const former = fresh ? trace.events : trace.former;
  const keepsSkipped = fresh && frame.keep > 0 && frame.keep < wholeFrom(former);
  if (frame.keep > trace.events.length || keepsSkipped || !reachable(frame.events, former)) {
    return { trace, gap: true };
  }
  const { keep, added } = withPendingLiveness(trace, frame, expand(frame.events, former));
  const events = extended(trace.events, keep, added);
  if (frame.views) addLaterViews(events, frame.views);
  return { trace: next(trace, frame, events, former), gap: false };
}

/** Only the report tells the type of a property, so an event of an earlier frame may have to be replaced.
 * @param {Trace} trace @param {FrameTrace} frame @param {WireEvent[]} added */
function withPendingLiveness({ header, events }, frame, added) {
  const unreached = unreachedLiveness({ header: frame.header ?? header, report: frame.report ?? null })
    .map(({ seq }) => seq ?? -1)
    .filter((seq) => (seq < frame.keep ? events[seq] : added[seq - frame.keep])?.kind === "property-violated");
  const keep = Math.min(frame.keep, ...unreached);
  const rest = [...events.slice(keep, frame.keep), ...added];
  for (const seq of unreached) rest[seq - keep] = asPending(rest[seq - keep]);
  return { keep, added: rest };
}

/** A live run grows without a new header. @param {Trace["header"]} old @param {FrameTrace} frame */
function nextHeader(old, { header, until }) {
  if (header) return { ...header, text: splitUntil(header.text).scenario };
  return old && until && until !== old.until ? { ...old, until } : old;
}

/** @param {Trace} trace @param {FrameTrace} frame @param {WireEvent[]} events
 * @param {WireEvent[]} former @returns {Trace} */
function next(trace, frame, events, former) {
  return {
    revision: frame.revision,
    header: nextHeader(trace.header, frame),
    events,
    former: frame.done ? [] : former,
    digest: frame.digest,
    done: frame.done,
    ...(frame.partial && { partial: true }),
    report: frame.report ?? (frame.revision > trace.revision ? null : trace.report),
    ...nextAccounts(trace, frame, events),
    explaining: Boolean(frame.explaining),
  };
}
