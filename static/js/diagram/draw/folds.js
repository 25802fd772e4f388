/**
 * Draws the bands that stand for folded ticks, and above unfolded ones the button that folds them again.
 *
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/view.js").View} View
 * @typedef {{key: string, fold: number, y: number, text: string, closed: boolean, stage: string}} Shown
 */

import { ALL_FOLDS, foldText, restWords } from "../../run/folds.js";
import { html, reconcile, setAttributes, svg, write } from "../../ui/svg.js";
import { BAND_PX } from "../layout/time-scale.js";

/** Half a wave of a band's edge. */
const WAVE_PX = { wide: 7, high: 3 };

/** @param {import("./layers.js").Frame} frame @param {Marks} marks @param {View} view
 * @param {number} from @param {number} to */
export function drawFolds({ folds, layers }, marks, view, from, to) {
  const { axis, width } = marks.lanes;
  const shown = foldsIn(marks, view, from - BAND_PX, to + BAND_PX);
  const keyOf = (/** @type {Shown} */ { key }) => key;
  reconcile(
    layers.bands,
    shown.filter(({ closed }) => closed),
    keyOf,
    () => svg("path", { class: "dg-fold-band", d: outline(axis, width) }),
    (path, { y }) => setAttributes(path, { transform: `translate(0 ${y})` }),
    () => `${axis} ${width}`,
  );
  reconcile(folds, shown, keyOf, makeButton, (element, { fold, y, text, closed, stage }) => {
    const { style } = /** @type {HTMLElement} */ (element);
    Object.assign(style, { top: `${y}px`, left: `${axis}px`, width: closed ? `${width - axis}px` : "" });
    write(element.children[0], closed ? text : "Fold");
    setAttributes(element, {
      "aria-expanded": String(!closed),
      "aria-label": closed ? text : `Fold ${text}`,
      "data-seq": fold,
      "data-stage": stage,
    });
  });
}

const makeButton = () => html("button", { type: "button", class: "dg-fold" }, [html("span")]);

/** @param {Marks} marks @param {View} view @param {number} top @param {number} foot @returns {Shown[]} */
function foldsIn({ folds, scale, events }, { count, spoilers, unfolded }, top, foot) {
  const isShown = (/** @type {{from: number}} */ { from }) =>
    scale.y[from] >= top && scale.y[from] <= foot && (spoilers || from < count);
  const bands = folds.parts.filter((part) => part.sort !== "round" && isShown(part));
  const open = unfolded.has(ALL_FOLDS) ? [] : folds.all.filter((fold) => unfolded.has(fold.from) && isShown(fold));
  return [...bands, ...open.map((fold) => ({ ...fold, sort: "open", fold: fold.from }))].map(
    ({ sort, fold, from, to }) => ({
      key: sort === "rest" ? `rest ${fold}` : String(fold),
      fold,
      y: scale.y[from],
      text: foldText(events, { from, to: spoilers ? to : Math.min(to, count) }, sort === "rest" ? restWords(events, { from, to }) : undefined),
      closed: sort !== "open",
      stage: from >= count ? "future" : "done",
    }),
  );
}

/** @param {number} left @param {number} right */
function outline(left, right) {
  const { wide, high } = WAVE_PX;
  const halves = Math.max(Math.round((right - left) / wide), 1);
  const edge = (/** @type {number} */ by) => `q${by / 2} ${-high} ${by} 0${`t${by} 0`.repeat(halves - 1)}`;
  const step = (right - left) / halves;
  return `M${left} ${-BAND_PX / 2}${edge(step)}v${BAND_PX}${edge(-step)}z`;
}

/** For a step of a tour that leaves out quiet messages. @param {Element} notice
 * @param {string} label of those that are left out @param {boolean} shown on request */
export function drawQuietNotice(notice, label, shown) {
  const [sentence, button] = notice.children;
  setAttributes(notice, { hidden: !label && !shown });
  write(sentence, label && `Routine messages (“${label}”) are hidden.`);
  write(button, shown ? "Hide routine messages" : "Show");
  setAttributes(button, { "aria-label": shown ? null : "Show routine messages" });
}

/** @param {Element} layer @param {(from: number) => void} fold @param {AbortSignal} signal */
export function listenToFolds(layer, fold, signal) {
  /** @param {Event} event */
  function listen(event) {
    const band = /** @type {Element} */ (event.target).closest(".dg-fold");
    if (!band) return;
    event.stopPropagation();
    if (event.type === "click") fold(Number(band.getAttribute("data-seq")));
  }
  for (const type of ["pointerdown", "click"]) layer.addEventListener(type, listen, { signal });
}
