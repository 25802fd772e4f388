// The side panel below the state view while nothing is selected: the event that the user has stepped to, and
// folded below the account the properties and the fault budget.
import { afterPaint } from "../../ui/draw-order.js";
import { chainOf, reasonOf } from "./reasons.js";
import { verdictAt } from "./selected-texts.js";
import { narratedEvent, sentenceOf } from "../narration.js";
import { plainText } from "../situation.js";
import { isAtEnd } from "../../player/session.js";
import { conflictingEvents } from "../../run/conflicting-events.js";
import { faultsWord } from "../../text/fault-counts.js";
import { nodeTitle } from "../../text/format.js";
import { button, byId, el, fill, icon, set } from "../../ui/dom.js";

/** @typedef {import("../../store.js").Store} Store */
/** @typedef {import("../../store.js").State} State */
/** @typedef {import("../../types.js").Selection} Selection */
/** @typedef {import("../../wire.js").PropertyDescription} Property */
/** @typedef {import("../../text/verdict.js").Verdict} Verdict */
/** @typedef {{property: Property, verdict: Verdict}} Judged */
/**
 * @typedef {object} Hands
 * @property {(selection: Selection) => void} select
 * @property {(seq: number) => void} visit goes to an event and selects it
 */

/** @param {Store} store @param {Hands} hands */
export function createOverview(store, hands) {
  let drawnVerdicts = "";
  let causesOpen = false;

  /** Most steps change no verdict, and then nothing is drawn. @param {State} state */
  function drawProperties(state) {
    const judged = judgedProperties(state);
    const clocks = breaksClockAssumption(state);
    const verdicts = JSON.stringify([clocks, judged.map(({ property, verdict }) => [property.title, property.sentence, verdict])]);
    if (verdicts === drawnVerdicts) return;
    drawnVerdicts = verdicts;
    drawVerdicts(judged, hands);
    if (clocks) byId("properties").prepend(el("p", { class: "reason small" }, CLOCKS_DIFFER));
  }

  /** @param {State} state */
  function drawStep(state) {
    const { trace: { events }, story, count, stepping, selection } = state;
    const stepped = stepping && selection === null && narratedEvent(events, count);
    causesOpen = byId("why").querySelector("details")?.open ?? causesOpen;
    if (!stepped) return fill(byId("why"));
    const seq = events.lastIndexOf(stepped, count - 1);
    const event = explainingEvent(events, seq, conflictingEvents(story, seq));
    const chain = chainOf(state, seq, {
      visit: hands.visit, redraw: () => drawStep(store.get()),
      showPast: () => store.set({ causality: true }),
    });
    const [reason, rule] = event ? reasonOf(event, story) : [];
    const actor = event?.node ? ` (${nodeTitle(state.trace, event.node)})` : "";
    return fill(byId("why"), el("p", { class: "stepped" }, plainText(sentenceOf(stepped))),
      event && el("h3", {}, `Why, at tick ${event.at}${actor}`), reason, (rule || chain) && el("details",
      { id: "why-fold", class: "earlier", open: causesOpen }, el("summary", { "data-key": "causes" }, "What led to this"), rule, chain));
  }

  store.watch(["trace", "count"], afterPaint(drawProperties));
  store.watch(["trace", "count", "selection", "stepping"], drawStep);
  store.watch(["trace"], afterPaint((state) => {
    fill(byId("given-state"), state.trace.header?.unreachable);
    fill(byId("budget"), ...budget(state.trace));
  }));
  openOneAtATime([...byId("overview-foot").querySelectorAll(":scope > details")]);
}

/** The event whose reason explains an event: itself, or else the latest one in conflict. A reason from
 * before the last crash is left out, because it describes a system that still had the crashed node.
 * @param {State["trace"]["events"]} events @param {number} seq @param {number[]} conflicting */
export function explainingEvent(events, seq, conflicting) {
  if (events[seq]?.why) return events[seq];
  if (conflicting.length === 0) return undefined;
  const crash = events.findLastIndex(({ kind }, one) => one < seq && kind === "node-crashed");
  const since = conflicting.filter((one) => one > crash).sort((a, b) => events[b].at - events[a].at);
  return since.map((one) => events[one]).find((one) => one?.why);
}

/** @param {Element[]} folds */
function openOneAtATime(folds) {
  for (const fold of folds) {
    fold.querySelector("summary")?.addEventListener("click", () => {
      for (const other of folds) if (other !== fold) other.removeAttribute("open");
    });
  }
}

/** @param {State} state @returns {Judged[]} */
function judgedProperties(state) {
  return state.description.properties.map((property) => ({ property, verdict: verdictAt(property, state, isAtEnd(state)) }));
}

const CLOCKS_DIFFER = "An assumption is broken: the protocol guarantees its properties only if all clocks run at the same speed.";

/** Whether a clock has run fast or slow by now, which the protocol does not tolerate. @param {State} state */
const breaksClockAssumption = ({ trace, now }) => trace.report?.budget.tolerated.clock === 0
  && Object.values(now.nodes).some(({ clockSpeed }) => clockSpeed !== undefined);

/** @param {Judged[]} judged @param {Hands} hands */
function drawVerdicts(judged, { select }) {
  const situations = judged.filter(({ property }) => property.type === "witness");
  const broken = judged.filter(({ verdict }) => verdict.sort === "broken");
  const required = [...new Set([...broken, ...judged])].filter((one) => !situations.includes(one));
  set(byId("properties-fold"), { "data-broken": broken.length > 0 });
  const list = (/** @type {string} */ title, /** @type {Judged[]} */ some) => some.length > 0 && el("section", {},
    el("h3", {}, title), el("ul", {}, ...some.map(({ property, verdict }) => el("li", {},
      button({ class: `property ${verdict.sort}`, "data-key": `property ${property.name}` },
        () => select({ type: "property", name: property.name }),
        icon(verdict.sort), el("span", { class: "property-name" }, property.title),
        el("span", { class: "verdict" }, verdict.word), 
        el("small", {}, `${property.sentence}.`), verdict.reason && el("small", {}, el("em", {}, verdict.reason)))))));
  fill(byId("properties"), list("Properties", required), list("Possible situations", situations));
}

/** How many faults the run has, and how many the protocol tolerates. @param {State["trace"]} trace */
function budget({ report, header }) {
  if (!report) return [];
  const { tolerated, used, inside, broken } = report.budget;
  const kinds = [...new Set([...Object.keys(tolerated), ...Object.keys(used)])];
  const promise = header?.mutation ? "With a deliberate bug, nothing is guaranteed"
    : inside ? "The protocol tolerates these faults" : "The protocol does not tolerate these faults";
  // A counted fault is limited by the nodes that it hits, not by how often it happens.
  const tooManyNodes = used.nodes > Number(tolerated.nodes);
  return [
    el("h3", {}, "Faults used / tolerated"),
    el("p", { class: "muted" }, "The protocol guarantees its properties only within this fault budget."),
    el("dl", { class: "meters" },
      ...kinds.map((kind) => budgetRow(kind, used[kind] ?? 0, tolerated[kind] ?? 0, tooManyNodes))),
    el("p", { class: `budget-word ${inside ? "inside" : "beyond"}` }, `${promise}.`),
    ...broken.map((/** @type {string} */ text) => el("p", { class: "reason small" }, text))];
}

/** @param {string} kind @param {number} used @param {number | string} tolerated a number, or “any”
 * @param {boolean} tooManyNodes */
function budgetRow(kind, used, tolerated, tooManyNodes) {
  if (used === 0 && (tolerated === 0 || tolerated === "any")) return null;
  const over = typeof tolerated === "number" && used > tolerated && (tolerated === 0 || tooManyNodes);
  const count = tolerated === "any" ? `${used} / any number` : `${used} / ${tolerated}`;
  return el("div", { class: over ? "over-budget" : "" },
    el("dt", {}, kind === "nodes" ? "faulty nodes" : faultsWord(kind)), el("dd", {}, count));
}
