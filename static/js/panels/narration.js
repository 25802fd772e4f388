// The situation at the playhead, and the event there while the user steps.
import { createSituationLine, writeSentence } from "./situation.js";
import { explainedAt, situationAt } from "../run/latest-annotation.js";
import { exactKind } from "../run/hardware-faults.js";
import { isSuggestedRun } from "../run/original.js";
import { isLive, limitOf } from "../player/live.js";
import { isAtEnd } from "../player/session.js";
import { plural, withCommas } from "../text/format.js";
import { button, byId, fill, set, setText, show } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { writtenText } from "../ui/written.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */
/** @typedef {import("./situation.js").Sentence} Sentence */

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
  if (event.kind === "property-satisfied" && event.unjudged?.[event.property ?? ""]) return ["plain", "Not judged"];
  return TONES.get(exactKind(event)) ?? null;
}

const START = "Nothing has happened yet.";
const STEP_MAX_EVENTS = 10;

/** @param {Store} store @param {() => void} [startNewRun] offered at the limits of a live run */
export function createNarration(store, startNewRun) {
  const drawSituation = createSituationLine(byId("situation"));
  const isProjector = byId("narration").closest(".in-room-screen") !== null;
  followStepping(store);
  store.watch(["trace", "count", "whatif", "branches", "playing", "stepping", "stepSituation", "hidesSituation", "premise", "sees", "seenSentences"], (state) => {
    // A student's run opens at its first fault, and the projector has no list of faults.
    const tellsFault = isProjector && !state.playing && state.trace.events[state.count - 1]?.by === "you";
    const [large, small] = sentencesAt(tellsFault ? { ...state, stepping: true } : state);
    set(byId("narrated"), { "data-step": state.stepping && !state.sees });
    writeSentence(byId("narrated"), small);
    drawSituation(large);
  });
  store.watch(["trace", "count", "full", "pausedIdle"], (state) => (isLive(state.trace) ? drawLiveStop(state, startNewRun) : drawCut(state)));
}

/** The user steps from a small move of the paused playhead until the run plays or gets another fault.
 * A move that comes with new events is that of a link which opens. @param {Store} store */
function followStepping(store) {
  let before = store.get();
  store.watch(["trace", "count", "playing"], (state) => {
    const { trace, count, playing, scenario } = before;
    before = state;
    const distance = playing || trace !== state.trace ? 0 : Math.abs(state.count - count);
    if (state.playing || scenario !== state.scenario) store.set({ stepping: false });
    else if (distance > 0) store.set({ stepping: distance <= (count > 0 ? STEP_MAX_EVENTS : 1) });
  });
}

/** What happened, without the word that its tag already says. @param {WireEvent} event */
export const withoutTag = ({ untagged, text, kind }) => untagged ?? text ?? kind;

/** In the narration a violation is its reason: the property's own sentence stands in the panel.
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
  let deed = count - 1;
  while (KEPT.has(events[deed]?.kind)) deed -= 1;
  return events[deed]?.at === here.at ? events[deed] : here;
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

/** @param {string} text @returns {Sentence} */
const plain = (text) => ({ word: "", text });

/** The sentence of an event, and the word for what sort of thing it is.
 * @param {WireEvent | undefined} event @returns {Sentence} */
export function sentenceOf(event) {
  const [tone, word] = toneOf(event) ?? ["plain", ""];
  return { tone, word, text: event ? spoken(event) : "" };
}

/** The large and the small sentence. Where the situation is hidden, the event takes its place.
 * @param {State} state @returns {[Sentence, Sentence]} */
export function sentencesAt(state) {
  const { trace, count, playing, stepping, hidesSituation } = state;
  const { events } = trace;
  if (state.sees) return [plain(state.seenSentences[0]), plain(state.seenSentences[1])];
  if (state.premise) return [plain(state.premise), plain("")];
  if (count === 0) return [plain(events.length === 0 || playing ? "" : START), plain("")];
  const situation = hidesSituation ? undefined : (state.stepSituation ?? explainedAt)(trace, count);
  // A property's verdict could answer a question, and a lesson may not have introduced the property.
  let told = count;
  while ((hidesSituation || state.stepView) && events[told - 1]?.kind.startsWith("property-")) told -= 1;
  // A question may ask who will lead, and the last node to start would look like a hint.
  const isStart = events[told - 1]?.at === 0 && narratedEvent(events, told)?.kind === "node-started";
  if (hidesSituation && isStart) return [plain("The nodes start."), plain("")];
  if (!situation) return [sentenceOf(playing && isLive(trace) ? events[latestNews(state)] : narratedEvent(events, told)), plain("")];
  if (stepping) return [situation, sentenceOf(narratedEvent(events, told))];
  return [situation, furtherViolation(state) ?? plain(situation.causes ? "" : originalOutcome(state, situation.text))];
}

/** The situation stays with the first violation, but a counterexample may open at a later one.
 * @param {State} state @returns {Sentence | null} */
function furtherViolation({ trace, count, playing, scenario, description }) {
  const { kind, property = "", reason } = trace.events[count - 1] ?? {};
  if (kind !== "property-violated" || playing || isLive(trace)) return null;
  const isFurther = (situationAt(trace.events, count)?.broken ?? []).indexOf(property) > 0;
  if (!isFurther || description.presets.some(({ query }) => query === scenario)) return null;
  const title = description.properties.find(({ name }) => name === property)?.title;
  return { tone: "bad", word: `“${title}” is violated too`, text: reason ?? "" };
}

/** At the end of a changed run, how the original ended, if that differs.
 * @param {State} state @param {string} outcome of the changed run */
function originalOutcome(state, outcome) {
  const { whatif, branches } = state;
  const edited = whatif.other === null && whatif.past !== null; // then `past` is the run of the earlier code
  const past = edited || whatif.other === branches.root ? whatif.past : isSuggestedRun(state) && branches.original;
  if (!past || !isAtEnd(state)) return "";
  const original = state.stepSituation?.(past.trace, past.trace.events.length) ?? situationAt(past.trace.events, past.trace.events.length);
  if (!original || original.text === outcome) return "";
  return `${edited ? "Before the edit" : "Original"}: ${original.text}`;
}

const LIMITS = new Map([
  ["events_max", "it reached the limit of events"],
  ["in_flight_max", "too many messages were on their way at once"],
]);

/** @param {State["trace"]} trace @param {string} limit */
function whenAndWhy({ report }, limit) {
  const count = report?.unreached?.length ?? 0;
  const unreached = count > 0 ? ` It ended before ${plural(count, "planned action")} could take effect.` : "";
  return `at tick ${report?.end.at}: ${LIMITS.get(limit) ?? `the limit ${limit}`}.${unreached}`;
}

/** Why a live run has stopped by itself. @param {State} state @param {() => void} [startNewRun] */
function drawLiveStop(state, startNewRun) {
  const notice = byId("cut");
  const met = limitOf(state.trace);
  const limit = met !== "recording" || isAtEnd(state) ? met : undefined;
  show(notice, state.pausedIdle || state.full || limit !== undefined);
  const text = state.pausedIdle ? "The run is paused after five minutes without an action. Press Play to continue."
    : limit === "recording" ? "The recording ends here. You can play it again."
    : limit ? `This run has stopped after ${withCommas(state.trace.events.length)} events, ${whenAndWhy(state.trace, limit)} `
    : "This run has reached the limit of what a link can hold. ";
  if (notice.hidden || writtenText(notice).startsWith(text)) return;
  fill(notice, text, startNewRun && !state.pausedIdle && !lacks("python") && button({ class: "button button-small" }, startNewRun, "Start a new run"));
}

/** A run that met a limit says so: what is seen is its beginning.
 * @param {State} state */
function drawCut({ trace }) {
  const limit = limitOf(trace);
  show(byId("cut"), limit !== undefined);
  if (!limit) return;
  const length = withCommas(trace.events.length);
  setText(byId("cut"), `The run was stopped after ${length} events, ${whenAndWhy(trace, limit)} You see `
    + `its beginning.${lacks("python") ? "" : " For a complete run, choose fewer nodes or a smaller “Stop at tick” under Parameters."}`);
}
