// Reads what a worker sends. After it got a source, all of that may be forged. Each function throws
// the error of `stopped` for what the page must not get.
import { applyTrace } from "../run/trace.js";
import {
  ACCOUNT_LINES_MAX, ACCOUNT_LINES_PER_RUN_MAX, EVENTS_MAX, IN_FLIGHT_MAX, LIVE_EVENTS_MAX, VALUES_MAX, stopped, stoppedFor,
} from "./limits.js";
import { problemIn } from "./schema.js";
import { checkViewLimits } from "./view-limits.js";

/** @typedef {import("../types.js").Trace} Trace */

/** @param {string} problem */
const invalid = (problem) => stopped(`the page cannot show its data: ${problem}`);

/** The number of values in JSON, nested ones included. @param {any} value @returns {number} */
const valuesIn = (value) => (value && typeof value === "object" ? Object.values(value).reduce((sum, one) => sum + valuesIn(one), 1) : 1);

/** Views have limits of their own. @param {object} event */
const withoutViews = (event) => ({ ...event, views: null });

/** An object with one key; see protocols/frontends/browser/requests.py.
 * @param {string} text @param {string} name of the function that was called @param {Record<string, any>} shapes */
export function readReply(text, name, shapes) {
  let key, value;
  try {
    [[key, value]] = Object.entries(JSON.parse(text));
  } catch {
    throw invalid("it is not a JSON object");
  }
  const shape = ["output", "stopped", "refusal", "mistake"].includes(key) ? shapes[key] : shapes[`${name} ${key}`];
  if (!shape) throw invalid("the page did not ask for it");
  const problem = problemIn(value, shape, shapes);
  if (problem) throw invalid(problem.startsWith(".") ? problem.slice(1) : key + problem);
  const parts = name === "turn" && key === "result" && value?.events ? [value.header, ...value.events.map(withoutViews), ...Object.values(value.report?.nodes ?? {})] : [value];
  if (parts.some((part) => valuesIn(part) > VALUES_MAX)) throw stoppedFor("size");
  return { [key]: value };
}

/** Before it is expanded: `keep` can stand for many lines.
 * @param {import("../wire.js").AccountPart} part @param {Trace} before */
function checkAccount({ first, last, changes }, { accounts }) {
  const ticks = changes.length > 0 ? [first, ...changes.map(({ tick }) => tick), last] : [first - 1, last];
  if (ticks.some((tick, at) => tick < ticks[at - 1]) || changes.some(({ keep }) => keep < 0)) throw invalid("its account is out of order");
  const sizes = [...accounts.map(({ lines }) => lines.length), ...changes.map(({ keep, lines }) => keep + lines.length)];
  const total = sizes.reduce((sum, size) => sum + size, 0);
  if (total > ACCOUNT_LINES_PER_RUN_MAX || sizes.some((size) => size > ACCOUNT_LINES_MAX)) throw stoppedFor("size");
}

/** @param {import("../wire.js").ShortVersion} short @param {number} length of the run so far */
function checkShortVersion({ seq, events, causes, sides, bug, quorums }, length) {
  const named = [seq, ...events, ...causes.map(([, acts]) => acts), ...sides, bug ?? 0, ...quorums];
  if (named.some((event) => event < 0 || event > seq || event >= length)) throw invalid("its short version names an unknown event");
}

/** @param {import("../wire.js").CaptionStep} step @param {number} length of the run so far */
function checkCaption({ count, events, others, quorums, remarks }, length) {
  const named = [events, others, quorums, remarks.map(({ seq }) => seq)];
  const isUnknown = (/** @type {number} */ seq) => seq < 0 || seq >= count;
  if (count < 0 || count > length || named.some((list) => list.some(isUnknown))) throw invalid("a caption names an unknown event");
}

/** The trace after a frame of the right shape, if the frame continues the run.
 * @param {Trace} before @param {import("../types.js").FrameTrace} frame @param {number} revision */
export function continuedTrace(before, frame, revision) {
  const first = before.revision !== revision;
  const counts = frame.events.map((entry) => (Array.isArray(entry) ? entry[1] : 1));
  const inOrder = frame.revision === revision && first === "header" in frame && ("report" in frame ? frame.done : !frame.done || (!first && before.done))
    && (first ? frame.keep >= 0 : frame.keep === before.events.length && (!before.done || before.explaining || Boolean(before.header?.live || frame.steps)))
    && frame.events.every((entry) => !Array.isArray(entry) || Math.min(...entry) >= 0);
  if (!inOrder) throw invalid("its frames are out of order");
  if (frame.partial || frame.views || frame.short) throw invalid("the page did not ask for it");
  const most = (frame.header ?? before.header)?.live ? LIVE_EVENTS_MAX : EVENTS_MAX;
  // Before references are expanded: a few bytes can stand for many events.
  if (counts.reduce((sum, count) => sum + count, frame.keep) > most) throw stoppedFor("size");
  if (frame.account) checkAccount(frame.account, before);
  const { trace, gap } = applyTrace(before, frame);
  if (gap) throw invalid("events are missing");
  for (const { short, captions = [] } of frame.account?.changes ?? []) {
    if (short) checkShortVersion(short, trace.events.length);
    for (const step of captions) checkCaption(step, trace.events.length);
  }
  for (const step of frame.steps?.steps ?? []) checkCaption(step, trace.events.length);
  const nodes = new Set(trace.header?.nodes.map(({ id }) => id));
  for (let seq = first ? 0 : frame.keep; seq < trace.events.length; seq += 1) {
    const { at, node, from, to } = trace.events[seq];
    if (at < trace.events[seq - 1]?.at) throw invalid("its events are out of order");
    if ([node, from, to].some((id) => id && !nodes.has(id))) throw invalid("an event names an unknown node");
  }
  let inFlight = 0;
  for (const { kind } of trace.events) {
    if (kind === "message-sent" || kind === "message-duplicated") inFlight += 1;
    if (kind === "message-delivered" || kind === "message-dropped") inFlight -= 1;
    if (inFlight > IN_FLIGHT_MAX) throw stoppedFor("in flight");
  }
  checkViewLimits(trace.events, frame.events.flatMap((entry) => (Array.isArray(entry) ? [] : [entry])));
  return trace;
}
