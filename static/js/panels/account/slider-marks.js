// The numbers of the faults on the slider, and its dotted parts for folds.
import { isFault } from "../../run/account.js";
import { closedFolds } from "../../run/folds.js";
import { byId, inputById } from "../../ui/dom.js";
import { reconcile } from "../../ui/svg.js";
import { faultNumber } from "./number.js";

/** From the middle of one number to that of the next, at least. */
const STEP_PX = 21;
/** A pointer that has moved further has dragged the slider. */
const CLICK_PX = 4;
/** The numbers take at most this share of the slider; the earliest are left out. */
const SHARE_MAX = 0.75;
/** A narrower fold would show no dot. */
const FOLD_MIN_PX = 9;
/** The track begins so far left of the numbers' box: half of the thumb. */
const THUMB_RADIUS_PX = 9;

/** Moves places apart, and keeps them within the width.
 * @param {number[]} places ascending, in px @param {number} width */
function movedApart(places, width) {
  const moved = [...places];
  for (let at = 1; at < moved.length; at += 1) moved[at] = Math.max(moved[at], moved[at - 1] + STEP_PX);
  return moved.map((place, at) => Math.min(place, width - (moved.length - 1 - at) * STEP_PX));
}

/** @param {import("../../store.js").Store} store @param {(count: number) => void} seek */
export function createSliderMarks(store, seek) {
  const [root, slider] = [byId("marks"), inputById("scrubber")];
  let [width, pressedAt] = [0, 0];
  /** @type {{row: import("../../run/account.js").Line, x: number}[]} */
  let shown = [];

  function draw() {
    const { account, trace } = store.get();
    const told = account.lines.filter(isFault).sort((a, b) => a.count - b.count);
    const fitting = told.slice(Math.max(told.length - Math.floor((SHARE_MAX * width) / STEP_PX), 0));
    const places = movedApart(
      fitting.map((one) => Math.round((one.count / trace.events.length) * width)),
      width,
    );
    shown = fitting.map((row, at) => ({ row, x: places[at] }));
    reconcile(
      root,
      shown,
      ({ row }) => row.key,
      ({ row }) => faultNumber(row),
      (number, { x }) => /** @type {HTMLElement} */ (number).style.setProperty("left", `min(${x}px, 100%)`),
      ({ row }) => String(row.number),
    );
  }

  function drawFolds() {
    const state = store.get();
    const px = (/** @type {number} */ count) => Math.round((count / state.trace.events.length) * width);
    const layers = closedFolds(state)
      .filter(({ from, to }) => px(to - from) >= FOLD_MIN_PX)
      .map(({ from, to }) => `var(--gaps) ${px(from) + THUMB_RADIUS_PX}px 0 / ${px(to - from)}px 100% no-repeat`)
      .join(", ");
    if (layers !== slider.style.getPropertyValue("--folds")) slider.style.setProperty("--folds", layers);
  }

  // The numbers let the pointer through, so that the slider can be dragged from everywhere.
  slider.addEventListener("pointerdown", ({ clientX }) => (pressedAt = clientX));
  slider.addEventListener("click", ({ clientX, detail }) => {
    const at = clientX - root.getBoundingClientRect().left;
    const hit = shown.find(({ x }) => Math.abs(x - at) <= STEP_PX / 2);
    if (hit && detail > 0 && Math.abs(clientX - pressedAt) <= CLICK_PX) seek(hit.row.count);
  });
  new ResizeObserver(([{ contentRect }]) => {
    width = contentRect.width;
    draw();
    drawFolds();
  }).observe(root);
  store.watch(["trace", "count", "spoilers", "unfolded"], drawFolds);
  store.watch(["account", "trace"], draw);
}
