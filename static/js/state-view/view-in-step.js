// Fits the state view to its place during a step; see watch-view.css.
import { inLayoutOf } from "./moving-view.js";
import { stepLayout } from "./step-layout.js";
import { viewsAt } from "./views-at.js";
import { isDrawn } from "../ui/skip-unchanged.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {NonNullable<import("../store.js").State["step"]>} Step */

/** Of the window's height, for the picture below a phone's diagram. */
const BELOW_SHARE = 0.25;
/** Of the main picture's place; its question and its legend have the rest. */
const MAIN_SHARE = 0.75;

/** @param {HTMLElement} container @param {HTMLElement} heading @param {() => void} redraw */
export function createStepView(container, heading, redraw) {
  const { body, documentElement } = container.ownerDocument;
  /** @type {ReturnType<typeof stepLayout>} */
  let arrange;
  /** @type {ReturnType<typeof arrange> | undefined} */
  let arranged;

  // Not within the observer's call, because the dock's height follows the picture's.
  const resized = new ResizeObserver(() => arranged && requestAnimationFrame(redraw));
  for (const box of [container, heading]) resized.observe(box);

  /** @param {Step} step @returns {import("./step-layout.js").Room} */
  function roomFor({ picture }) {
    if (picture === "view") return { aspect: container.clientWidth / (MAIN_SHARE * container.clientHeight || 1) };
    return body.dataset.views === "below" ? { height: BELOW_SHARE * documentElement.clientHeight } : {};
  }

  /** @param {Step | null | undefined} step @param {import("../types.js").WireEvent[]} events
   * @param {StateView} finished the view at the end of the step @param {StateView | undefined} now */
  return (step, events, finished, now) => {
    if (!step) {
      arranged = undefined;
      return finished;
    }
    const room = roomFor(step);
    if (!isDrawn(resized, step, finished, events.length, room.aspect, room.height) || !arranged) {
      const story = step.story.flatMap(({ count }) => viewsAt(events, Math.max(count, 1)).get(finished.id) ?? []);
      const known = story.filter(({ omitted, size }) => !omitted && size[1] > 0);
      arrange = stepLayout(finished, known, step.view === finished.id ? step.cells : [], room);
    }
    if (!isDrawn(arrange, now) || !arranged) arranged = arrange(inLayoutOf(now, finished));
    if (room.height) body.style.setProperty("--step-view-height", `${heading.offsetHeight + arranged.frame.height}px`);
    return arranged;
  };
}
