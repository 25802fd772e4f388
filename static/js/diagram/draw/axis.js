/**
 * Draws the time axis: a number for each tick with events, a short mark for each quiet tick, and the
 * text of the playhead's flag.
 *
 * @typedef {import("../layout/scale-types.js").TickMark} TickMark
 */

import { ticksIn } from "../layout/rounds-and-faults.js";
import { flagOf } from "../../run/causal-steps.js";
import { reconcile, setAttributes, svg, write } from "../../ui/svg.js";

/** The flag hides a number this near, or half of the number would look out. */
const FLAG_PX = 17;
/** The same for the number of a fault. */
const FAULT_PX = 12;
const MARK_PX = { numbered: 7, quiet: 4 };
const NUMBER_INSET_PX = MARK_PX.numbered + 3;
const DIGIT_PX = 7;
/** Closer marks would merge into a line, so a very long wait has fewer marks than ticks. */
const CLOSEST_PX = 2;
const TARGET_PX = 22;

/** @param {import("./layers.js").Frame} frame @param {import("../layout/layout-types.js").Marks} marks
 * @param {import("../layout/view.js").View} view
 * @param {{from: number, to: number}} range what is drawn @param {number} flag its height
 * @param {{y: number, right: number}[]} faults their numbers */
export function drawAxis({ ticks, pointer }, marks, view, { from, to }, flag, faults) {
  const { axis } = marks.lanes;
  const shown = ticksIn(marks, from, to).filter(({ y }) => view.spoilers || y <= to);
  const isCovered = (/** @type {TickMark} */ { y }) => Math.abs(y - flag) <= FLAG_PX;
  // Late in a run, a fault's number would cover the first digits, and the rest would read as another tick.
  const isCut = (/** @type {TickMark} */ { y, at }) => faults.some((fault) =>
    Math.abs(y - fault.y) <= FAULT_PX && fault.right > axis - NUMBER_INSET_PX - String(at).length * DIGIT_PX);
  reconcile(ticks, shown, ({ at }) => String(at), (tick) => makeTick(tick, axis, !marks.scale.steps),
    (group, tick) => setAttributes(group, { "data-covered": isCovered(tick) || isCut(tick) }),
    (tick) => `${tick.y} ${tick.from} ${tick.quiet} ${axis} ${!marks.scale.steps}`);
  // The flag takes over the number that it covers. At the end of a run it covers none.
  const atEnd = view.trace.done && view.count >= marks.events.length - 1 && !view.spot && !marks.scale.steps;
  const running = marks.live && view.rate > 0 && !view.spot && !marks.scale.steps;
  write(pointer, running || (atEnd && !shown.some(isCovered)) ? "now" : String(flagOf(marks, view)));
}

/** @param {TickMark} tick @param {number} axis its width @param {boolean} selectable */
function makeTick({ y, at, quiet, from }, axis, selectable) {
  const length = Math.min(quiet, Math.floor((y - from) / CLOSEST_PX));
  const marks = Array.from({ length }, (_, n) =>
    `M${axis} ${(from + ((y - from) * (n + 1)) / (length + 1)).toFixed(1)}h${-MARK_PX.quiet}`);
  return svg("g", {}, [
    svg("path", { class: "dg-quiet-ticks", d: marks.join("") }),
    svg("path", { class: "dg-tick-mark", d: `M${axis} ${y}h${-MARK_PX.numbered}` }),
    svg("g", { "data-tick": selectable ? at : null }, [
      svg("rect", {
        class: "dg-tick-target", y: y - TARGET_PX / 2, width: axis - MARK_PX.numbered, height: TARGET_PX, rx: 4,
      }),
      svg("text", { class: "dg-tick", x: axis - NUMBER_INSET_PX, y, dy: "0.34em" }, [String(at)]),
    ]),
  ]);
}
