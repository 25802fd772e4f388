/**
 * Draws what explains a problem: the remarks, a band behind each lie and bug that causes it, and a ring around each
 * side of a conflict that no violation marks.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/remarks.js").Remark} Remark
 * @typedef {import("../../wire.js").ShortVersion} ShortVersion
 */

import { markedCells } from "../../run/marked-cells.js";
import { reconcile, svg } from "../../ui/svg.js";
import { TEXT_LINE_PX } from "../layout/label-placement.js";
import { xAt } from "../layout/lifelines.js";
import { BUG_PX, isPlaced } from "../layout/remarks.js";

/** A band reaches so far above and below its cause. */
const BAND_PX = 12;
/** Of a ring, beyond the cell that it surrounds. */
const RING_PX = 5;
const DOT_PX = 8;

/** Makes elements that never change; one that differs is made anew.
 * @template T @param {Element} layer @param {T[]} items @param {(item: T) => Element} make */
const redraw = (layer, items, make) =>
  reconcile(
    layer,
    items,
    (item) => JSON.stringify(item),
    make,
    () => undefined,
  );

/** @param {Remark} remark */
function bugTag({ box: { w, h }, lines, number }) {
  const [left, radius] = [-w / 2, h / 2];
  const tagWidth = w - BUG_PX.number;
  return [
    svg("circle", { cx: left + radius, r: radius }),
    svg("text", { class: "dg-remark-number", x: left + radius, dy: "0.35em" }, [String(number ?? "")]),
    svg("rect", { x: left + BUG_PX.number, y: -radius, width: tagWidth, height: h, rx: radius }),
    svg("text", { x: left + BUG_PX.number + tagWidth / 2, dy: "0.35em" }, lines),
  ];
}

/** @param {Remark} remark */
function makeRemark(remark) {
  const { kind, seq, lines, box } = remark;
  const line = (/** @type {string} */ text, /** @type {number} */ index) =>
    svg("text", { y: (index - (lines.length - 1) / 2) * TEXT_LINE_PX, dy: "0.34em" }, [text]);
  const transform = `translate(${box.x.toFixed(1)} ${box.y.toFixed(1)}) rotate(${((box.angle * 180) / Math.PI).toFixed(1)})`;
  const attributes = { class: "dg-remark", "data-kind": kind, "data-seq": seq, transform };
  return svg("g", attributes, kind === "bug" ? bugTag(remark) : lines.map(line));
}

/** Lists the heights of the lies and the bug among the causes. Bands that touch become one.
 * @param {Marks} marks @param {ShortVersion} short */
function causeBands(marks, short) {
  const { events, scale, byKey } = marks;
  /** @type {{top: number, foot: number}[]} */
  const bands = [];
  for (const seq of short.causes.map(([, acts]) => acts).sort((a, b) => a - b)) {
    if (!isPlaced(marks, seq) || !(seq === short.bug || events[seq].honest)) continue;
    const top = scale.y[seq] - BAND_PX;
    const end = seq === short.bug ? undefined : byKey.get(`message ${events[seq].message}`)?.y1;
    const foot = (end ?? scale.y[seq]) + BAND_PX;
    const last = bands.at(-1);
    if (last && top <= last.foot) last.foot = Math.max(last.foot, foot);
    else bands.push({ top, foot });
  }
  return bands;
}

/** Tells whether a violation has a cell at the step's node in its tick. @param {Marks} marks @param {number} seq */
function markedByViolation({ events }, seq) {
  const { node, at } = events[seq];
  for (const [marked, cells] of markedCells(events).added) {
    if (events[marked].node === node && events[marked].at === at && cells.some(({ broken }) => broken)) return true;
  }
  return false;
}

/** @param {Marks} marks @param {ShortVersion} short */
function sideRings(marks, short) {
  const { events, lanes, scale, byKey } = marks;
  const rings = [];
  for (const seq of short.sides) {
    if (markedByViolation(marks, seq)) continue;
    const cell = byKey.get(`cell ${seq}`);
    const x = xAt(lanes, events[seq].node, seq);
    if (x === undefined || !isPlaced(marks, seq)) continue;
    const [y, w, h] = cell?.type === "mark" ? [cell.y, cell.w, cell.y1 - cell.y0] : [scale.y[seq], DOT_PX, DOT_PX];
    rings.push({ x: x - w / 2 - RING_PX, y: y - h / 2 - RING_PX, width: w + 2 * RING_PX, height: h + 2 * RING_PX });
  }
  return rings;
}

/** @param {Frame} frame @param {Marks} marks @param {ShortVersion | null} short @param {Remark[]} remarks */
export function drawRemarks({ layers }, marks, short, remarks) {
  const { axis, width } = marks.lanes;
  const bands = (short ? causeBands(marks, short) : []).map(({ top, foot }) => ({
    x: axis,
    y: top,
    width: width - axis,
    height: foot - top,
  }));
  redraw(layers.causes, bands, (band) => svg("rect", { class: "dg-cause-band", ...band }));
  redraw(layers.sides, short ? sideRings(marks, short) : [], (ring) =>
    svg("rect", { class: "dg-side-ring", "data-broken": short?.harm[0] === "Broken", rx: DOT_PX + 1, ...ring }),
  );
  redraw(layers.remarks, remarks, makeRemark);
}
