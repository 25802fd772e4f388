// Arranges the cells of a view's picture as a table for screen readers. What has no shape, such as a header or an
// empty cell, is a text that is not seen. Elements are kept, so that a reader keeps its position during play.
import { reconcile, setAttributes, svg, write } from "../ui/svg.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {import("./views-at.js").Entry} Entry */
/** @typedef {Map<string, {element: Element, words: string}>} Placed by the keys of groups, in reading order */

/** The key of the row and of the column that have the headers. */
const HEADER = "";
/** @type {Entry[]} */
const EMPTY = [["empty", ""]];
/** Rows times columns. Python sends fewer, but a visitor's code may send any table. */
const PLACES_MAX = 40_000;

const unseenText = () => svg("foreignObject", { class: "visually-hidden", role: "none", width: 1, height: 1 });

/** @param {Element} picture @param {(key: string) => Element} createGroup */
export function createTable(picture, createGroup) {
  const [table, notes] = [svg("g", { role: "table" }), svg("g")];
  picture.append(table, notes);
  /** @type {WeakMap<Element, {from: unknown[], placed: Placed}>} */
  const drawnRows = new WeakMap();

  /** @param {Element} element @param {string} row @param {StateView} view @returns {Placed} */
  function drawRow(element, row, { cells, columns = [], groups }) {
    const own = cells.get(row);
    const shapes = [...(own?.values() ?? [])].map((entries) => entries.map(([, key]) => +groups.has(key))).join();
    const [from, last] = [[own, columns, shapes], drawnRows.get(element)];
    if (last?.from.every((one, at) => one === from[at])) return last.placed;
    /** @type {Placed} */
    const placed = new Map();
    reconcile(
      element,
      [...new Set(columns)],
      String,
      (column) => svg("g", { role: roleOf(row, column) }),
      (cell, column) => drawEntries(cell, own?.get(column) ?? EMPTY, groups, placed),
    );
    drawnRows.set(element, { from, placed });
    return placed;
  }

  /** @param {Element} cell @param {Entry[]} entries @param {StateView["groups"]} groups @param {Placed} placed */
  function drawEntries(cell, entries, groups, placed) {
    reconcile(
      cell,
      entries.map(([words, key], at) => ({ words, key, at, hasShape: groups.has(key) })),
      ({ key, at, hasShape }) => (hasShape ? key : String(at)),
      ({ key, hasShape }) => (hasShape ? createGroup(key) : unseenText()),
      (element, { words, key, hasShape }) => (hasShape ? placed.set(key, { element, words }) : write(element, words)),
    );
  }

  /** @param {StateView} view @param {string[]} sentences follow the table @returns {Placed} */
  return (view, sentences) => {
    const { rows = [], columns = [], question } = view;
    /** @type {Placed} */
    const placed = new Map();
    setAttributes(table, { "aria-label": question, "aria-hidden": rows.length === 0 });
    reconcile(
      table,
      rows.slice(0, PLACES_MAX / (columns.length + 1)),
      String,
      () => svg("g", { role: "row" }),
      (element, row) => {
        for (const [key, place] of drawRow(element, row, view)) placed.set(key, place);
      },
    );
    reconcile(notes, [...sentences.keys()], String, unseenText, (element, at) => write(element, sentences[at]));
    return placed;
  };
}

/** @param {string} row @param {string} column */
function roleOf(row, column) {
  if (row === HEADER) return "columnheader";
  return column === HEADER ? "rowheader" : "cell";
}
