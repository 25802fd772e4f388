// The narration: one large sentence about the event at the playhead, with a word for its kind.
import { createAnnouncements } from "./announcements.js";
import { exactKind } from "../run/hardware-faults.js";
import { isLive, limitOf } from "../player/live.js";
import { isAtEnd } from "../player/session.js";
import { button, byId, el, fill, setText, show } from "../ui/dom.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */

/** @type {Map<string, [tone: string, word: string]>} */
const TONES = new Map([
  ["property-violated", ["bad", "Broken"]],
  ["property-satisfied", ["good", "Satisfied"]],
  ["property-pending", ["warn", "Not satisfied yet"]],
  ["message-dropped", ["warn", "Dropped"]],
  ["message-duplicated", ["warn", "Duplicated"]],
  ["message-withheld", ["traitor", "Not sent"]],
  ["node-turned", ["traitor", "Traitor"]],
  ["node-crashed", ["bad", "Crash"]],
  ["node-recovered", ["good", "Restart"]],
  ["power-lost", ["bad", "Power loss"]],
  ["disk-lost", ["bad", "Disk lost"]],
  ["disk-empty", ["warn", "Empty disk"]],
  ["clock-changed", ["warn", "Clock"]],
  ["node-paused", ["warn", "Pause"]],
  ["network-cut", ["warn", "Partition"]],
  ["network-held", ["warn", "Partition"]],
  ["network-healed", ["good", "Healed"]],
  ["run-ended", ["end", "End"]],
]);

/** The word and colour of what an event is. @param {WireEvent | undefined} event @returns {[tone: string, word: string] | null} */
export function toneOf(event) {
  if (!event) return null;
  if (event.kind === "message-sent" && event.honest) return ["traitor", "Lie"];
  return TONES.get(exactKind(event)) ?? null;
}

const START = "Nothing has happened yet.";

/** @param {Store} store @param {() => void} [startAgain] offered at the limits of a live run */
export function createNarration(store, startAgain) {
  store.watch(["trace", "count", "whatif", "playing"], draw);
  createAnnouncements(store, byId("narration"), (state) =>
    (resultAt(state) ?? narratedEvent(state.trace.events, state.count))?.text);
  store.watch(["playing"], ({ playing }) => {
    byId("narration").setAttribute("aria-live", playing ? "off" : "polite");
  });
  store.watch(["trace", "count", "full"], (state) => (isLive(state.trace) ? drawLiveLimit(state, startAgain) : drawCut(state)));
}

/** What happened, without the word that its tag already says. @param {WireEvent} event */
export const withoutTag = ({ text, kind }) =>
  (text ?? kind).replace(/^(Violated|Satisfied|Not satisfied yet): /, "");

/** For the big line a violation is its reason: the property's own sentence stands in the panel.
 * @param {WireEvent} event */
function spoken(event) {
  return (event.kind === "property-violated" && event.reason) || withoutTag(event);
}

const KEPT = new Set(["timer-set", "timer-cancelled"]);

/** What is told at a moment: a timer that is set or cancelled belongs to the deed before it.
 * @param {WireEvent[]} events @param {number} count @returns {WireEvent | undefined} */
export function narratedEvent(events, count) {
  const here = events[count - 1];
  if (!here || !KEPT.has(here.kind)) return here;
  const deed = events.slice(0, count).findLast(({ kind }) => !KEPT.has(kind));
  return deed?.at === here.at ? deed : here;
}

/** A property's verdict follows the event that caused it, and that event names the nodes. */
const ROUTINE = new Set([...KEPT, "property-pending", "property-satisfied"]);

/** The index of the last event that is not routine, such as a heartbeat and its timer, a late
 * reply that changes nothing, or a message that a timer sends to a node that is down. @param {State} state */
export function latestNews({ trace: { events }, story, count, now }) {
  for (let seq = count - 1; seq >= 0; seq -= 1) {
    const { kind, message = "", by, state = {} } = events[seq];
    const sending = events[kind === "timer-fired" ? seq + 1 : story.byName.get(message)?.sent ?? seq];
    const weight = sending?.arrow?.weight;
    const futile = sending?.cause?.startsWith("fired ") && now.nodes[sending.to ?? ""]?.up === false;
    const ignored = (futile || (kind === "message-delivered" && weight === "reply")) && Object.keys(state).length === 0;
    if (by === "you" || !(ROUTINE.has(kind) || weight === "quiet" || ignored)) return seq;
  }
  return -1;
}

/** What the run has led to, once the playhead stands at its end. @param {State} state */
function resultAt(state) {
  const result = state.trace.report?.result;
  return isAtEnd(state) && result?.text ? result : null;
}

/** @param {State} state */
function draw(state) {
  const { trace, count, whatif } = state;
  const root = byId("narration");
  const result = resultAt(state);
  if (!result && state.playing && isLive(trace)) return narrate(root, trace.events[latestNews(state)], "\u00a0");
  if (!result) {
    const start = root.closest(".in-room-viewer") ? START : `${START} Press Play, or step forward.`;
    return narrate(root, narratedEvent(trace.events, count), trace.events.length ? start : "\u00a0");
  }
  const original = whatif.past?.trace.report?.result?.text;
  const edited = whatif.other === null; // then `past` is the run of the earlier code
  const differs = (edited || whatif.other === state.branches.root) && original && original !== result.text;
  const before = differs ? `${edited ? "Before the edit" : "Original"}: ${original}` : "";
  if (root.textContent === `${result.broken ? "Broken:" : ""}${result.text}${before}`) return undefined;
  root.toggleAttribute("data-long", result.text.length + before.length > LONG);
  fill(root, result.broken && el("strong", { class: "tone tone-bad" }, "Broken:"), result.text,
    differs && el("span", { class: "before" }, before));
  return undefined;
}

/** Characters in one line of the large type, in a window of 1366 pixels or of a phone's two lines. */
const LONG = 64;

/** Writes the sentence of an event, and the word for what sort of thing it is.
 * @param {Element} root @param {WireEvent | undefined} event @param {string} nothing
 */
export function narrate(root, event, nothing) {
  const text = event ? spoken(event) : nothing;
  const tone = toneOf(event);
  const word = tone ? `${tone[1]}:` : "";
  const tag = tone && el("strong", { class: `tone tone-${tone[0]}` }, word);
  const said = `${word}${text}`;
  if (root.textContent === said) return;
  root.toggleAttribute("data-long", said.length > LONG);
  fill(root, tag, text);
}

const LIMITS = new Map([
  ["events_max", "a run may not have more"],
  ["in_flight_max", "too many messages were on their way at once"],
]);

/** @param {State} state @param {() => void} [startAgain] */
function drawLiveLimit(state, startAgain) {
  const notice = byId("cut");
  const limit = isAtEnd(state) ? limitOf(state.trace) : undefined;
  show(notice, state.full || limit !== undefined);
  const text = limit ? `This run has stopped after ${state.trace.events.length.toLocaleString("en")} events: ${LIMITS.get(limit) ?? limit}. `
    : "This run has reached the limit of what a link can hold. ";
  if (notice.hidden || notice.textContent?.startsWith(text)) return;
  fill(notice, text, startAgain && button({ class: "button button-small" }, startAgain, "Start again"));
}

/** A run that met a limit says so: what is seen is its beginning.
 * @param {State} state */
function drawCut({ trace }) {
  const limit = limitOf(trace);
  show(byId("cut"), limit !== undefined);
  if (!limit) return;
  const length = trace.events.length.toLocaleString("en");
  setText(byId("cut"), `The run was stopped after ${length} events: ${LIMITS.get(limit) ?? `the limit ${limit}`}. You see `
    + "its beginning. For a complete run, choose fewer nodes or a smaller “Stop at tick” under Parameters.");
}
