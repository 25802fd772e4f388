// The form of the search for a counterexample: the property to violate, how many faults of each kind
// the search may use, whether it may change the scenario, and for how long it searches; and how far a
// search has come, in words.
import { allowableFaults } from "../challenges/link.js";
import { faultsWord, SEARCHED } from "../text/fault-counts.js";
import { plural, withCommas } from "../text/format.js";
import { button, byId, el, fill, inputById, set, setText, show } from "../ui/dom.js";

/** @typedef {import("../types.js").PropertyLine} PropertyLine */

/** @typedef {ReturnType<typeof createAttackForm>} Parts */

const SECONDS = [5, 10, 30, 60];
const MOST = 9;
/** The faults that only a widened search can use. */
const WIDENED = ["partition", "pause"];

/** @param {PropertyLine[]} properties @param {{kind: string, label: string, value: number}[]} offers */
export function createAttackForm(properties, offers) {
  const goals = properties.filter(({ type }) => type !== "witness").map((one) => ({
    value: one.name, words: one.title,
  }));
  const times = SECONDS.map((one) => ({ value: `${one}`, words: `${one} seconds` }));
  const bounds = offers.map(({ kind, label, value }) => {
    const input = el("input", { type: "number", class: "field", name: kind, min: 0, max: MOST, value });
    return { kind, input, row: el("label", {}, label, input) };
  });
  const faults = el("fieldset", { class: "attack-faults" },
    el("legend", { class: "visually-hidden" }, "At most"), ...bounds.map(({ row }) => row));
  const widen = el("label", { class: "attack-widen" }, el("input", { type: "checkbox", id: "attack-widen", checked: true }),
    "Also try more requests, fewer nodes and other parameters");
  const find = el("button", { type: "submit", class: "button button-small button-main" }, "Start the search");
  const stop = button({ class: "button button-small", hidden: true }, () => undefined, "Stop");
  const progress = el("progress", { hidden: true, "aria-label": "Searching" });
  const status = el("p", { class: "small", role: "status" });
  const shrink = button({ class: "button button-small" }, () => undefined, "Remove unneeded changes");
  const own = el("section", { class: "attack-own", hidden: true },
    el("h3", { class: "over" }, "The current run"),
    el("p", { class: "small muted" }, "This run breaks a property, and perhaps not all of its changes are needed for that."), shrink);
  const form = el("form", { class: "measure-form attack-form" },
    select("attack-goal", "Property to break", [{ value: "", words: "" }, ...goals]),
    select("attack-bounds", "Faults", [{ value: "own", words: "at most these:" }, { value: "", words: "" }]), faults,
    select("attack-seconds", "Time limit", times, "10"), widen,
    el("div", { class: "measure-hands" }, find, stop), progress, status);
  const results = el("div", { class: "attack-results" });
  fill(byId("attack-body"), form, results, own);
  const parts = { form, find, stop, progress, status, shrink, own, results, faults, bounds, widen };
  form.addEventListener("change", () => showBounds(parts));
  return parts;
}

/** A deliberate bug declares what it breaks, so the form then leaves the choices to the search.
 * @param {Parts} parts @param {boolean} mutated */
export function setMutated(parts, mutated) {
  const usual = (/** @type {string} */ id) => /** @type {HTMLElement} */ (byId(id).querySelector('[value=""]'));
  setText(usual("attack-goal"), mutated ? "what the bug breaks" : "any safety property");
  setText(usual("attack-bounds"), mutated ? "as this bug needs" : "all it tolerates");
  inputById("attack-bounds").value = mutated ? "" : "own";
  showBounds(parts);
}

/** @param {Parts} parts @param {boolean} allowed */
export function allowWidening(parts, allowed) {
  show(parts.widen, allowed);
  showBounds(parts);
}

/** @param {{widen: HTMLElement}} parts */
const isWidened = ({ widen }) => !widen.hidden && inputById("attack-widen").checked;

/** @param {{faults: HTMLElement, widen: HTMLElement, bounds: {kind: string, input: HTMLElement, row: HTMLElement}[]}} parts */
function showBounds(parts) {
  const own = inputById("attack-bounds").value === "own";
  show(parts.faults, own);
  for (const { kind, input, row } of parts.bounds) {
    const used = own && (isWidened(parts) || !WIDENED.includes(kind));
    show(row, used);
    set(input, { disabled: !used }); // a wrong number in a hidden field must not block the form
  }
}

/** @param {string} id @param {string} label @param {{value: string, words: string}[]} options
 * @param {string} [chosen] */
const select = (id, label, options, chosen) => el("label", {}, label,
  el("select", { id, class: "field" }, ...options.map(({ value, words }) =>
    el("option", { value, selected: value === chosen }, words))));

/** The question as the form has it. @param {Parts} parts */
export function readForm(parts) {
  const counts = parts.bounds.filter(({ input }) => !input.disabled).map(({ kind, input }) => [kind, Number(input.value) || 0]);
  return {
    property: inputById("attack-goal").value,
    ...(inputById("attack-bounds").value && { faults: Object.fromEntries(counts) }),
    seconds: Number(inputById("attack-seconds").value),
    widen: isWidened(parts),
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
  const limited = WIDENED.filter((kind) => tolerated[kind] !== "any");
  return [...SEARCHED, ...limited].filter((kind) => allowableFaults(menu).includes(kind)).map((kind) => ({
    kind, label: faultsWord(kind),
    value: !first.includes(kind) ? 0 : lying ? Number(tolerated.traitor ?? 0) + 1 : 1,
  }));
}

/** How far a search is. @param {Progress} progress */
export function progressText({ method, walks, states, rate, clean, best }) {
  const way = method === "exhaustive" ? `${withCommas(states)} states` : `${withCommas(walks)} random walks`;
  const parts = [`${way}, ${withCommas(rate)} steps a second`];
  if (clean > 0) parts.push(`nothing with fewer than ${clean === 1 ? "1 fault" : `${clean} faults`}`);
  if (best) parts.push("found a counterexample, now looking for a smaller one");
  return `${parts.join("; ")}.`;
}
