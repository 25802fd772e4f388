// Draws the numbers of the faults at the diagram's margin. The latest one that has scrolled
// away stays in the corner above them. A close-up has the numbers of the steps there.
import { html, reconcile, setAttributes } from "../../ui/svg.js";
import { AXIS_PX } from "../layout/lifelines.js";

/** @typedef {Pick<import("../../run/account.js").Line, "key" | "number" | "text" | "seq" | "count">} Row */

/** From the middle of one number to that of the next, at least. */
const STEP_PX = 22;
/** From the latest event to the middle of the playhead's tag. */
const TAG_BELOW_PX = 5;
const RIGHT_PX = { wide: 23, narrow: 16, narrowWithTwoDigits: 19 };

/** Heights at which numbers cover neither each other nor the playhead's tag. They move up as far as the paper
 * allows, because what lies below the playhead may be out of sight.
 * @param {number[]} wanted ascending @param {number} tag */
export function spread(wanted, tag) {
  const beside = (/** @type {number} */ y, /** @type {number} */ step) =>
    Math.abs(y - tag) < STEP_PX - 1 ? tag + step : y;
  const ys = [...wanted];
  for (let at = ys.length - 1; at >= 0; at -= 1)
    ys[at] = beside(Math.min(ys[at], (ys[at + 1] ?? Infinity) - STEP_PX), -STEP_PX);
  for (const [at, y] of ys.entries()) ys[at] = beside(Math.max(y, (ys[at - 1] ?? -STEP_PX / 2) + STEP_PX), STEP_PX);
  return ys;
}

/** @param {Row} row */
const makeNumber = ({ number, text }) => html("span", { class: "fault-number", title: text }, [String(number)]);

/** @param {Row} row */
const signOf = ({ number, text }) => `${number} ${text}`;

/** Keeps the faults that a short version shows, and moves each cause to where it acts.
 * @param {import("../layout/view.js").View} view @param {ReadonlySet<number>} shown */
function rowsOfShortVersion({ faultRows, short }, shown) {
  const rows = [];
  for (const row of faultRows) {
    const acts = short?.causes.find(([number]) => number === row.number)?.[1];
    if (acts !== undefined) rows.push({ ...row, seq: acts });
    else if (row.changes.length > 0 && shown.has(row.seq)) rows.push(row);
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

/** @param {import("../layout/view.js").View} view @param {import("../layout/scale-types.js").Only} [only] @returns {Row[]} */
function rowsOf(view, only) {
  if (!only) return view.faultRows;
  return view.closeUp ? rowsOfSteps(view.closeUp, only.events) : rowsOfShortVersion(view, only.events);
}

/** @param {import("./layers.js").Frame} frame @param {import("../layout/layout-types.js").Marks} marks
 * @param {import("../layout/view.js").View} view @param {{from: number, to: number}} range what is drawn
 * @param {number} top of what is in sight
 * @returns {{y: number, right: number}[]} where the numbers in the margin stand */
export function drawFaultNumbers({ faultNumbers, earlierFault }, { scale, lanes }, view, range, top) {
  const placed = rowsOf(view, scale.only)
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
