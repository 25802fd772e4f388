// The text of a chip on a lifeline: the name and value of a field that changed, or a short form of
// them.
import { entriesOf, hintsOf, marksOf } from "./field-values.js";
import { labelValue, NONE } from "../text/format.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {{name: string, hint: string, columns: string[]}} Chip `columns`: of a grid */
/** @typedef {Map<string, Chip[]>} Chips of each node */

/** The fields of a node's role that are drawn on its lifeline.
 * @param {import("../types.js").Description | null} description
 * @param {import("../types.js").Header | null} header
 * @returns {Chips} */
export function chipFields(description, header) {
  const nodes = header?.nodes ?? [];
  const byRole = new Map((description?.roles ?? []).map((role) => [role.name, role.chips ?? []]));
  const hints = new Map([...byRole.keys()].map((role) =>
    [role, description ? hintsOf(description, role) : new Map()]));
  const among = (/** @type {string} */ name) =>
    nodes.filter(({ role }) => hints.get(role)?.get(name) === "grid").map(({ id }) => id);
  const made = new Map([...byRole].map(([role, names]) => [role, names.map((name) => {
    const hint = hints.get(role)?.get(name) ?? "";
    return { name, hint, columns: hint === "grid" ? among(name) : [] };
  })]));
  return new Map(nodes.map(({ id, role }) => [id, made.get(role) ?? []]));
}

/** The chips that the diagram draws: none, unless the user or else the protocol asks for raw fields.
 * @param {import("../types.js").Description | null} description
 * @param {import("../types.js").Header | null} header @param {boolean | null} [wanted] @returns {Chips} */
export const shownChips = (description, header, wanted) =>
  ((wanted ?? description?.raw_fields) ? chipFields(description, header) : new Map());

/** So many cells are still told apart on a chip. */
const CELLS = 8;

/** Field names that add nothing to a word such as “aborted” or “leader”. */
const GENERIC = new Set(["state", "status", "role", "phase", "mode", "duty", "section", "news"]);

/** @param {string} name @param {any} value */
const isPhase = (name, value) => GENERIC.has(name) && typeof value === "string" && value !== "";

/** Whether the status bar that begins at this event already says what the field does.
 * @param {WireEvent} event @param {string} name */
function repeatsBar({ status, state = {}, at }, name) {
  if (!status?.lasts || status.since !== at) return false;
  return isPhase(name, state[name]) || state[name] === status.name || status.name.split(" ").includes(name);
}

/** @typedef {{full: string, long: string, short: string[], isEmpty: boolean}} Said */

/** Where there is no room for all, what came last says more. @param {string[]} parts */
const endsOf = (parts) => parts.map((_, at) => `… ${parts.slice(at).join(", ")}`).slice(1);

/** Also a record of counters that are all 0. @param {any} value @returns {boolean} */
const isZero = (value) => value === 0 || (value?.constructor === Object && Object.values(value).every(isZero));

/** @param {Chip} chip @param {any} value @returns {Said} */
function plainly({ name }, value) {
  const title = name.replaceAll("_", " ");
  const text = labelValue(value) || NONE;
  const long = text === NONE ? `no ${title}` : `${title}: ${text}`;
  const isEmpty = text === NONE || isZero(value);
  return { full: long, long: isPhase(name, value) ? text : long, short: [text, ...endsOf(text.split(", "))], isEmpty };
}

/** @param {Chip} chip @param {any} value @returns {Said} */
function inCells({ name, columns }, value) {
  const title = name.replaceAll("_", " ");
  const has = marksOf(value);
  const own = [...has.keys()].every((item) => columns.includes(item));
  const count = own ? `${has.size} of ${columns.length}` : String(has.size);
  const cells = columns.map((item) => (has.has(item) ? "■" : "□")).join("");
  const short = own && columns.length <= CELLS ? [cells, count] : [count];
  return { full: `${title}: ${count} (${labelValue([...has.keys()])})`, long: `${title} ${short[0]}`, short, isEmpty: has.size + columns.length === 0 };
}

/** @param {Chip} chip @param {any} value @returns {Said} */
function counted({ name }, value) {
  const title = name.replaceAll("_", " ");
  const count = String(entriesOf(value).length);
  return { full: `${title}: ${count}`, long: `${title}: ${count}`, short: [count], isEmpty: count === "0" };
}

/** All are named; where there is no room the last of a list, and of a record their number.
 * @param {Chip} chip @param {any} value @returns {Said} */
function inOrder({ name }, value) {
  const title = name.replaceAll("_", " ");
  const listed = Array.isArray(value);
  const entries = entriesOf(value).map((entry) => (listed ? labelValue(entry) : entry[0]));
  if (entries.length === 0) return { full: `no ${title}`, long: `no ${title}`, short: [NONE], isEmpty: true };
  const text = entries.join(", ");
  const short = listed ? [text, ...endsOf(entries)] : [`${title}: ${entries.length}`];
  return { full: `${title}: ${text}`, long: `${title}: ${text}`, short, isEmpty: false };
}

/** @type {{[hint: string]: (chip: Chip, value: any) => Said}} */
const SAID = {
  grid: inCells, history: counted, ledger: counted, list: counted, order: inOrder,
};

/** @param {WireEvent} event @param {Chips} fields @param {(name: string) => boolean} [wanted]
 * @returns {Said[]} */
function saidBy(event, fields, wanted = () => true) {
  if (!event.state || event.kind === "node-started" || event.kind === "node-crashed") return [];
  const state = event.state;
  const shown = (fields.get(event.node ?? "") ?? []).filter(({ name }) => name in state && wanted(name));
  return shown.map((chip) => (SAID[chip.hint] ?? plainly)(chip, state[chip.name]));
}

/** What a chip says, from the long form to the shortest.
 * @param {WireEvent} event @param {Chips} fields @returns {string[]} */
export function chipTexts(event, fields) {
  const said = saidBy(event, fields, (name) => !repeatsBar(event, name));
  if (said.length === 0) return [];
  return [said.map(({ long }) => long).join(" · "), said[0].long, ...said[0].short];
}

/** What it says to who asks it more. @param {WireEvent} event @param {Chips} fields */
export const chipTitle = (event, fields) =>
  saidBy(event, fields).map(({ full }) => full).join(" · ");

/** What a chip says of the state that a node is in: the first field that says anything.
 * @param {string} id @param {{[field: string]: any} | undefined} state @param {Chips} fields */
export function chipOf(id, state, fields) {
  const now = /** @type {any} */ ({ kind: "", node: id, state });
  const each = (fields.get(id) ?? []).map((one) => saidBy(now, new Map([[id, [one]]]))[0]);
  return each.find((said) => said && !said.isEmpty)?.long ?? "";
}
