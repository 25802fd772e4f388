// Draws the lines of the account, with the sender's notes.
import { isFault, leadOf } from "../../run/account.js";
import { button, el, fill, set } from "../../ui/dom.js";
import { isDrawn } from "../../ui/skip-unchanged.js";
import { reconcile } from "../../ui/svg.js";
import { keepTranslations } from "../../ui/written.js";
import { faultNumber, withFaultNumbers } from "./number.js";

/** @typedef {import("../../run/account.js").Line} Line */
/**
 * @typedef {object} Hands
 * @property {(line: Line) => void} visit
 * @property {(row: Line) => HTMLElement | null} [buttonOf] a fault's row
 * @property {import("../../wire.js").ScenarioLink} [scenario] in which another protocol tolerates a traitor
 * @property {HTMLElement} [afterNewest] an `<li>` that ends the newest fault's lines, which are then tinted
 */

/** @param {string} note */
const sendersNote = (note) =>
  el("p", { class: "senders-note" }, el("small", {}, "By the link’s author"), el("span", { dir: "auto" }, note));

/** @param {Line} line */
export const wordAndText = (line) => [
  line.word ? el("strong", { class: "account-word", "data-sort": line.sort }, leadOf(line)) : null,
  ...line.text.split(/(\d+–\d+)/).map((part, at) => (at % 2 ? el("span", { class: "account-range" }, part) : part)),
];

/** Each group has faults and the lines that they share, as places in `lines`. @param {Pick<Line, "sort">[]} lines */
function groupsOf(lines) {
  /** @type {{faults: number[], shared: number[]}[]} */
  const groups = [];
  lines.forEach((line, place) => {
    if (isFault(line) && groups.at(-1)?.shared.length !== 0) groups.push({ faults: [], shared: [] });
    if (line.sort !== "note" && line.sort !== "timing")
      groups.at(-1)?.[isFault(line) ? "faults" : "shared"].push(place);
  });
  return groups;
}

/** Several faults and the lines that they share stand in one box. For each line, its part of that box, if any.
 * @param {Pick<Line, "sort">[]} lines */
export function boxParts(lines) {
  const parts = lines.map(() => "");
  for (const { faults, shared } of groupsOf(lines).filter((one) => one.faults.length > 1 && one.shared.length > 0)) {
    const last = shared[shared.length - 1];
    parts.fill("faults", faults[0], shared[0]).fill("shared", shared[0], last + 1);
    parts[faults[0]] += " first";
    parts[last] += " last";
  }
  return parts;
}

/** The newest fault, all lines of its group, and the line that sums up what the group did.
 * The user's own faults come before a scenario's later ones. @param {Line[]} lines */
const newestOf = (lines) => withGroup(lines, newestFirst(lines)[0]);

/** The same for a place with room for one fault: a cause of the present problem, or else a fault that is
 * still in effect and exceeds what the protocol tolerates, or else the newest. @param {Line[]} lines */
export function mostImportantOf(lines) {
  const faults = newestFirst(lines);
  const problem = lines.findLast((line) => line.parts && !line.is_over);
  const cause = faults.find(({ number }) => problem?.parts?.includes(number));
  if (cause && cause !== faults[0]) return { row: cause, group: [cause], result: problem };
  return withGroup(lines, cause ?? faults.find(({ warning, repair }) => warning && repair) ?? faults[0]);
}

/** @param {Line[]} lines */
const newestFirst = (lines) =>
  lines.filter(isFault).sort((a, b) => Number(b.isOwn ?? 0) - Number(a.isOwn ?? 0) || b.number - a.number);

/** @param {Line[]} lines @param {Line} row */
function withGroup(lines, row) {
  const found = groupsOf(lines).find(({ faults }) => faults.includes(lines.indexOf(row)));
  if (!found) return null;
  const places = [...found.faults, ...found.shared];
  const shared = found.shared.map((place) => lines[place]);
  const result =
    shared.find(({ sort }) => sort === "violation") ??
    shared.find(({ word, is_over: isOver }) => word && !isOver) ??
    shared.findLast(({ seq }) => seq >= row.seq);
  return { row, group: lines.slice(places[0], Math.max(...places) + 1), result };
}

/** @param {Line | undefined} result */
export const tintOf = (result) => (result?.word && !result.is_over ? result.sort : "none");

/** A line that is made anew often has the same text, and then keeps its translation. @type {typeof reconcile} */
export const reconcileTexts = (list, ...how) => keepTranslations(list, () => reconcile(list, ...how));

/** @param {Element} list an `<ol>` @param {Line[]} lines
 * @param {Pick<import("../../store.js").State, "notes" | "count" | "watchEnd">} state @param {Hands} hands */
export function drawAccount(list, lines, { notes, count, watchEnd }, hands) {
  const reached = lines.filter(({ seq, sort }) => seq < count && sort !== "verdict");
  const current = watchEnd !== null && reached.sort((a, b) => a.seq - b.seq).at(-1);
  const parts = boxParts(lines);
  const newest = hands.afterNewest && newestOf(lines);
  const verdict = lines.findLast((line) => line.parts && !line.is_over) ?? newest?.group.findLast((line) => line.parts);
  const blamed = verdict?.parts ?? [];
  /** @type {(Line | null)[]} */
  const items = lines.flatMap((line) => (line === newest?.group.at(-1) ? [line, null] : [line]));
  set(list, { "data-tint": tintOf(newest?.result) });
  reconcileTexts(
    list,
    items,
    (line) => (line ? line.key || `line ${lines.indexOf(line)}` : "after newest"),
    (line) =>
      line ? lineItem(line, notes.get(line.key)?.text, hands) : /** @type {HTMLElement} */ (hands.afterNewest),
    (item, line) => {
      if (!line) return;
      const { parts: causes, detail, warning = "" } = line;
      if (!isDrawn(item, JSON.stringify([causes, detail]))) {
        const [first, second] = item.querySelectorAll(".account-detail, .account-warning");
        fill(first, ...withFaultNumbers(causes ?? [detail.slice(0, detail.length - warning.length)]));
        fill(second, warning);
      }
      set(item, {
        "data-box": parts[lines.indexOf(line)] || null,
        "data-newest": newest?.group.includes(line) && (line === newest.row ? "row" : "group"),
        "data-over": line.is_over,
        "data-own": line.isOwn,
        "data-needed": blamed.includes(line.number) || Boolean(warning && line.repair),
        "aria-current": line === current && "step",
      });
    },
    // A row keeps its buttons, and the focus, while its detail changes.
    (line) => JSON.stringify(line && [{ ...line, detail: "", warning: "" }, notes.get(line.key)?.text]),
  );
}

/** A visitor's code may have chosen the query, so it must not lead to another site.
 * @param {import("../../wire.js").ScenarioLink} scenario */
const scenarioLink = ({ label, query }) =>
  /^[a-z][a-z0-9-]*\/\?/.test(query) &&
  el(
    "a",
    { class: "account-scenario", href: `/${query}`, target: "_blank", rel: "noopener", "data-needs": "pages" },
    label,
  );

/** @param {Line} line @param {string | undefined} note @param {Hands} hands */
function lineItem(line, note, { visit, buttonOf, scenario }) {
  const { key, sort, tick, seq, changes } = line;
  return el(
    "li",
    { class: "account-line", "data-sort": sort, "data-changes": changes.length > 0 && changes.join(" ") },
    button(
      { class: "account-link", "data-key": `${sort} ${key || seq}`, title: `Go to tick ${tick}` },
      () => visit(line),
      isFault(line) && faultNumber(line),
      el("span", { class: "account-text" }, ...wordAndText(line)),
      el("span", { class: "account-detail" }),
      el("span", { class: "account-warning" }),
    ),
    buttonOf?.(line),
    line.is_unexpected && scenario && scenarioLink(scenario),
    note ? sendersNote(note) : null,
  );
}
