/**
 * Draws the bars of lasting statuses. A bar that has begun says only what is known at the playhead.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../layout/status-bars.js").Bar} Bar
 * @typedef {import("../layout/status-bars.js").BarLabel} BarLabel
 * @typedef {BarLabel & {lines: import("../layout/status-bars.js").TextLine[],
 *   hue: number|null}} Written
 */

import { TEXT_LINE_PX } from "../layout/label-placement.js";
import { laneEnd } from "../layout/rounds-and-faults.js";
import { barsIn, barTitle, inRetrospect, labelsOf, linesOf, piecesOf } from "../layout/status-bars.js";
import { periodAt } from "../../run/lasting-statuses.js";
import { reconcile, setAttributes, svg, write } from "../../ui/svg.js";

const HALF_WIDTH_PX = 4;

/** @param {Frame} frame @param {Marks} marks @param {View} view
 * @param {number} from @param {number} to @param {number} now the height of the playhead */
export function drawStatusBars({ layers }, marks, { count, spoilers }, from, to, now) {
  const bars = barsIn(marks, from, to).filter(({ period }) => spoilers || period.from < count);
  const knownOf = (/** @type {Bar} */ { period }) =>
    periodAt(period, marks.events, period.from < count ? count : Infinity);
  const pieces = bars.flatMap((bar) => piecesOf(marks, bar, spoilers ? Infinity : count));
  reconcile(layers.bars, pieces, ({ seq }) => String(seq), makeBar, (path, bar) => {
    const known = knownOf(bar);
    const open = bar.last && (bar.period.to === null || !(spoilers || known.over));
    setAttributes(path, {
      d: outline(bar, open ? laneEnd(marks) : bar.y1, open), "data-lasts": bar.status.lasts, "data-hue": bar.status.hue,
    });
    write(path.children[0], barTitle(known));
  });
  const isPast = (/** @type {BarLabel} */ { bar, box }) => bar.period.from < count && box.y - box.h / 2 <= now;
  /** While its status lasts, a label gives the reason at the playhead; otherwise only a reason that held throughout.
   * @param {BarLabel} label */
  function written(label) {
    const { bar: { period }, box } = label;
    const seen = isPast(label) ? count : Infinity;
    const above = (period.changes.findLast(({ seq }) => marks.scale.y[seq] <= box.y)?.seq ?? period.from) + 1;
    const known = periodAt(period, marks.events, seen);
    const status = isPast(label) && !known.over ? known.status
      : inRetrospect(period, periodAt(period, marks.events, above).status);
    return { ...label, hue: status.hue, lines: linesOf(marks, label, { ...known, status }) };
  }
  const labels = bars.flatMap((bar) => labelsOf(marks, bar, from, to))
    .filter((label) => spoilers || isPast(label)).map(written);
  reconcile(layers.statuses, labels, ({ key }) => key, makeLabel,
    (group, label) => setAttributes(group, { "data-stage": isPast(label) ? "done" : "future", "data-hue": label.hue }),
    ({ box, lines }) => JSON.stringify([box, lines]));
}

/** @param {Bar} bar */
const makeBar = ({ period }) => svg("path", { class: "dg-status-bar", "data-event": period.from }, [svg("title")]);

/** A bar whose status goes on ends in a point. @param {Bar} bar @param {number} y1 @param {boolean} open */
function outline({ x, y0 }, y1, open) {
  const shoulder = open ? y1 - HALF_WIDTH_PX : y1;
  return `M${x - HALF_WIDTH_PX} ${y0}H${x + HALF_WIDTH_PX}V${shoulder}L${x} ${y1}L${x - HALF_WIDTH_PX} ${shoulder}Z`;
}

/** @param {Written} label */
const makeLabel = ({ bar: { period }, box, side, lines }) => svg("g", {
  class: "dg-status-label", "data-lasts": period.changes[0].status.lasts, "data-event": period.from,
  "text-anchor": side < 0 ? "end" : "start",
}, lines.map(({ text, strong }, index) => svg("text", {
  x: box.x - (side * box.w) / 2, y: box.y + (index - (lines.length - 1) / 2) * TEXT_LINE_PX, dy: "0.34em",
  "data-strong": strong,
}, [text])));
