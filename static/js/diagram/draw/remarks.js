/**
 * Draws what explains a problem: the remarks, a band behind each lie and bug that causes it, and a ring around each
 * side of a loss or an inconsistency. A violation has its own marks.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/remarks.js").Remark} Remark
 * @typedef {import("../../wire.js").ShortVersion} ShortVersion
 */

import { reconcile, svg } from "../../ui/svg.js";
import { SMALLER, TEXT_LINE_PX } from "../layout/label-placement.js";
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

/** @param {string[]} lines @param {number} top of the first line */
const textLines = (lines, top) =>
  lines.map((text, index) => svg("text", { y: top + (index + 0.5) * TEXT_LINE_PX, dy: "0.34em" }, [text]));

/** @param {Remark} remark @param {Marks["settings"]["measure"]} measure */
function bugTag({ box, lines: [tag, ...name], number }, measure) {
  const [width, radius] = [measure(tag) * SMALLER + BUG_PX.ends, BUG_PX.height / 2];
  const indent = number ? BUG_PX.number : 0;
  const left = -(indent + width) / 2;
  const disc = [svg("circle", { cx: radius, r: radius }), svg("text", { x: radius, dy: "0.35em" }, [String(number)])];
  return [
    svg("g", { class: "dg-bug-tag", transform: `translate(${left} ${radius - box.h / 2})` }, [
      ...(number ? disc : []),
      svg("rect", { x: indent, y: -radius, width, height: BUG_PX.height, rx: radius }),
      svg("text", { x: indent + width / 2, dy: "0.35em" }, [tag]),
    ]),
    ...textLines(name, BUG_PX.height - box.h / 2),
  ];
}

/** Draws a line from a remark to its step, if it could be taken for that of another step. @param {Remark} remark */
function pointer({ box: { x, y, w, h }, step }) {
  if (!step) return [];
  const [dx, dy] = [step.x - x, step.y - y];
  const [x1, y1] = [Math.min(Math.max(dx, -w / 2), w / 2), Math.min(Math.max(dy, -h / 2), h / 2)];
  const length = Math.hypot(dx - x1, dy - y1);
  if (dy === 0 || length <= DOT_PX) return [];
  const share = 1 - DOT_PX / 2 / length;
  return [svg("line", { x1, y1, x2: x1 + (dx - x1) * share, y2: y1 + (dy - y1) * share })];
}

/** @param {Remark} remark @param {Marks["settings"]["measure"]} measure */
function makeRemark(remark, measure) {
  const { kind, seq, lines, box } = remark;
  const transform = `translate(${box.x.toFixed(1)} ${box.y.toFixed(1)}) rotate(${((box.angle * 180) / Math.PI).toFixed(1)})`;
  const words = kind === "bug" ? bugTag(remark, measure) : textLines(lines, -box.h / 2);
  return svg("g", { class: "dg-remark", "data-kind": kind, "data-seq": seq, transform }, [
    ...pointer(remark),
    ...words,
  ]);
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

/** @param {Marks} marks @param {ShortVersion} short */
function sideRings(marks, short) {
  const { events, lanes, scale, byKey } = marks;
  const rings = [];
  for (const seq of short.sides) {
    const cell = byKey.get(`cell ${seq}`);
    const x = xAt(lanes, events[seq].node, seq);
    // In a close-up, a reader would look in the caption for the meaning of a ring around nothing.
    if (x === undefined || !isPlaced(marks, seq) || (scale.only?.faint && !cell)) continue;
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
  redraw(layers.sides, short && short.harm[0] !== "Broken" ? sideRings(marks, short) : [], (ring) =>
    svg("rect", { class: "dg-side-ring", rx: DOT_PX + 1, ...ring }),
  );
  redraw(layers.remarks, remarks, (remark) => makeRemark(remark, marks.settings.measure));
}
