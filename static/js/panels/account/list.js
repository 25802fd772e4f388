// Draws the lines of the account, with the sender's notes.
import { isFault, leadOf } from "../../run/account.js";
import { button, el, icon, set, setText } from "../../ui/dom.js";
import { reconcile } from "../../ui/svg.js";
import { faultNumber } from "./number.js";

/** @typedef {import("../../run/account.js").Line} Line */
/** @typedef {{visit: (line: Line) => void, remove?: (row: Line) => void}} Hands without `remove`, no row has an × */

/** @param {string} note */
export const sendersNote = (note) =>
  el("p", { class: "senders-note" }, el("small", {}, "Note from the sender"), el("span", { dir: "auto" }, note));

/** @param {Line} line */
export const wordAndText = (line) => [
  line.word ? el("strong", { class: "account-word", "data-sort": line.sort }, leadOf(line)) : null,
  line.text,
];

/** @param {string} subject @param {() => void} remove */
export const removeButton = (subject, remove) =>
  button(
    {
      class: "button button-small button-icon button-quiet",
      "data-needs": "python",
      "aria-label": `Remove: ${subject}`,
    },
    remove,
    icon("close"),
  );

/** Several faults and the lines that they share stand in one box. For each line, its part of that box, if any.
 * @param {Pick<Line, "sort">[]} lines */
export function boxParts(lines) {
  /** @type {{faults: number[], shared: number[]}[]} */
  const groups = [];
  lines.forEach((line, place) => {
    if (isFault(line) && groups.at(-1)?.shared.length !== 0) groups.push({ faults: [], shared: [] });
    if (line.sort !== "note") groups.at(-1)?.[isFault(line) ? "faults" : "shared"].push(place);
  });
  const parts = lines.map(() => "");
  for (const { faults, shared } of groups.filter((one) => one.faults.length > 1 && one.shared.length > 0)) {
    const last = shared[shared.length - 1];
    parts.fill("faults", faults[0], shared[0]).fill("shared", shared[0], last + 1);
    parts[faults[0]] += " first";
    parts[last] += " last";
  }
  return parts;
}

/** @param {Element} list an `<ol>` @param {Line[]} lines
 * @param {Pick<import("../../store.js").State, "notes" | "count" | "watchEnd">} state @param {Hands} hands */
export function drawAccount(list, lines, { notes, count, watchEnd }, hands) {
  const reached = lines.filter(({ seq, sort }) => seq < count && sort !== "verdict");
  const marksCurrent = watchEnd !== null || lines.some(({ seq }) => seq >= count);
  const current = marksCurrent && reached.sort((a, b) => a.seq - b.seq).at(-1);
  const parts = boxParts(lines);
  reconcile(
    list,
    lines.map((line, place) => ({ line, place, note: notes.get(line.key) })),
    ({ line, place }) => line.key || `line ${place}`,
    ({ line, note }) => lineItem(line, note, hands),
    (item, { line, place }) => {
      setText(/** @type {Element} */ (item.querySelector(".account-detail")), line.detail);
      set(item, {
        "data-box": parts[place] || null,
        "data-ahead": line.seq >= count,
        "aria-current": line === current && "step",
      });
    },
    // A row keeps its buttons, and the focus, while its detail changes.
    ({ line, note }) => JSON.stringify([{ ...line, detail: "" }, note]),
  );
}

/** @param {Line} line @param {string | undefined} note @param {Hands} hands */
function lineItem(line, note, { visit, remove }) {
  const { key, sort, text, tick, seq, changes } = line;
  return el(
    "li",
    { class: "account-line", "data-sort": sort, "data-changes": changes.length > 0 && changes.join(" ") },
    button(
      { class: "account-link", "data-key": `${sort} ${key || seq}`, title: `Go to tick ${tick}` },
      () => visit(line),
      isFault(line) && faultNumber(line),
      el("span", { class: "account-text" }, ...wordAndText(line)),
      el("span", { class: "account-detail" }),
    ),
    remove && changes.length > 0 && removeButton(text, () => remove(line)),
    note ? sendersNote(note) : null,
  );
}
