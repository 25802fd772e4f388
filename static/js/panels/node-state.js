// The state of one node at the playhead: every field, drawn as its role declares it (a list, a grid, a
// ledger, a history), with those marked that have just changed.
import { FAULT_WORDS } from "../text/fault-words.js";
import { hintsOf } from "../node-state/field-values.js";
import {
  bufferedFields, columnsOf, countFilled, gridOf, historyOf, ledgerOf, listOf, persistedFields, previousValue,
  sendersOf, unflushedText,
} from "../node-state/fields.js";
import { waitingAt } from "../node-state/waiting.js";
import { clockText } from "../run/hardware-faults.js";
import { stateAt } from "../run/messages-and-faults.js";
import { realNodes } from "../run/twins.js";
import { formatValue, nodeTitle, plural } from "../text/format.js";
import { el } from "../ui/dom.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../node-state/fields.js").Entry} Entry */

/** The fields of a node now and one event ago.
 * @param {{[field: string]: any}} now @param {{[field: string]: any}} before
 * @returns {{field: string, value: string, was: string | null}[]} */
export function fieldsOf(now, before) {
  return Object.entries(now).map(([field, value]) => {
    const old = field in before ? formatValue(before[field]) : null;
    const said = formatValue(value);
    return { field, value: said, was: old !== null && old !== said ? old : null };
  });
}

/** Everything that is known of a node at the playhead. @param {State} state @param {string} id
 * @returns {(Node | false)[]} */
export function nodeDetails(state, id) {
  const node = state.now.nodes[id];
  if (!node?.started) return [el("p", { class: "muted small" }, "It has not started yet.")];
  const before = stateAt(state.trace, Math.max(0, state.count - 1));
  return [
    (!node.up || node.paused || node.traitor !== null) && el("p", {}, condition(node, state.description)),
    clockText(node.clockSpeed) !== ""
      && el("p", {}, el("span", { class: "tone tone-warn" }, `${clockText(node.clockSpeed)} of real speed`)),
    ...waitingAt(state, id).map((text) => el("p", { class: "waits small" }, text)),
    ...stateOf(state, id, before.nodes[id]?.state ?? {}),
  ];
}

/** The columns of a grid are the same for all nodes that have it. @param {State} state @param {string} field */
function columnsAt({ description, trace, now }, field) {
  const ids = realNodes(trace.header).filter(({ role }) => hintsOf(description, role).get(field) === "grid").map(({ id }) => id);
  return columnsOf(ids, ids.map((id) => now.nodes[id]?.state[field]));
}

/** The fields that have a shape of their own; below them the others, as a table.
 * @param {State} state @param {string} id @param {{[field: string]: any}} before */
function stateOf(state, id, before) {
  const { trace, count, now, description } = state;
  const node = now.nodes[id];
  const role = trace.header?.nodes.find((one) => one.id === id)?.role;
  const hints = hintsOf(description, role);
  const shaped = (/** @type {string} */ field) => isDrawn(hints.get(field) ?? "");
  const past = (/** @type {{field: string}} */ { field }) => hints.get(field) === "ghost";
  const buffered = bufferedFields(description, role);
  const isCopy = (/** @type {string} */ field) => buffered.some(({ flushed }) => flushed === field);
  const plain = fieldsOf(node.state, before).filter(({ field }) => !shaped(field) && !isCopy(field));
  const rows = [...plain.filter((one) => !past(one)), ...plain.filter(past)].map((one) =>
    fieldRow(one, past(one)));
  const drawn = Object.keys(node.state).filter(shaped).map((field) => drawField({
    node: id, field, hint: hints.get(field) ?? "", value: node.state[field],
    before: before[field], former: previousValue(trace.events, count, id, field),
    columns: columnsAt(state, field), titleOf: (other) => nodeTitle(trace, other),
  }));
  if (rows.length + drawn.length === 0) return [el("p", { class: "muted small" }, "This node keeps no state.")];
  const table = rows.length > 0 && el("table", { class: "state" }, el("tbody", {}, ...rows));
  const note = !node.up && el("p", { class: "muted small" }, crashNote(persistedFields(state, id)));
  return [note, buffered.length > 0 && unflushed(buffered, node.state), ...drawn, table];
}

/** What a power loss would take now.
 * @param {{field: string, flushed: string}[]} buffered @param {{[field: string]: any}} values */
function unflushed(buffered, values) {
  const rows = buffered.map(({ field, flushed }) => ({ field, text: unflushedText(values[field], values[flushed]) }))
    .filter(({ text }) => text);
  return el("section", { class: "shown" },
    el("h3", {}, el("span", {}, "Not flushed yet"),
      el("span", { class: "shown-count" }, rows.length > 0 ? "a power loss undoes it" : "nothing")),
    ...rows.map(({ field, text }) => el("p", { class: "small" }, `${words(field)}: ${text}`)));
}

/** @param {string[]} persisted */
function crashNote(persisted) {
  if (persisted.length === 0) return "This node persists nothing, so the crash has reset its state.";
  return `Persisted: ${persisted.map(words).join(", ")}. A crash resets the rest of a node's state.`;
}

/** @param {import("../run/state.js").NodeState} node @param {State["description"]} description */
function condition({ up, paused, traitor, powerLost, talksTo, stoppedLying, fittingLie }, description) {
  if (!up) return el("span", { class: "tone tone-bad" }, powerLost ? "no power" : "down");
  if (stoppedLying) return el("span", {}, `${FAULT_WORDS.truthful.past}; still counts as faulty`);
  const lie = description?.lies?.some(({ name }) => name === traitor) ? description.lies.find(({ name }) => name === fittingLie) : undefined;
  const strategy = (lie ?? description?.strategies.find(({ name }) => name === traitor))?.title
    ?? (talksTo && "One of two copies. Each follows the rules");
  if (traitor !== null) return el("span", {}, el("span", { class: "tone tone-traitor" }, "traitor"), " ", strategy && `${strategy}.`);
  return el("span", { class: "muted small" }, paused ? "paused" : "up");
}

const ON_RECORD = "History variable: only the property checks read it";

/** @param {{field: string, value: string, was: string | null}} row @param {boolean} past */
function fieldRow({ field, value, was }, past) {
  return el("tr", { class: was === null ? "" : "changed", title: past ? ON_RECORD : null },
    el("th", { scope: "row" }, field.replaceAll("_", " "), past && " (history)"),
    el("td", {}, value, was !== null && el("span", { class: "was" }, `was ${was}`)));
}

/**
 * @typedef {object} Shown a field of one node, to be drawn by its hint
 * @property {string} node
 * @property {string} field
 * @property {string} hint
 * @property {any} value
 * @property {any} before one event ago; undefined where it was not there
 * @property {any} former before it last changed
 * @property {string[]} columns of a grid
 * @property {(id: string) => string} titleOf a node
 */

/** What a person has unfolded stays so while the page is redrawn. @type {Set<string>} */
const unfolded = new Set();

/** @type {{[hint: string]: (shown: Shown) => {count: string, was: string, body: Node[]}}} */
const DRAWN = { list, order: list, grid, ledger, history, senders };

/** @param {string} hint */
const isDrawn = (hint) => hint in DRAWN;

/** @param {Shown} shown */
function drawField(shown) {
  const { field, hint, before } = shown;
  const { count, was, body } = DRAWN[hint](shown);
  const changed = before !== undefined && JSON.stringify(before) !== JSON.stringify(shown.value);
  return el("section", { class: `shown${changed ? " changed" : ""}`, "data-field": field },
    el("h3", {}, el("span", {}, words(field)), el("span", { class: "shown-count" }, count)),
    ...body,
    changed && was !== count && el("p", { class: "was" }, `was ${was}`));
}

/** @param {string} field */
const words = (field) => field.replaceAll("_", " ");

/** @param {number} n */
const entries = (n) => (n === 0 ? "none" : plural(n, "entry", "entries"));

/** @param {Entry} entry @param {boolean} [said] */
const entry = ({ text, fresh, newest }, said = true) => el("li",
  { class: fresh ? "fresh" : newest ? "newest" : null },
  el("span", { class: "entry" }, text),
  fresh ? badge("new") : said && newest && badge("newest"));

/** @param {string} word */
const badge = (word) => el("span", { class: `badge badge-${word}` }, word);

/** @param {Shown} shown */
function list({ value, before = value, former }) {
  const { items, gone } = listOf(value, before, former);
  const left = gone.map((text) => el("li", { class: "gone" }, el("s", {}, text), badge("gone")));
  const kept = items.length - items.filter(({ fresh }) => fresh).length + gone.length;
  const body = items.length + left.length > 0
    ? [el("ul", { class: "entries" }, ...items.map((one) => entry(one)), ...left)] : [];
  return { count: entries(items.length), was: entries(kept), body };
}

/** @param {Shown} shown */
function senders(shown) {
  const [value, before, former] = [shown.value, shown.before, shown.former]
    .map((one) => one && sendersOf(one, shown.titleOf));
  return list({ ...shown, value, before, former });
}

/** @param {Shown} shown */
function grid({ field, value, before, columns }) {
  const cells = gridOf(value, before, columns);
  const drawn = cells.map(({ column, text, filled, fresh, lost }) => el("li",
    { class: `cell${filled ? " filled" : ""}${fresh ? " fresh" : ""}${lost ? " gone" : ""}` },
    text && text !== "yes" ? `${column} ${text}` : column,
    el("span", { class: "visually-hidden" },
      `${filled ? "" : " not"} ${words(field)}${fresh ? ", just now" : ""}`)));
  const was = countFilled(gridOf(before ?? value, undefined, columns));
  return {
    count: `${countFilled(cells)} of ${cells.length}`, was: String(was),
    body: drawn.length ? [el("ul", { class: "cells" }, ...drawn)] : [],
  };
}

/** @param {Shown} shown */
function ledger({ field, value, before = value }) {
  const { head, numeric, rows, total, gone } = ledgerOf(value, before);
  const lined = (/** @type {"td" | "th"} */ tag, /** @type {string[]} */ cells) => cells.map((cell, at) =>
    el(tag, { class: numeric[at] ? "amount" : null, scope: tag === "th" ? "col" : null }, cell));
  const body = rows.map(({ cells, fresh }, at) => el("tr", { class: fresh ? "fresh" : null },
    el("td", { class: "line" }, at + 1), ...lined("td", cells),
    el("td", {}, fresh && badge("new"))));
  const names = head.some(Boolean) && el("thead", {},
    el("tr", {}, el("td", {}), ...lined("th", head.map(words)), el("td", {})));
  const sum = total && el("tfoot", {},
    el("tr", {}, el("th", { scope: "row" }, "Σ"), ...lined("td", total), el("td", {})));
  const kept = rows.filter(({ fresh }) => !fresh).length + gone;
  return {
    count: entries(rows.length), was: entries(kept),
    body: rows.length ? [el("table", { class: "ledger", "aria-label": words(field) },
      names, el("tbody", {}, ...body), sum)] : [],
  };
}

/** @param {Shown} shown */
function history({ node, field, value, before = value }) {
  const { items, folded, gone } = historyOf(value, before);
  const kept = items.filter(({ fresh }) => !fresh).length + gone;
  const part = (/** @type {number} */ from, /** @type {number} */ to) =>
    el("ol", { class: "history", start: from + 1 },
      ...items.slice(from, to).map((one) => entry(one, false)));
  /** @type {HTMLElement[]} */
  const body = items.length ? [part(folded, items.length)] : [];
  const fold = () => unfolds(`${node} ${field}`, `${folded} earlier`, () => part(0, folded));
  if (folded) body.unshift(fold());
  return { count: entries(items.length), was: entries(kept), body };
}

/** @param {string} name @param {string} label
 * @param {() => HTMLElement} inside made once it is unfolded */
function unfolds(name, label, inside) {
  const open = unfolded.has(name);
  const fold = el("details", { class: "earlier", open },
    el("summary", { "data-key": `unfolds ${name}` }, label), open && inside());
  fold.addEventListener("toggle", () => {
    const shown = /** @type {HTMLDetailsElement} */ (fold).open;
    if (shown && fold.childElementCount === 1) fold.append(inside());
    if (shown) unfolded.add(name);
    else unfolded.delete(name);
  });
  return fold;
}
