// Why an event happened: its reason with the source, and the chain of causes before it.
import { coneOf, coneSizes } from "../../run/causal-cone.js";
import { causalChain, foldChain } from "../../run/causal-chain.js";
import { clocksOf } from "../../run/clocks.js";
import { conflictingEvents } from "../../run/conflicting-events.js";
import { button, el } from "../../ui/dom.js";
import { withoutTag } from "../narration.js";

/** @typedef {import("../../store.js").State} State */
/** @typedef {import("../../run/causal-chain.js").Step} Step */
/** @typedef {import("../../types.js").WireEvent} WireEvent */
/** @typedef {import("../../types.js").Selection} Selection */

const PLANNED = "This is one of the scenario’s faults and requests.";
const MISLED = "The node has received a lie, and concludes that";
const CHOSEN = /^(network-|node-(crashed|recovered|paused|turned)|message-duplicated)/;

/** The reason and its source. @param {WireEvent} event @param {State["story"]} story @returns {(HTMLElement | false)[]} */
export function reasonOf(event, story) {
  const { rule, why = event.property && event.reason } = event;
  const isMisled = event.kind === "message-delivered" && story.byName.get(event.message ?? "")?.lie;
  return [
    why ? el("p", { class: "because" }, sentence(isMisled ? `${MISLED} ${why}` : why)) : el("p", { class: "muted small" }, plainReason(event)),
    Boolean(rule) && ruleText(rule ?? ""),
  ];
}

/** `Ongaro 2014, §5.2: a server votes once` is a source and what it says. @param {string} rule */
function ruleText(rule) {
  const [, source = rule, says = ""] = /^(.*?): (.*)$/.exec(rule) ?? [];
  return el("blockquote", { class: "rule" }, says && el("p", {}, sentence(says)),
    el("cite", {}, source));
}

/** A clause as a sentence. @param {string} text */
const sentence = (text) => {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.?!”]$/.test(whole) ? whole : `${whole}.`;
};

/** What to say where no node decided anything. @param {WireEvent} event */
function plainReason({ kind, by }) {
  if (by === "you") return PLANNED;
  if (by === "loss") return "The network drops messages at random, and this seed drops this one.";
  if (by === "partition") return "A partition lies between sender and receiver.";
  if (by === "crash") return "The receiver was down when the message arrived.";
  if (by === "late") return "The message arrived after its round, so the receiver ignores it.";
  if (kind.startsWith("property")) return "Parley checks all nodes at the end of each tick.";
  return CHOSEN.test(kind) ? PLANNED : "This follows from the event before it.";
}

/** The one earlier event that explains an event best: the one that wrote the field which its reason
 * refers to, otherwise the one that its node reacted to.
 * @param {State["story"]} story @param {number} seq @returns {number | undefined} */
export function mainCause({ events, causes, byName }, seq) {
  const { recalls, cause } = events[seq] ?? {};
  if (recalls) return causes.get(recalls);
  const trigger = causes.get(cause ?? "");
  if (trigger === undefined || /^(node|round)-started/.test(events[trigger].kind)) return undefined;
  // The sentence of a delivery tells the reaction again; that of the sending tells the message.
  return byName.get(events[trigger].message ?? "")?.sent ?? trigger;
}

/** Chains whose middle a person has unfolded, by their first event. @type {Set<number>} */
const unfolded = new Set();

/** What led to an event, newest first; null where nothing did.
 * @param {State} state @param {number} seq
 * @param {{visit: (seq: number) => void, redraw: () => void,
 *   showPast: () => void}} hands */
export function chainOf({ trace, story }, seq, { visit, redraw, showPast }) {
  const chain = causalChain(story, seq).slice(1);
  if (chain.length === 0) return null;
  const clash = chain[0].edge === "clash";
  const line = (/** @type {Step} */ step) => el("li", {}, button(
    { class: "step", "data-key": `step ${step.seq}`, "data-edge": step.edge },
    () => visit(step.seq),
    el("span", { class: "at" }, trace.events[step.seq].at), " ",
    el("span", {}, withoutTag(trace.events[step.seq]))));
  const [near, folded, far] = unfolded.has(seq) ? [chain, [], []] : foldChain(chain);
  const unfold = () => {
    unfolded.add(seq);
    redraw();
  };
  return el("section", { class: "chain" },
    el("h3", {}, clash ? "The events behind this violation" : "What led to this, by tick"),
    el("ol", { class: "steps", "aria-label": "Steps" }, ...near.map(line),
      folded.length > 0 && el("li", {}, button({ class: "step fold", "data-key": "unfold" },
        unfold, `… ${folded.length} more steps …`)),
      ...far.map(line)),
    clash && pastOf({ trace, story }, seq, showPast));
}

/** How much of the run a violation depends on. @param {Pick<State, "trace" | "story">} state
 * @param {number} seq @param {() => void} showPast */
function pastOf({ trace, story }, seq, showPast) {
  const heads = conflictingEvents(story, seq);
  const clocks = clocksOf(trace.events, (trace.header?.nodes ?? []).map(({ id }) => id));
  const { past } = coneSizes(coneOf(clocks, { heads, tails: [] }));
  return el("p", { class: "past small" }, `${past} of the ${seq} events before led to this. `,
    button({ class: "button button-small", "data-key": "led" }, showPast, "Show them in the diagram"));
}

/** What stands for an event in the diagram. @param {WireEvent} event @param {number} seq
 * @returns {Selection} */
export const selectionOf = (event, seq) =>
  (event.message ? { type: "message", name: event.message } : { type: "event", seq });
