// The form of the search for a counterexample: the property to violate, how many faults of each kind
// the search may use, and for how long it searches; and how far a search has come, in words.
import { faultsWord, plural, SEARCHED } from "../text/format.js";
import { button, byId, el, fill, inputById, show } from "../ui/dom.js";

/** @typedef {import("../types.js").PropertyLine} PropertyLine */

/** @typedef {ReturnType<typeof createAttackForm>} Parts */

const SECONDS = [5, 10, 30, 60];
const MOST = 9;

/** @param {PropertyLine[]} properties @param {{kind: string, label: string, value: number}[]} offers
 * @param {boolean} mutated broken on purpose: it is known what shows that */
export function createAttackForm(properties, offers, mutated) {
  const goals = properties.filter(({ type }) => type !== "witness").map((one) => ({
    value: one.name, words: one.title,
  }));
  const times = SECONDS.map((one) => ({ value: `${one}`, words: `${one} seconds` }));
  const bounds = offers.map(({ kind, label, value }) => el("label", {}, label,
    el("input", { type: "number", class: "field", name: kind, min: 0, max: MOST, value })));
  const faults = el("fieldset", { class: "attack-faults", hidden: mutated },
    el("legend", { class: "visually-hidden" }, "At most"), ...bounds);
  const find = el("button", { type: "submit", class: "button button-small button-main" }, "Start the search");
  const stop = button({ class: "button button-small", hidden: true }, () => undefined, "Stop");
  const progress = el("progress", { hidden: true, "aria-label": "Searching" });
  const status = el("p", { class: "small", role: "status" });
  const shrink = button({ class: "button button-small" }, () => undefined, "Remove unneeded changes");
  const own = el("section", { class: "attack-own", hidden: true },
    el("h3", { class: "over" }, "The current run"),
    el("p", { class: "small muted" }, "This run breaks a property, and perhaps not all of its changes are needed for that."), shrink);
  const form = el("form", { class: "measure-form attack-form" },
    select("attack-goal", "Property to break", [{ value: "", words: mutated ? "what this bug breaks" : "any safety property" }, ...goals]),
    select("attack-bounds", "Faults", [
      { value: "own", words: "at most these:" },
      { value: "", words: mutated ? "as this bug needs" : "all it tolerates" },
    ], mutated ? "" : "own"), faults,
    select("attack-seconds", "Time limit", times, "10"),
    el("div", { class: "measure-hands" }, find, stop), progress, status);
  const results = el("div", { class: "attack-results" });
  fill(byId("attack-body"), form, results, own);
  byId("attack-bounds").addEventListener("change", () => show(faults, inputById("attack-bounds").value === "own"));
  return { form, find, stop, progress, status, shrink, own, results, kinds: offers.map(({ kind }) => kind) };
}

/** @param {string} id @param {string} label @param {{value: string, words: string}[]} options
 * @param {string} [chosen] */
const select = (id, label, options, chosen) => el("label", {}, label,
  el("select", { id, class: "field" }, ...options.map(({ value, words }) =>
    el("option", { value, selected: value === chosen }, words))));

/** The question as the form has it. @param {Parts} parts */
export function readForm({ form, kinds }) {
  const count = (/** @type {string} */ kind) => Number(
    /** @type {HTMLInputElement} */ (form.querySelector(`[name="${kind}"]`)).value) || 0;
  return {
    property: inputById("attack-goal").value,
    ...(inputById("attack-bounds").value && { faults: Object.fromEntries(kinds.map((kind) => [kind, count(kind)])) }),
    seconds: Number(inputById("attack-seconds").value),
  };
}

/** What is left of a run. @param {Shrunk} shrunk */
export const shrunkText = ({ before, after }) => (after < before
  ? `${plural(after, "change")} of ${before} suffice. Undo brings the others back.`
  : "All of the changes are needed.");

/** @typedef {import("../connection/lab-socket.js").Progress} Progress */
/** @typedef {import("../connection/lab-socket.js").Shrunk} Shrunk */

/** The kinds that this protocol knows, each with a first suggestion: what takes one more liar or
 * one more mishap than is promised, for that is where it gets interesting.
 * @param {string[]} menu @param {{[kind: string]: number | string}} tolerated
 * @returns {{kind: string, label: string, value: number}[]} */
export function faultChoices(menu, tolerated) {
  const lying = menu.includes("traitor");
  const first = lying ? ["traitor"] : ["drop", "crash", "timer"];
  return SEARCHED.filter((kind) => menu.includes(kind)).map((kind) => ({
    kind, label: faultsWord(kind),
    value: !first.includes(kind) ? 0 : lying ? Number(tolerated.traitor ?? 0) + 1 : 1,
  }));
}

/** @param {number} number */
const counted = (number) => number.toLocaleString("en");

/** How far a search is. @param {Progress} progress */
export function progressText({ method, walks, states, rate, clean, best }) {
  const way = method === "exhaustive" ? `${counted(states)} states` : `${counted(walks)} random walks`;
  const parts = [`${way}, ${counted(rate)} steps a second`];
  if (clean > 0) parts.push(`nothing with fewer than ${clean === 1 ? "1 fault" : `${clean} faults`}`);
  if (best) parts.push("found a counterexample, now looking for a smaller one");
  return `${parts.join("; ")}.`;
}
