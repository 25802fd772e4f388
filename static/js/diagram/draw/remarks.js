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
import { box, meet } from "../layout/boxes.js";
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

/** @param {Remark} remark */
const pointer = ({ box: { x, y }, pointer: line }) =>
  line ? [svg("line", { x1: line.x0 - x, y1: line.y0 - y, x2: line.x1 - x, y2: line.y1 - y })] : [];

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
    if (x === undefined || !isPlaced(marks, seq) || (scale.only?.isCloseUp && !cell)) continue;
    const [y, w, h] = cell?.type === "mark" ? [cell.y, cell.w, cell.y1 - cell.y0] : [scale.y[seq], DOT_PX, DOT_PX];
    rings.push(box(x, y, w + 2 * RING_PX, h + 2 * RING_PX));
  }
  return rings;
}

/** @param {Frame} frame @param {Marks} marks @param {ShortVersion | null} short @param {Remark[]} remarks
 * @param {import("../layout/boxes.js").Box[]} captions */
export function drawRemarks({ layers }, marks, short, remarks, captions) {
  const { axis, width } = marks.lanes;
  const bands = (short ? causeBands(marks, short) : []).map(({ top, foot }) => ({
    x: axis,
    y: top,
    width: width - axis,
    height: foot - top,
  }));
  redraw(layers.causes, bands, (band) => svg("rect", { class: "dg-cause-band", ...band }));
  const rings = short && short.harm[0] !== "Broken" ? sideRings(marks, short) : [];
  // A ring lies over the dots of messages, unless it would then strike a caption.
  for (const isBelow of [true, false]) {
    const some = rings.filter((ring) => captions.some((caption) => meet(ring, caption)) === isBelow);
    redraw(isBelow ? layers.sides : layers.rings, some, ({ x, y, w, h }) =>
      svg("rect", { class: "dg-side-ring", rx: DOT_PX + 1, x: x - w / 2, y: y - h / 2, width: w, height: h }),
    );
  }
  redraw(layers.remarks, remarks, (remark) => makeRemark(remark, marks.settings.measure));
}
