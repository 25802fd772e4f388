// Draws the numbers of the faults at the diagram's margin. The latest one that has scrolled
// away stays in the corner above them. A close-up has the numbers of the steps there.
import { html, reconcile, setAttributes } from "../../ui/svg.js";
import { AXIS_PX } from "../layout/lifelines.js";
import { shownPartitions } from "../layout/rounds-and-faults.js";

/** @typedef {Pick<import("../../run/account.js").Line, "key" | "number" | "text" | "seq" | "count">} Row */

/** From the middle of one number to that of the next, at least. */
const STEP_PX = 22;
/** From the latest event to the middle of the playhead's tag. */
const TAG_BELOW_PX = 5;
const RIGHT_PX = { wide: 23, narrow: 16, narrowWithTwoDigits: 19 };

/** Heights at which numbers cover neither each other nor the playhead's tag. Numbers that crowd stand around
 * their height, but above the playhead as far as the paper allows, because what lies below it may be out of sight.
 * @param {number[]} wanted ascending @param {number} tag */
export function spread(wanted, tag) {
  const beside = (/** @type {number} */ y, /** @type {number} */ step) =>
    Math.abs(y - tag) < STEP_PX - 1 ? tag + step : y;
  const [ys, lowered] = [[...wanted], [...wanted]];
  for (let at = 1; at < ys.length; at += 1) lowered[at] = Math.max(wanted[at], lowered[at - 1] + STEP_PX);
  for (let at = ys.length - 2; at >= 0; at -= 1) ys[at] = Math.min(wanted[at], ys[at + 1] - STEP_PX);
  for (const [at, y] of ys.entries()) ys[at] = Math.min((y + lowered[at]) / 2, wanted[at] <= tag ? tag : Infinity);
  for (let at = ys.length - 1; at >= 0; at -= 1)
    ys[at] = beside(Math.min(ys[at], (ys[at + 1] ?? Infinity) - STEP_PX), -STEP_PX);
  for (const [at, y] of ys.entries()) ys[at] = beside(Math.max(y, (ys[at - 1] ?? -STEP_PX / 2) + STEP_PX), STEP_PX);
  return ys;
}

/** @param {Row} row */
const makeNumber = ({ number, text }) => html("span", { class: "fault-number", title: text }, [String(number)]);

/** @param {Row} row */
const signOf = ({ number, text }) => `${number} ${text}`;

/** Keeps the faults that a short version shows. A cause whose own tick is left out stands where it acts.
 * @param {import("../layout/layout-types.js").Marks} marks @param {import("../layout/view.js").View} view
 * @param {ReadonlySet<number>} shown @param {boolean} isBugTagged whether the bug has its number at its step */
function rowsOfShortVersion(marks, { faultRows, short, story }, shown, isBugTagged) {
  const ticks = new Set([...shown].map((seq) => marks.events[seq]?.at));
  const cuts = shownPartitions(marks, story).map(({ fromSeq }) => fromSeq);
  const rows = [];
  for (const row of faultRows) {
    const acts = short?.causes.find(([number]) => number === row.number)?.[1];
    const isBug = acts !== undefined && row.changes.length === 0 && acts === short?.bug;
    // The bug is the first of the list, so in the margin it would stand out of order.
    if (isBug && isBugTagged) continue;
    const isDrawn = shown.has(row.seq) || cuts.includes(row.seq);
    if (row.changes.length > 0 && (isDrawn || (acts !== undefined && ticks.has(marks.events[row.seq]?.at))))
      rows.push(row);
    else if (acts !== undefined) rows.push({ ...row, seq: acts });
  }
  return rows;
}

/** Each step ends at its number. @param {import("../layout/view.js").CloseUp} closeUp @param {ReadonlySet<number>} shown */
function rowsOfSteps({ steps }, shown) {
  const first = Math.min(...shown);
  return steps
    .filter(({ count }) => count > first)
    .map(({ number, count }) => ({ key: `step ${number}`, number, text: `Step ${number}`, seq: count - 1, count }));
}

/** @param {import("../layout/layout-types.js").Marks} marks @param {import("../layout/view.js").View} view
 * @param {Element} remarks their layer @returns {Row[]} */
function rowsOf(marks, view, remarks) {
  const { only } = marks.scale;
  if (!only) return view.faultRows;
  if (view.closeUp) return rowsOfSteps(view.closeUp, only.events);
  return rowsOfShortVersion(marks, view, only.events, remarks.querySelector(".dg-bug-tag circle") !== null);
}

/** @param {import("./layers.js").Frame} frame @param {import("../layout/layout-types.js").Marks} marks
 * @param {import("../layout/view.js").View} view @param {{from: number, to: number}} range what is drawn
 * @param {number} top of what is in sight
 * @returns {{y: number, right: number}[]} where the numbers in the margin stand */
export function drawFaultNumbers({ faultNumbers, earlierFault, layers }, marks, view, range, top) {
  const { scale, lanes } = marks;
  const placed = rowsOf(marks, view, layers.remarks)
    .filter(({ seq }) => seq < scale.times.length && (view.spoilers || seq < view.count))
    .map((row) => ({ row, y: scale.y[row.seq] }))
    .sort((a, b) => a.y - b.y);
  const tag = view.rate > 0 || view.closeUp ? Infinity : scale.times[view.count - 1] + TAG_BELOW_PX;
  for (const [at, y] of spread(
    placed.map((one) => one.y),
    tag,
  ).entries())
    placed[at].y = y;
  // A number that the heads would cut counts as scrolled away.
  const edge = top + STEP_PX / 2;
  const drawn = placed.filter((one) => one.y >= edge && one.y <= range.to);
  reconcile(
    faultNumbers,
    drawn,
    ({ row }) => row.key,
    ({ row }) => makeNumber(row),
    (number, one) => {
      setAttributes(number, { "data-count": one.row.count });
      /** @type {HTMLElement} */ (number).style.top = `${one.y}px`;
    },
    ({ row }) => signOf(row),
  );
  const above = placed
    .filter((one) => one.y < edge)
    .slice(-1)
    .map(({ row }) => row);
  reconcile(
    earlierFault,
    above,
    ({ key }) => key,
    makeNumber,
    (number, { count }) => setAttributes(number, { "data-count": count }),
    signOf,
  );
  return drawn.map(({ row, y }) => ({ y, right: rightEdge(row.number, lanes.axis) }));
}

/** As account.css places it. @param {number} number @param {number} axis its width */
function rightEdge(number, axis) {
  if (axis === AXIS_PX.wide) return RIGHT_PX.wide;
  return number < 10 ? RIGHT_PX.narrow : RIGHT_PX.narrowWithTwoDigits;
}

/** @param {import("./layers.js").Frame} frame @param {(count: number) => void} seek @param {AbortSignal} signal */
export function listenToFaultNumbers({ faultNumbers, earlierFault }, seek, signal) {
  for (const root of [faultNumbers, earlierFault]) {
    // The axis below would scrub.
    root.addEventListener("pointerdown", (event) => event.stopPropagation(), { signal });
    root.addEventListener(
      "click",
      (event) => {
        event.stopPropagation();
        const count = /** @type {Element} */ (event.target).getAttribute("data-count");
        if (count) seek(Number(count));
      },
      { signal },
    );
  }
}
