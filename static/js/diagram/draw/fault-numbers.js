// Draws the numbers of the faults at the diagram's margin. The latest one that has scrolled
// away stays in the corner above them.
import { html, reconcile, setAttributes } from "../../ui/svg.js";

/** @typedef {import("../../run/account.js").Line} Line */

/** From the middle of one number to that of the next, at least. */
const STEP_PX = 22;

/** @param {Line} row */
const makeNumber = ({ number, text }) => html("span", { class: "fault-number", title: text }, [String(number)]);

/** @param {Line} row */
const signOf = ({ number, text }) => `${number} ${text}`;

/** @param {import("./layers.js").Frame} frame @param {import("../layout/layout-types.js").Marks} marks
 * @param {import("../layout/view.js").View} view @param {{from: number, to: number}} range what is drawn
 * @param {number} top of what is in sight */
export function drawFaultNumbers({ faultNumbers, earlierFault }, { scale }, view, range, top) {
  const placed = view.faultRows
    .filter(({ seq }) => seq < scale.times.length && (view.spoilers || seq < view.count))
    .map((row) => ({ row, y: scale.y[row.seq] }))
    .sort((a, b) => a.y - b.y);
  for (let at = 1; at < placed.length; at += 1) placed[at].y = Math.max(placed[at].y, placed[at - 1].y + STEP_PX);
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
