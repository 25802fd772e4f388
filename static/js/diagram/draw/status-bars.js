/**
 * Draws the bars of lasting statuses. A bar that has begun says only what is known at the playhead.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../layout/status-bars.js").Bar} Bar
 */

import { laneEnd } from "../layout/rounds-and-faults.js";
import { barsIn, barTitle, piecesOf } from "../layout/status-bars.js";
import { periodAt } from "../../run/lasting-statuses.js";
import { reconcile, setAttributes, svg, write } from "../../ui/svg.js";

const HALF_WIDTH_PX = 4;
/** Between the bars of two statuses that follow each other. */
const APART_PX = 4;

/** @param {Frame} frame @param {Marks} marks @param {View} view
 * @param {number} from @param {number} to @returns {Bar[]} the filled ones */
export function drawStatusBars({ layers }, marks, { count, spoilers }, from, to) {
  const bars = barsIn(marks, from, to).filter(({ period }) => spoilers || period.from < count);
  const knownOf = (/** @type {Bar} */ { period }) =>
    periodAt(period, marks.events, period.from < count ? count : Infinity);
  const pieces = bars.flatMap((bar) => piecesOf(marks, bar, spoilers ? Infinity : count));
  reconcile(layers.bars, pieces, ({ seq }) => String(seq), makeBar, (path, bar) => {
    const known = knownOf(bar);
    const open = bar.last && (bar.period.to === null || !(spoilers || known.over));
    const isFollowed = bar.last && marks.events[bar.period.to ?? -1]?.status?.lasts;
    const y1 = isFollowed ? Math.max(bar.y1 - APART_PX, bar.y0) : bar.y1;
    setAttributes(path, {
      d: outline(bar, open ? laneEnd(marks) : y1, open), "data-lasts": bar.status.lasts, "data-hue": bar.status.hue,
    });
    write(path.children[0], barTitle(known));
  });
  return pieces.filter(({ status }) => status.lasts === "holding");
}

/** @param {Bar} bar */
const makeBar = ({ period }) => svg("path", { class: "dg-status-bar", "data-event": period.from }, [svg("title")]);

/** A bar whose status goes on ends in a point. @param {Bar} bar @param {number} y1 @param {boolean} open */
function outline({ x, y0 }, y1, open) {
  const shoulder = open ? y1 - HALF_WIDTH_PX : y1;
  return `M${x - HALF_WIDTH_PX} ${y0}H${x + HALF_WIDTH_PX}V${shoulder}L${x} ${y1}L${x - HALF_WIDTH_PX} ${shoulder}Z`;
}
