// Where the boxes and arrows of the picture of accusations go. Lengths are px on a 1280×720 screen.

/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {width: number, height: number}} Box x and y are its centre */

export const WIDTH = 668;
export const HEIGHT = 566;
/** Up to this many nodes stand in a ring; more stand in two columns. */
const RING_NODES_MAX = 4;
const RING_BOX = { width: 280, height: 124 };
const COLUMN_WIDTH = 250;
const GAP = 8;
/** Arrows keep this far to one side, so that two nodes can accuse each other. */
const SIDE_OFFSET = 20;

/** One box for each node, without overlaps. @param {number} count @returns {Box[]} */
export function boxesFor(count) {
  if (count <= RING_NODES_MAX) {
    const ring = count === RING_NODES_MAX ? [[0.5, 0], [0, 0.5], [1, 0.5], [0.5, 1]] : [[0.5, 0.1], [0, 0.8], [1, 0.8]];
    return ring.slice(0, count).map(([across, down]) => placed(RING_BOX, across, down));
  }
  const rows = Math.ceil(count / 2);
  const size = { width: COLUMN_WIDTH, height: HEIGHT / rows - GAP };
  return Array.from({ length: count }, (_, index) => placed(size, index % 2, Math.floor(index / 2) / (rows - 1)));
}

/** @param {{width: number, height: number}} size @param {number} across 0 to 1 @param {number} down 0 to 1 */
const placed = ({ width, height }, across, down) =>
  ({ width, height, x: width / 2 + across * (WIDTH - width), y: height / 2 + down * (HEIGHT - height) });

/** Start, control point and end of a quadratic curve from one box to another that crosses no box.
 * @param {Box[]} boxes @param {number} from index @param {number} to index @returns {Point[]} */
export function arrowBetween(boxes, from, to) {
  const [source, target] = [boxes[from], boxes[to]];
  if (boxes.length <= RING_NODES_MAX) {
    const [start, end] = [exitPoint(source, target, SIDE_OFFSET), exitPoint(target, source, -SIDE_OFFSET)];
    return [start, { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 }, end];
  }
  // Each other node has its own place on a box's inner edge, and the box's own arrow the remaining one.
  const onInnerEdge = (/** @type {Box} */ { x, y, width, height }) => ({
    x: x + Math.sign(WIDTH / 2 - x) * (width / 2 + GAP / 2), y: y + height * ((from + 0.5) / boxes.length - 0.5),
  });
  const [start, end] = [onInnerEdge(source), onInnerEdge(target)];
  return [start, { x: WIDTH / 2, y: (start.y + end.y) / 2 }, end];
}

/** Where the line to a point leaves the box, if it is moved sideways by `offset`.
 * @param {Box} box @param {Point} towards @param {number} offset @returns {Point} */
function exitPoint(box, towards, offset) {
  const distance = Math.hypot(towards.x - box.x, towards.y - box.y);
  const [dx, dy] = [(towards.x - box.x) / distance, (towards.y - box.y) / distance];
  const [x, y] = [-dy * offset, dx * offset];
  const length = Math.min(
    ((box.width + GAP) / 2 - Math.sign(dx) * x) / Math.abs(dx),
    ((box.height + GAP) / 2 - Math.sign(dy) * y) / Math.abs(dy));
  return { x: box.x + x + length * dx, y: box.y + y + length * dy };
}
