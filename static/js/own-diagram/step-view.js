// Shows a step on a drawn diagram: its own events and messages stand out, and appear one after the other.
import { set } from "../ui/dom.js";
import { partsOf } from "./step-parts.js";

/** @param {HTMLElement} paper @param {import("../wire.js").Figure} figure
 * @param {Pick<import("../store.js").State, "step" | "movingCount">} state */
export function markStep(paper, figure, { step, movingCount = Infinity }) {
  const parts = step ? partsOf(figure, step) : new Map();
  const seqs = new Map([...figure.events, ...figure.messages].map(({ key, seq }) => [key, seq]));
  for (const one of paper.querySelectorAll("[data-of]")) {
    const key = one.getAttribute("data-of") ?? "";
    set(one, {
      "data-part": parts.get(key),
      "data-awaited": parts.get(key) === "own" && (seqs.get(key) ?? 0) >= movingCount,
    });
  }
}

/** If not all of the step fits, its beginning shows, but of the whole story its end.
 * @param {HTMLElement} scroller @param {number} headsHeight in px @param {boolean} isWhole */
export function scrollToStep(scroller, headsHeight, isWhole) {
  const boxes = [...scroller.querySelectorAll('.od-event[data-part="own"]')].map((one) => one.getBoundingClientRect());
  if (boxes.length === 0) return;
  const view = scroller.getBoundingClientRect();
  /** @param {number} first @param {number} last @param {number} start @param {number} end */
  const distance = (first, last, start, end) => Math.min((first + last - start - end) / 2, first - start);
  const side = (/** @type {"left" | "right" | "top" | "bottom"} */ name) => boxes.map((box) => box[name]);
  const bottom = Math.max(...side("bottom"));
  const down = distance(Math.min(...side("top")), bottom, view.top + headsHeight, view.bottom);
  scroller.scrollBy(
    distance(Math.min(...side("left")), Math.max(...side("right")), view.left, view.right),
    isWhole ? Math.max(down, bottom - view.bottom) : down,
  );
}
