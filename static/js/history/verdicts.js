// The three questions of the side panel with their answers, and what the drawing marks for one of them.
import { button, el, fill, set } from "../ui/dom.js";
import { labelOf } from "./text.js";

/**
 * @typedef {import("./types.js").Verdict} Verdict
 * @typedef {import("./types.js").Checked} Checked
 * @typedef {{model: string, client: string}} Choice the question, and the client whose order is shown
 */

const OUTCOMES = { yes: "Yes", no: "No", undecided: "Undecided", "no times": "Cannot be judged" };

/** The chosen one; otherwise the weakest model that is violated, or the strongest that has a verdict.
 * @param {Verdict[]} verdicts @param {Choice} choice */
export function shownVerdict(verdicts, { model }) {
  return (
    verdicts.find((one) => one.model === model) ??
    verdicts.filter((one) => one.outcome === "no").at(-1) ??
    verdicts.find((one) => one.outcome !== "no times")
  );
}

/** @param {Verdict} verdict @param {Choice} choice */
const shownOrder = ({ orders }, { client }) => orders.find((one) => one.client === client) ?? orders[0];

/** @param {Verdict | undefined} verdict @param {Choice} choice @returns {import("./drawing.js").Marks} */
export function marksOf(verdict, choice) {
  if (!verdict) return { order: [], conflict: [], edges: [] };
  return { order: shownOrder(verdict, choice)?.order ?? [], conflict: verdict.conflict, edges: verdict.edges };
}

/** What the marks in the drawing mean. @param {Verdict | undefined} verdict @param {Choice} choice */
export function legendOf(verdict, choice) {
  if (verdict?.edges.length) return "Each arrow is a step of the reason, and means “comes before”.";
  if (verdict?.conflict.length) return "The marked operations cause the contradiction.";
  const order = verdict && shownOrder(verdict, choice);
  if (!order) return "";
  return `The numbers give the order${order.client && ` for ${order.client}`}.`;
}

/** @param {Checked} checked @param {Verdict} verdict @param {Choice} choice @param {(choice: Choice) => void} choose */
function evidence({ history }, verdict, choice, choose) {
  const { model, orders, steps, notes } = verdict;
  const shown = shownOrder(verdict, choice);
  const item = (/** @type {number} */ index) => {
    const operation = history.operations[index];
    return el("li", {}, el("span", { class: "muted" }, operation.client), " ", labelOf(operation));
  };
  const lists = orders.flatMap(({ client, order }) => {
    const attributes = {
      class: "button button-small",
      "data-key": client,
      "aria-pressed": String(client === shown.client),
    };
    const heading = client ? button(attributes, () => choose({ model, client }), `Order for ${client}`) : null;
    return [heading, el("ol", { class: "order" }, ...order.map(item))];
  });
  const reason = steps.length > 0 && el("ol", { class: "steps" }, ...steps.map((step) => el("li", {}, step)));
  return [reason, ...lists, ...notes.map((note) => el("p", { class: "muted" }, note))];
}

/** @param {HTMLElement} panel @param {(choice: Choice) => void} choose */
export function createVerdicts(panel, choose) {
  const sections = [...panel.querySelectorAll("[data-model]")].map((section) => {
    const model = section.getAttribute("data-model") ?? "";
    const [question, answer] = ["button", ".answer"].map(
      (one) => /** @type {HTMLElement} */ (section.querySelector(one)),
    );
    question.addEventListener("click", () => choose({ model, client: "" }));
    return { model, question, answer };
  });

  /** @param {Checked | null} checked @param {Choice} choice */
  return function draw(checked, choice) {
    const shown = shownVerdict(checked?.verdicts ?? [], choice);
    for (const { model, question, answer } of sections) {
      const verdict = checked?.verdicts.find((one) => one.model === model);
      set(question, { "aria-expanded": String(Boolean(verdict) && verdict === shown), disabled: !verdict });
      if (!checked || !verdict) {
        fill(answer, el("p", { class: "muted" }, answer.getAttribute("data-definition")));
        continue;
      }
      const said = `${OUTCOMES[verdict.outcome]}${verdict.condition && `, ${verdict.condition}`}.`;
      const outcome = el("strong", { "data-outcome": verdict.outcome }, said);
      const details = verdict === shown ? evidence(checked, verdict, choice, choose) : [];
      fill(answer, el("p", {}, outcome, " ", verdict.sentence), ...details);
    }
  };
}
