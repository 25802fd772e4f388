/**
 * Places the marked cells on the lifelines, at the height of their events. A cell without text is a dot.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Mark} Mark
 */

import { box } from "./boxes.js";
import { isFree, occupy, SMALLER } from "./label-placement.js";
import { roomAt } from "./lifelines.js";
import { cellsAt } from "../../run/marked-cells.js";

/** `ring`: how far the outline of a broken cell lies outside it. `tag`: the width of its “!”. */
export const CELL_PX = { height: 20, dot: 11, padding: 6, ring: 3, tag: 14 };
/** A chip, and a cell whose event has a symbol, stand so far below the event. */
export const BELOW_PX = 21;

/** The cells of an event: its last decisive moment, and the first violation, which replaces it.
 * @param {Marks} marks @param {number} seq @param {number} x @param {number} line @returns {Mark[]} */
export function cellMarks({ events, settings: { measure, only }, lanes, ground, cellWidths }, seq, x, line) {
  const all = cellsAt(events, seq).filter((cell) => !cell.is_fact);
  if (all.length === 0) return [];
  const plain = all.filter((cell) => !cell.broken);
  const broken = all.find((cell) => cell.broken && cell.known < (only?.count ?? Infinity));
  const y = isFree(ground, box(x, line, 2, 2)) ? line : line + BELOW_PX;
  return [...plain.slice(-1), ...(broken ? [broken] : [])].map((cell) => {
    const wide = Math.max(measure(cell.text) * SMALLER + 2 * CELL_PX.padding, CELL_PX.height + 2);
    const text = wide + 2 * CELL_PX.ring <= roomAt(lanes, events[seq].node ?? "") ? cell.text : "";
    const [w, h] = text ? [wide, CELL_PX.height] : [CELL_PX.dot, CELL_PX.dot];
    const around = cell.broken ? 2 * CELL_PX.ring : 0;
    occupy(ground, box(x, y, w + around + 4, h + around));
    cellWidths.set(`${x} ${y}`, Math.max(w, cellWidths.get(`${x} ${y}`) ?? 0));
    return {
      type: "mark",
      key: `${cell.broken ? "broken" : "cell"} ${seq}`,
      seq,
      kind: "cell",
      x,
      y,
      text,
      w,
      title: (cell.broken ? [cell] : plain).map(({ label }) => label).join("\n"),
      empty: false,
      tagSide: x + (w + around + CELL_PX.tag) / 2 > lanes.width ? -1 : 1,
      y0: y - h / 2,
      y1: y + h / 2,
      cell,
      until: cell.broken ? undefined : broken?.known,
    };
  });
}
