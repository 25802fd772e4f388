// Gives ranges of a view's picture another length. Texts keep their size, and what lies beyond a range moves.

/** @typedef {import("../wire.js").ViewGroup} ViewGroup */
/** @typedef {[from: number, to: number, length: number]} Range ranges must not overlap */

/** Lower boxes are badges on a cell's edge, which keep their size. */
const BADGE_MAX_PX = 13;

/** @param {number} place @param {Range[]} ranges */
export const stretchedPlace = (place, ranges) =>
  ranges.reduce((sum, [from, to, length]) => {
    const passed = Math.min(Math.max((place - from) / (to - from), 0), 1);
    return sum + passed * (length - (to - from));
  }, place);

/** @param {ViewGroup} group @param {Range[]} across @param {Range[]} down @returns {ViewGroup} */
export function stretched(group, across, down) {
  const [left, top] = [stretchedPlace(group.at[0], across), stretchedPlace(group.at[1], down)];
  const toX = (/** @type {number} */ x) => stretchedPlace(group.at[0] + x, across) - left;
  const toY = (/** @type {number} */ y) => stretchedPlace(group.at[1] + y, down) - top;
  const { boxes = [], lines = [], paths = [], texts = [] } = group.shapes ?? {};
  const isRound = boxes.length > 0 && isCircle(boxes[0]);
  const height = toY(group.size?.[1] ?? 0);
  // A circle stays one, so its width follows its height.
  const inX = isRound && group.size ? (/** @type {number} */ x) => (x * height) / (group.size?.[1] || 1) : toX;
  return {
    ...group,
    at: [left, top],
    size: group.size && [inX(group.size[0]), height],
    shapes: {
      boxes: boxes.map((box) => stretchedBox(box, inX, toY)).filter((box) => box[3] > 0),
      lines: lines.map(([x1, y1, x2, y2, ...rest]) => [inX(x1), toY(y1), inX(x2), toY(y2), ...rest]),
      paths: paths.map(([x, y, path, ...rest]) => [x, toY(y), group.ends ? stretchedEdges(path, toX) : path, ...rest]),
      texts: texts.map(([x, y, ...rest]) => [inX(x), toY(y), ...rest]),
    },
  };
}

/** @typedef {Required<import("../wire.js").ViewShapes>["boxes"][number]} Box */

/** @param {Box} box */
const isCircle = ([, , width, height, , , , radius]) => width === height && 2 * radius >= height;

/** @param {Box} box @param {(x: number) => number} toX @param {(y: number) => number} toY @returns {Box} */
function stretchedBox(box, toX, toY) {
  const [x, y, width, height, ...rest] = box;
  if (height <= BADGE_MAX_PX) return [toX(x), toY(y), width, height, ...rest];
  const [left, right, top, bottom] = [toX(x - width / 2), toX(x + width / 2), toY(y - height / 2), toY(y + height / 2)];
  const newWidth = isCircle(box) ? bottom - top : right - left;
  return [left + newWidth / 2, (top + bottom) / 2, newWidth, bottom - top, ...rest];
}

/** The edges of a Dag have only the commands M, l, h and q; see protocols/views/layout/dag_edges.py.
 * @param {string} path @param {(x: number) => number} toX */
function stretchedEdges(path, toX) {
  let pen = 0;
  return path.replace(/([Mlhq])([-\d. ]+)/g, (_, command, numbers) => {
    /** @type {number[]} */
    const given = numbers.split(" ").map(Number);
    const from = command === "M" ? 0 : pen;
    pen = from + given[command === "q" ? 2 : 0];
    return command + given.map((one, at) => (at % 2 ? one : toX(from + one) - toX(from))).join(" ");
  });
}
