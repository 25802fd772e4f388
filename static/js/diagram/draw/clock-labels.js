/**
 * Draws Lamport or vector clocks at both ends of the arrows in sight, and beside requests. Sends
 * of one node at one place share a label, from the first to the last.
 *
 * @typedef {import("../../run/clocks.js").Clocks} Clocks
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/layout-types.js").Thing} Thing
 * @typedef {import("../../run/clocks.js").ClockKind} Which
 * @typedef {{key: string, x: number, y: number, side: number, seqs: number[]}} End
 */

import { xAt } from "../layout/lifelines.js";
import { clocksOf, vectorOf } from "../../run/clocks.js";
import { reconcile, setAttributes, svg } from "../../ui/svg.js";

const AWAY = 9;
const LETTER = 7.3;

/** A clock in words: `5`, `3–5` for several events, `[2 0 1]`.
 * @param {Clocks} clocks @param {Which} which @param {number[]} seqs of one node, in order */
export function clockText(clocks, which, seqs) {
  const [first, last] = [seqs[0], seqs[seqs.length - 1]];
  const lane = clocks.lane[last];
  // Where every event counts, a node's start is its first. A clock stands at 0 then.
  const reading = (/** @type {number} */ events) => (clocks.textbook ? events : Math.max(events - 1, 0));
  const at = (/** @type {number} */ seq) =>
    (which === "lamport" ? [clocks.lamport[seq]] : vectorOf(clocks, seq)).map(reading);
  const own = which === "lamport" ? 0 : lane;
  const from = at(first)[own];
  const said = at(last).map((value, entry) =>
    (entry === own && from !== value ? `${from}–${value}` : String(value)));
  return which === "lamport" ? said[0] : `[${said.join(" ")}]`;
}

/** Where a clock is written: away from its arrow, unless words stand on that side of the lifeline. @param {Marks} marks
 * @param {Iterable<Thing>} things @returns {End[]} */
export function endsOf({ events, lanes, scale }, things) {
  /** @type {Map<string, End>} */
  const ends = new Map();
  const all = [...things];
  const taken = new Set(all.flatMap((one) => (one.type === "mark" && one.caption
    ? [`${events[one.seq].node} ${scale.y[one.seq]} ${one.caption.box.x < one.x ? -1 : 1}`] : [])));
  const put = (/** @type {number} */ seq, /** @type {string} */ node, /** @type {number} */ wanted) => {
    const side = taken.has(`${node} ${scale.y[seq]} ${wanted}`) ? -wanted : wanted;
    const key = `${node} ${scale.y[seq]} ${side}`;
    const end = ends.get(key)
      ?? { key, x: (xAt(lanes, node, seq) ?? 0) + AWAY * side, y: scale.y[seq], side, seqs: [] };
    end.seqs = [...end.seqs, seq].sort((a, b) => a - b);
    ends.set(key, end);
  };
  for (const thing of all) {
    if (thing.type === "mark") {
      const { kind, seq } = thing;
      if (kind === "request-made") put(seq, events[seq].node ?? "", -1);
      continue;
    }
    const { seq, end, message, way } = thing;
    const across = Math.sign(way.x1 - way.x0) || 1;
    if (message.fate !== "withheld") put(seq, message.from, -across);
    if (message.fate === "delivered" && end !== null) put(end, message.to, across);
  }
  return [...ends.values()];
}

/** @param {Frame} frame @param {Marks} marks
 * @param {{clocks: Which, textbookClocks: boolean, spoilers: boolean, count: number}} view
 * @param {{from: number, to: number}} range */
export function drawClocks({ layers }, marks, view, range) {
  const which = view.clocks;
  const clocks = which === "none" ? null : clocksOf(marks.events, marks.lanes.ids, view.textbookClocks);
  const things = clocks ? marks.shelves.find(range.from, range.to) : [];
  const counts = (/** @type {number} */ seq) => Number(clocks?.lane[seq]) >= 0;
  const ends = endsOf(marks, things).map((end) => ({ ...end, seqs: end.seqs.filter(counts) }));
  const seen = (/** @type {End} */ { seqs }) => seqs.length > 0 && (view.spoilers || seqs[0] < view.count);
  const text = (/** @type {End} */ end) => (clocks ? clockText(clocks, which, end.seqs) : "");
  reconcile(layers.clocks, ends.filter(seen), ({ key }) => key,
    (end) => makeLabel(text(end), marks.lanes.gap),
    (label, { x, y, side }) => setAttributes(label, { x, y, "text-anchor": side < 0 ? "end" : "start" }), text);
}

/** What has no room is cut; the pointer is told all. @param {string} text @param {number} gap */
function makeLabel(text, gap) {
  const room = Math.max(Math.floor((gap - 2 * AWAY) / LETTER), 4);
  const shown = text.length > room ? `${text.slice(0, room - 1)}…` : text;
  return svg("text", { class: "dg-clock", dy: "-0.35em" },
    [...(shown === text ? [] : [svg("title", {}, [text])]), shown]);
}
