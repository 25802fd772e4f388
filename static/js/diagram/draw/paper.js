/**
 * Sets the size of the diagram and draws the heads of its lifelines: enough for it to scroll.
 *
 * @typedef {import("./layers.js").Frame} Frame
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/view.js").View} View
 * @typedef {import("../../run/state.js").State} State
 */

import { drawHeads, headsOf } from "./lifeline-heads.js";
import { isDrawn } from "../../ui/skip-unchanged.js";
import { originOf } from "../../run/trace.js";
import { nodesAt } from "../../run/twins.js";
import { setAttributes } from "../../ui/svg.js";

/** @param {Frame} frame @param {Marks} marks @param {View} view @param {State} state */
export function drawPaper(frame, marks, view, state) {
  sizePaper(frame, marks, view);
  paintHeads(frame, marks, view, state);
}

/** @param {Frame} frame @param {Marks} marks @param {View} view */
export function sizePaper({ root, paper, sheet, heads, axis, ticks }, marks, view) {
  // A changed run first comes only up to its effect. A shorter paper would scroll back, and then forth again.
  const least = marks.live && !marks.done && originOf(marks.events) ? Number(sheet.getAttribute("height")) : 0;
  const size = { width: marks.lanes.width, height: Math.max(paperHeight(marks, view), least) };
  if (isDrawn(paper, marks.lanes, size.height, view.spoilers)) return;
  // The other sheets overflow instead: a new size makes the browser lay out all their texts again.
  setAttributes(sheet, size);
  setAttributes(ticks, { width: marks.lanes.axis, height: 1 });
  for (const each of [paper, heads]) each.style.width = `${size.width}px`;
  for (const each of [paper, axis]) each.style.height = `${size.height}px`;
  setAttributes(root, {
    "data-spoilers": view.spoilers ? "shown" : "hidden",
    "data-axis": marks.scale.steps ? "steps" : null,
    "data-blank": marks.lanes.ids.length === 0,
  });
}

/** @param {Frame} frame @param {Marks} marks @param {View} view @param {State} state */
function paintHeads(frame, marks, view, state) {
  const chosen = view.selection?.type === "node" ? view.selection.id : null;
  const heads = headsOf(nodesAt(view.trace.header, state), state).filter(({ id }) => marks.lanes.x.has(id));
  drawHeads(frame, heads, marks.lanes, chosen);
}

/** The original run may be the longer one. @param {Marks} marks @param {View} view */
export function paperHeight(marks, view) {
  const { previousRun, ghostCode } = view;
  const deep = ghostCode && previousRun?.shown ? ghostCode.layoutGhosts(marks, previousRun).bottom + 40 : 0;
  return Math.max(marks.height, deep);
}
