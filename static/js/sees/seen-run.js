// A run as one node sees it. Events are built from a list of allowed fields, so that a new annotation gives nothing away.
import { isSight } from "../branches/diff/indistinguishability.js";
import { readStory } from "../run/messages-and-faults.js";
import { emptyTrace } from "../run/trace.js";
import { identity, realNodes } from "../run/twins.js";
import { labelOf } from "../text/format.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("../types.js").Past} Past */
/** @typedef {import("../wire.js").ArrowLook} ArrowLook */
/** @typedef {import("../types.js").StoryMessage} Message */
/** @typedef {Past & {seqs: number[]}} SeenRun `seqs`: the place of each of its events in the whole run */
/**
 * @typedef {object} Observer
 * @property {string} id
 * @property {string} title
 * @property {import("../types.js").Description | null} description
 */

/** What a node knows of an event of its own, besides a message. */
const OWN_FIELDS = new Set(["state", "status", "timer", "due", "round", "request", "args", "coin", "outcome", "note"]);
/** @type {import("../wire.js").Status} */
const UNKNOWN = { name: "?", detail: "", lasts: "", reason: "", colour: "", hue: null, filled: false, since: 0 };
/** No event on the wire has this cause. The arrow ends with dashes, and without a word. */
const LEAVES_SIGHT = { kind: "message-dropped", by: /** @type {any} */ ("unseen"), text: "" };

/** Both copies of a twin share one lifeline. Messages that the node does not see are the quiet ones, without content.
 * @param {Past} run @param {Observer} observer @returns {SeenRun} */
export function seenRun(run, observer) {
  const { header, done } = run.trace;
  const nodes = realNodes(header);
  // These precede the run, so that every other node is unknown, also one that never starts.
  const unknown = nodes
    .filter(({ id }) => id !== identity(observer.id))
    .map(({ id }) => ({ seq: -1, event: { at: 0, kind: "node-started", node: id, status: UNKNOWN, text: "" } }));
  const all = [...unknown, ...seenEvents(run, observer)];
  const events = withStatusMarks(all.map(({ event }) => event));
  const trace = { ...emptyTrace(), header: header && { ...header, nodes, do: [] }, events, done };
  return { trace, story: readStory(trace), seqs: all.map(({ seq }) => seq) };
}

/** A sender does not see what becomes of its messages, so each of them ends on its way, after one tick.
 * @param {Past} run @param {Observer} observer @returns {Generator<{seq: number, event: WireEvent}>} */
function* seenEvents({ trace: { events }, story }, observer) {
  /** @type {WireEvent[]} */
  const ends = [];
  for (const [seq, whole] of events.entries()) {
    if (whole.at >= ends[0]?.at) yield* ends.splice(0).map((event) => ({ seq, event }));
    const message = story.byName.get(whole.message ?? "");
    const isOutgoing = message?.from === observer.id && message.to !== observer.id;
    if (isOutgoing && whole.kind !== "message-sent") continue;
    const event = seenEvent(whole, message, observer);
    if (event) yield { seq, event };
    if (isOutgoing)
      ends.push({ ...envelopeOf(message), ...LEAVES_SIGHT, at: whole.at + 1, node: identity(message.to) });
  }
  yield* ends.map((event) => ({ seq: events.length, event }));
}

/** @param {WireEvent} event @param {Message | undefined} message @param {Observer} observer @returns {WireEvent | null} */
function seenEvent(event, message, observer) {
  const { at, kind, node } = event;
  const isOwn = node === observer.id && isSight(event);
  // A round begins for all nodes at once, before any of them sends.
  if (kind === "round-started" && !isOwn)
    return { at, kind, node: node && identity(node), round: event.round, text: "" };
  if (kind === "message-withheld" || !(isOwn || message)) return null;
  const own = isOwn && Object.fromEntries(Object.entries(event).filter(([field]) => OWN_FIELDS.has(field)));
  const seen = { at, kind, node: node && identity(node), text: "", ...own, ...(message && envelopeOf(message)) };
  if (isOwn && event.status && hasBranches(observer.description))
    Object.assign(seen, { status: { ...event.status, colour: "", hue: null } });
  if (!message || kind === "message-delivered") return seen;
  return kind === "message-dropped" ? { ...seen, ...LEAVES_SIGHT } : { ...seen, arrow: lookOf(message, observer) };
}

/** @param {Message} message */
const envelopeOf = ({ name, from, to }) => ({ message: name, from: identity(from), to: identity(to) });

/** The name of a colour may know too much, such as “attacker”.
 * @param {Message} message @param {Observer} observer @returns {ArrowLook} */
function lookOf(message, { id, title, description }) {
  const isSeen = message.from === id || (message.to === id && message.fate === "delivered");
  if (!isSeen) return { label: `hidden from ${title}`, colour: "", hue: null, weight: "quiet" };
  const { hue = null, weight = "request" } = message.look ?? {};
  const label = labelOf({ ...message, lie: false, copy: false }, description);
  return {
    label,
    colour: "",
    hue: hasBranches(description) ? null : hue,
    weight: weight === "quiet" ? "reply" : weight,
  };
}

/** The hues of a chain follow its branches, so they tell of forks that the node has not seen.
 * @param {Observer["description"]} description */
const hasBranches = (description) => description?.views.some(({ wide }) => wide);

/** The run's own marks may tell what no single node knows, such as “x is chosen”. A status follows from one node's state.
 * @param {WireEvent[]} events @returns {WireEvent[]} */
function withStatusMarks(events) {
  let label = "";
  return events.map((event, seq) => {
    const { status, kind } = event;
    if (!status || status.name === label) return event;
    label = status.name;
    if (kind.startsWith("node-")) return event;
    return { ...event, marks: [{ seq, label, hue: status.hue, text: "", plural: "", state: "final", broken: false }] };
  });
}
