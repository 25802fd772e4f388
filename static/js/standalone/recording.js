// Makes the frames of /ws/ from a recorded run. protocols/frontends/stage/recording.py describes the data.
import { joinUntil, splitUntil } from "../text/live-text.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {{until: number, count: number, digest: string, report: NonNullable<FrameTrace["report"]>}} End */
/**
 * @typedef {object} Recording
 * @property {NonNullable<FrameTrace["header"]>} header
 * @property {import("../types.js").WireEvent[]} events
 * @property {import("../wire.js").AccountChange[]} account
 * @property {End[]} ends
 * @property {{notes: object[], steps: import("../wire.js").CaptionStep[]}} [noted] the answer to one
 *   command `steps`
 */
/** @typedef {{recording: Recording, end: End}} Shown a recording, as far as the page has it */

/** The name under which a run's recording is found, whatever its length. @param {string} scenario */
export const recordingKey = (scenario) => splitUntil(scenario).scenario;

/** The text of a run that is shown. @param {Shown} shown */
export const textOf = ({ recording, end }) => joinUntil({ scenario: recording.header.text, until: end.until });

/** Where a link's run ends. A link promises the digest at its own `until`, so no other end will do.
 * @param {Recording} recording @param {string} scenario @returns {End | undefined} */
export const endOfLink = ({ ends }, scenario) => ends.find(({ until }) => until === splitUntil(scenario).until);

/** The first end at or after a tick, or else the last. @param {Recording} recording @param {number} tick */
export const endReaching = ({ ends }, tick) => ends.find(({ until }) => until >= tick) ?? ends.at(-1);

/** Nobody can simulate what follows the last end, so the page must not ask for it.
 * @param {Recording} recording @returns {Recording} */
export function asFinished(recording) {
  const last = /** @type {End} */ (recording.ends.at(-1));
  if (!recording.header.live || last.report.end?.reason !== "horizon") return recording;
  const report = { ...last.report, end: { ...last.report.end, reason: "limit:recording" } };
  return { ...recording, ends: [...recording.ends.slice(0, -1), { ...last, report }] };
}

/** How many events two runs begin with. As on the server, the page keeps these and its place among them.
 * @param {Shown} before @param {Shown} next */
function commonStart(before, next) {
  const most = Math.min(before.end.count, next.end.count);
  const isSame = (/** @type {number} */ seq) =>
    JSON.stringify(before.recording.events[seq]) === JSON.stringify(next.recording.events[seq]);
  let count = 0;
  while (count < most && isSame(count)) count += 1;
  return count;
}

/** The frame that brings a page with `keep` events to the end. @param {Shown} shown @param {number} keep */
export function frameFrom({ recording, end: { until, count, digest, report } }, keep) {
  const last = recording.events[count - 1]?.at ?? 0;
  const account = { first: 0, last, changes: recording.account.filter(({ tick }) => tick <= last) };
  return {
    keep,
    events: recording.events.slice(keep, count),
    account,
    digest,
    done: true,
    report,
    ...(until && { until }),
  };
}

/** The first and only frame of a revision.
 * @param {Shown} next @param {Shown | undefined} before @param {string} digest of the events that the page has */
export function openingFrame(next, before, digest) {
  const { recording, end } = next;
  const held = [next, before].find((one) => one?.end.digest === digest);
  const keep = held === next ? end.count : held ? commonStart(held, next) : 0;
  const header = { ...recording.header, text: textOf(next), until: end.until || recording.header.until };
  return { ...frameFrom(next, keep), header };
}
