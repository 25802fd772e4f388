// The layout of a state view during a step. All steps of a story share one frame, without the columns that none fills.
import { fitRows, foldAt } from "./step-rows.js";
import { stretched, stretchedPlace } from "./stretch.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {import("../wire.js").ViewGroup} ViewGroup */
/** @typedef {import("./stretch.js").Range} Range */
/** @typedef {import("./views-at.js").Frame} Frame */
/**
 * @typedef {object} Room
 * @property {number} [height] px that the picture should not exceed at its natural size
 * @property {number} [aspect] the width of the main picture's place, divided by its height
 */

const SLOTS = /^(slots|empty row)\b/;
/** For a ring, and the mark of a violation. */
const MARGIN_PX = 6;
const WIDER_GAP_MAX_PX = 44;

/** Gives the function that arranges the view at any event of the step.
 * @param {StateView} finished at the end of the step @param {StateView[]} story at the end of each step
 * @param {string[]} ringed @param {Room} room @returns {(view: StateView) => StateView & {frame: Frame}} */
export function stepLayout(finished, story, ringed, room) {
  const all = [finished, ...story];
  const filled = Math.max(...all.map(filledWidth)) || finished.size[0];
  const width = Math.min(filled + MARGIN_PX, Math.max(...all.map(({ size }) => size[0])));
  const tallest = Math.max(...all.map(splitOf));
  const gapsMax = Math.max(1, ...all.map((view) => gapsOf(view, filled).length));
  const gaps = gapsOf(finished, filled);
  const wider = Math.min(Math.max(((room.aspect ?? 0) * tallest - width) / gapsMax, 0), WIDER_GAP_MAX_PX);
  const isDag = all.some(hasBlocks);
  /** @type {Range[]} */
  const across = wider > 0 ? gaps.map(([from, to]) => [from, to, to - from + wider]) : [];
  const split = splitOf(finished);
  const body = new Map([...finished.groups].filter(([, { at }]) => at[1] < split));
  const { shrunk, folded } = room.height ? fitRows(body, split, ringed, room.height) : { shrunk: [], folded: [] };
  const down = [...shrunk, ...folded];
  const frame = {
    width: width + (isDag ? wider * gapsMax : 0),
    height: room.height ? stretchedPlace(split, down) : tallest,
    footer: Math.max(...(room.height ? [finished] : all).map((view) => view.size[1] - splitOf(view))),
  };

  /** @param {string} key @param {ViewGroup} group @returns {[string, ViewGroup][]} */
  function arranged(key, group) {
    const [x, y] = group.at;
    if (y >= split) return [[key, { ...group, at: [x, stretchedPlace(y, down)] }]];
    if (key !== "headings" && folded.some(([from, to]) => from <= y && y < to)) return [];
    const trimmed = withinWidth(key, group, filled);
    return [[key, across.length + down.length > 0 ? stretched(trimmed, across, down) : trimmed]];
  }

  return (view) => {
    const groups = new Map([...view.groups].flatMap(([key, group]) => arranged(key, group)));
    for (const [from] of folded) groups.set(`fold rows ${from}`, foldAt(stretchedPlace(from, down)));
    return { ...view, groups, frame, size: [view.size[0], stretchedPlace(view.size[1], down)] };
  };
}

/** The height at which the footer begins. @param {StateView} view */
export const splitOf = ({ groups, size }) => groups.get("footer")?.at[1] ?? size[1];

/** @param {StateView} view */
const hasBlocks = ({ groups }) => [...groups.values()].some(({ related }) => related);

/** Where the last cell ends, if only empty slots follow it; else the whole width. @param {StateView} view */
function filledWidth({ groups, size }) {
  const named = [...groups.values()].filter(({ name }) => name);
  const right = Math.max(0, ...named.map(({ at, size }) => at[0] + (size?.[0] ?? 0)));
  const hasSpareSlots = [...groups].some(
    ([key, { at, shapes }]) => SLOTS.test(key) && shapes?.boxes?.some(([x]) => at[0] + x > right),
  );
  return hasSpareSlots ? right : size[0];
}

/** @param {string} key @param {ViewGroup} group @param {number} width @returns {ViewGroup} */
function withinWidth(key, group, width) {
  const { boxes = [], lines = [], texts = [] } = group.shapes ?? {};
  const right = width - group.at[0];
  if (SLOTS.test(key)) return { ...group, shapes: { boxes: boxes.filter(([x, , wide]) => x + wide / 2 <= right + 1) } };
  if (key === "headings") return { ...group, shapes: { ...group.shapes, texts: texts.filter(([x]) => x < right) } };
  if (key !== "rule") return group;
  return { ...group, shapes: { lines: lines.map(([x1, y1, x2, ...rest]) => [x1, y1, Math.min(x2, right), ...rest]) } };
}

/** The spaces between the columns of a Dag, in which its edges run.
 * @param {StateView} view @param {number} right @returns {[from: number, to: number][]} */
function gapsOf({ groups }, right) {
  const width = [...groups.values()].find(({ related }) => related)?.size?.[0];
  if (!width) return [];
  const places = [...groups].filter(([key, { related, at }]) => (related || SLOTS.test(key)) && at[0] < right);
  const lefts = [...new Set(places.map(([, { at }]) => at[0]))].sort((a, b) => a - b);
  return lefts.slice(1).map((left, at) => [lefts[at] + width, left]);
}
