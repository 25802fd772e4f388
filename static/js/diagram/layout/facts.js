/**
 * Places the facts that no node knows. They have a row across the lifelines, below the event that has made them true.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Mark} Mark
 */

import { box } from "./boxes.js";
import { cheapest, occupy, SMALLER, without } from "./label-placement.js";
import { AROUND_FACT_PX, factsAt } from "./fact-rows.js";
import { shorten } from "../../text/format.js";

/** `overhang`: of the line beyond the outer lifelines. */
const FACT_PX = { height: 20, padding: 9, overhang: 16 };
/** A label prefers the middle of its line. */
const COST_PER_PX = 0.01;

/** The facts of an event in one row, and the first violation, which replaces them.
 * @param {Marks} marks @param {number} seq @returns {Mark[]} */
export function factMarks({ events, lanes, scale, settings: { only } }, seq) {
  const all = factsAt(events, seq);
  if (all.length === 0) return [];
  const plain = all.filter((cell) => !cell.broken);
  const broken = all.find((cell) => cell.broken && cell.known < (only?.count ?? Infinity));
  const xs = [...lanes.column.values()];
  const [left, right] = [Math.min(...xs), Math.max(...xs)];
  const y = Math.max(scale.y[seq], scale.times[seq] - AROUND_FACT_PX);
  return [...plain.slice(-1), ...(broken ? [broken] : [])].map((cell) => {
    const text = (cell.broken ? [cell] : plain).map(({ label }) => label).join(" · ");
    return {
      type: "mark",
      key: `${cell.broken ? "broken fact" : "fact"} ${seq}`,
      seq,
      kind: "fact",
      x: (left + right) / 2,
      y,
      w: right - left + 2 * FACT_PX.overhang,
      text,
      title: text,
      empty: false,
      y0: y - FACT_PX.height / 2,
      y1: y + FACT_PX.height / 2,
      cell,
      until: cell.broken ? undefined : broken?.known,
    };
  });
}

/** Writes each fact on its line, where the fewest arrows cross it. @param {Marks} marks @param {Mark[]} added */
export function placeFactLabels({ ground, lanes, settings, byKey }, added) {
  const measure = (/** @type {string} */ text) => settings.measure(text) * SMALLER;
  const [from, to] = [lanes.axis, Math.min(lanes.width, settings.width)];
  for (const mark of added.filter(({ kind }) => kind === "fact")) {
    const text = shorten(mark.text, to - from - 2 * FACT_PX.padding, measure);
    const w = measure(text) + 2 * FACT_PX.padding;
    const xs = [...lanes.column.values()].sort((a, b) => a - b);
    // Beside a lifeline, the words would seem to belong to its node.
    const places = [...xs.slice(1).map((x, index) => (x + xs[index]) / 2), mark.x]
      .map((x) => Math.min(Math.max(x, from + w / 2), to - w / 2))
      .map((x) => ({ box: box(x, mark.y, w, FACT_PX.height), cost: Math.abs(x - mark.x) * COST_PER_PX }))
      .sort((a, b) => a.cost - b.cost);
    // A violation never shows together with the fact that it replaces.
    const plain = byKey.get(`fact ${mark.seq}`);
    const replaced = plain?.type === "mark" ? plain.caption?.box : undefined;
    const best = cheapest(replaced ? without(ground, replaced) : ground, places, null, Infinity);
    mark.caption = { lines: [text], box: { ...best.box, isCaption: true } };
    occupy(ground, mark.caption.box);
  }
}
