// The table of differences between the two runs at the playhead: figures, properties, and the status
// of the nodes that both runs have.
import { hasAllEvents } from "./long-run.js";
import { shownChips } from "../node-state/chips.js";
import { persistedFields } from "../node-state/fields.js";
import { nodesAt } from "../run/twins.js";
import { statusText } from "../text/titles.js";
import { whyUnjudged } from "../run/latest-annotation.js";
import { unlessUnjudged, verdictOf } from "../text/verdict.js";
import { formatValue, plural } from "../text/format.js";
import { byId, el, fill, icon } from "../ui/dom.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../types.js").Story} Story */
/** @typedef {import("../text/verdict.js").Verdict} Verdict */

/** @typedef {{scenario: string, trace: Trace, story: Story, description: import("../store.js").Description,
 *   count: number, now: import("../run/state.js").State}} Side */
/** @typedef {{what: string, cells: string[], differs: boolean}} Row */
/** @typedef {Verdict & {reason: string, comes: number | null}} Cell comes: when it is decided */
/** @typedef {{name: string, text: string, cells: (Cell | null)[]}} PropertyRow */

/** @param {string} what @param {string[]} cells @returns {Row} */
const row = (what, cells) => ({ what, cells, differs: cells.some((cell) => cell !== cells[0]) });

/** @param {Side[]} sides @returns {Row[]} */
export function figuresOf(sides) {
  return [
    row("Messages sent", sides.map(({ story, count }) =>
      String(story.messages.filter(
        ({ sent, fate, copy }) => sent < count && fate !== "withheld" && !copy).length))),
    row("Messages dropped", sides.map(({ story, count }) => String(story.messages.filter(
      ({ fate, end }) => fate === "dropped" && end !== null && end < count).length))),
    row("Still to come", sides.map(toCome)),
    row("Ended", sides.map(ending)),
  ];
}

/** What can still happen by itself: messages on their way, timers that are set. @param {Side} side */
function toCome({ now }) {
  const set = Object.values(now.nodes).flatMap(({ timers }) => timers);
  const found = [
    now.inFlight.size > 0 && plural(now.inFlight.size, "message"),
    set.length > 0 && plural(set.length, "timer"),
  ];
  return found.filter(Boolean).join(", ") || "nothing";
}

/** @param {Side} side */
function ending({ scenario, trace, count }) {
  const over = hasAllEvents({ scenario, trace }) && count >= trace.events.length;
  return over ? `at tick ${trace.events[count - 1]?.at ?? 0}` : "not yet";
}

/** @param {Side[]} sides @returns {PropertyRow[]} */
export function propertiesOf(sides) {
  const names = new Set(sides.flatMap(({ description }) => description.properties.map(one)));
  return [...names].map((name) => {
    const found = sides.map(({ description }) => description.properties.find((p) => p.name === name));
    const { title = name, sentence: text = "" } = found.find((p) => p !== undefined) ?? {};
    return { name: title, text, cells: sides.map((side, n) => cellOf(side, found[n])) };
  });
}

/** @param {{name: string}} property */
const one = ({ name }) => name;

/** @param {Side} side @param {{name: string, type: string} | undefined} property
 * @returns {Cell | null} */
function cellOf({ scenario, now, trace, count }, property) {
  if (!property) return null;
  const seen = now.properties[property.name];
  const over = hasAllEvents({ scenario, trace }) && count >= trace.events.length;
  const end = trace.report?.properties.find(({ name }) => name === property.name);
  const verdict = unlessUnjudged(verdictOf(property, seen, over, trace.header?.live), whyUnjudged(trace.events, count, property.name));
  const later = !over && end?.judged !== false && end?.seq !== null && end?.seq !== undefined && end.seq >= count;
  return { ...verdict, reason: seen?.reason ?? "", comes: later ? end.at : null };
}

/** The status of the nodes that both runs have. Only a protocol without words of its own for the page adds fields.
 * @param {Side[]} sides @returns {Row[]} */
export function statesOf(sides) {
  const [first, ...rest] = sides.map(({ trace, now }) => nodesAt(trace.header, now));
  const shared = (first ?? []).filter(({ id, title }) =>
    rest.every((nodes) => nodes.some((node) => node.id === id && node.title === title)));
  return shared.flatMap(({ id, title }) => [
    row(title, sides.map(({ now }) => statusText(now.nodes[id]))),
    ...fieldsAtLifelines(id, sides).map((name) =>
      row(`${title}: ${name.replaceAll("_", " ")}`, sides.map((side) => valueOf(side, id, name)))),
  ]);
}

/** The fields that both diagrams write at the lifeline of this node. @param {string} id @param {Side[]} sides */
function fieldsAtLifelines(id, sides) {
  const [first = [], ...rest] = sides.map(({ description, trace }) =>
    (shownChips(description, trace.header).get(id) ?? []).map(one));
  return first.filter((name) => rest.every((names) => names.includes(name)));
}

/** @param {Side} side @param {string} id @param {string} field */
function valueOf(side, id, field) {
  const node = side.now.nodes[id];
  const value = formatValue(node?.state[field]);
  if (!node || node.up) return value;
  return persistedFields(side, id).includes(field) ? `${value} (down)` : "down";
}

/** @param {(Side & {name: string, side: string})[]} sides */
export function drawDifferences(sides) {
  const names = sides.map(({ name }) => name);
  const properties = propertiesOf(sides).flatMap((one) => property(one, names));
  const groups = [
    group("Nodes in both runs", statesOf(sides).map(tableRow)),
    group("Properties", properties),
    group("The run so far", figuresOf(sides).map(tableRow)),
  ];
  fill(byId("differs"), el("table", { class: "state contrast" }, head(names), ...groups));
  drawIdle(sides);
}

/** @param {string[]} names */
function head(names) {
  const cells = names.map((name) => el("th", { scope: "col" }, name));
  return el("thead", {}, el("tr", {}, el("td", {}), ...cells));
}

/** @param {string} title @param {HTMLElement[]} rows */
function group(title, rows) {
  const over = el("th", { scope: "rowgroup", colspan: 3, class: "over" }, title);
  return rows.length > 0 && el("tbody", {}, el("tr", {}, over), ...rows);
}

/** @param {Row} one */
function tableRow({ what, cells, differs }) {
  return line(what, cells.map((cell) => [cell]), differs);
}

/** @param {string} what @param {(Node | string | null)[][]} cells @param {boolean} differs
 * @param {string} [title] */
function line(what, cells, differs, title) {
  const mark = differs && el("span", { class: "differs" }, "≠",
    el("span", { class: "visually-hidden" }, " differs"));
  return el("tr", { class: differs ? "unlike" : "", title },
    el("th", { scope: "row" }, what, " ", mark), ...cells.map((cell) => el("td", {}, ...cell)));
}

/** The verdicts side by side; where they differ, what the property says and why it stands so.
 * @param {PropertyRow} one @param {string[]} names */
function property({ name, text, cells }, names) {
  const differs = cells.every(Boolean) && cells.some((cell) => cell?.sort !== cells[0]?.sort);
  const reasons = cells.flatMap((cell, n) => (cell?.reason
    ? [el("p", { class: cell.sort }, el("span", { class: "muted" }, `${names[n]}: `),
      el("b", { class: "reason" }, cell.reason))] : []));
  const more = (differs || reasons.length > 0) && el("tr", { class: "more" },
    el("td", { colspan: 3 }, el("p", { class: "muted" }, text), ...reasons));
  const verdicts = line(name, cells.map(verdict), differs, text);
  return more ? [verdicts, more] : [verdicts];
}

/** @param {Cell | null} cell */
function verdict(cell) {
  if (!cell) return ["–"];
  const { sort, word, comes } = cell;
  const later = comes !== null && el("span", { class: "was" }, `decided at tick ${comes}`);
  return [el("span", { class: `verdict ${sort}` }, icon(sort), " ", word), later || null];
}

/** A change that found nothing to act on says so. @param {(Side & {side: string})[]} sides */
function drawIdle(sides) {
  const idle = new Map(sides.map(({ side, trace }) => [side, new Set(
    (trace.report?.ineffective ?? []).map((/** @type {{text: string}} */ one) => one.text))]));
  const done = sides.every(hasAllEvents);
  for (const change of byId("pair").querySelectorAll("[data-change]")) {
    const { change: text = "", sides: where = "" } = /** @type {HTMLElement} */ (change).dataset;
    const still = done && where.split(" ").every((side) => idle.get(side)?.has(text));
    change.classList.toggle("idle", still);
    change.querySelector(".idle-word")?.remove();
    if (still) (change.querySelector("p") ?? change).append(word());
  }
}

const word = () => el("span", { class: "idle-word" }, "had no effect in this run");
