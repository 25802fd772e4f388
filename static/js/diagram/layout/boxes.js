/**
 * Boxes in the diagram, upright or turned, and whether two of them overlap.
 *
 * @typedef {{x: number, y: number, w: number, h: number, angle: number, isCaption?: boolean}} Box centre, size, radians
 * @typedef {{x0: number, y0: number, x1: number, y1: number}} Line
 */

/** @param {number} x @param {number} y @param {number} w @param {number} h @param {number} [angle]
 * @returns {Box} */
export const box = (x, y, w, h, angle = 0) => ({ x, y, w, h, angle });

/** Boxes that only touch do not meet, whatever rounding says. */
const TOUCH = 0.01;

/** How far a box reaches along a direction. @param {Box} b @param {number} ux @param {number} uy */
const reach = (b, ux, uy) => {
  const c = Math.cos(b.angle);
  const s = Math.sin(b.angle);
  return (b.w / 2) * Math.abs(ux * c + uy * s) + (b.h / 2) * Math.abs(uy * c - ux * s);
};

/** Whether a line between the two boxes can be drawn across the direction of an angle.
 * @param {Box} a @param {Box} b @param {number} angle */
function apart(a, b, angle) {
  const ux = Math.cos(angle);
  const uy = Math.sin(angle);
  const distance = Math.abs((a.x - b.x) * ux + (a.y - b.y) * uy);
  return distance + TOUCH >= reach(a, ux, uy) + reach(b, ux, uy);
}

/** @param {Box} a @param {Box} b */
export function meet(a, b) {
  if (a.angle === 0 && b.angle === 0) {
    return Math.abs(a.x - b.x) + TOUCH < (a.w + b.w) / 2 && Math.abs(a.y - b.y) + TOUCH < (a.h + b.h) / 2;
  }
  const far = (a.w + a.h + b.w + b.h) / 2;
  if (Math.abs(a.x - b.x) > far || Math.abs(a.y - b.y) > far) return false;
  const turns = a.angle === b.angle ? [a.angle] : [a.angle, b.angle];
  return !turns.some((angle) => apart(a, b, angle) || apart(a, b, angle + Math.PI / 2));
}

/** Most lines are: that is seen without turning anything. @param {Line} line @param {Box} b */
function isFar({ x0, y0, x1, y1 }, b) {
  const r = (b.w + b.h) / 2;
  return (y0 < b.y - r && y1 < b.y - r) || (y0 > b.y + r && y1 > b.y + r)
    || (x0 < b.x - r && x1 < b.x - r) || (x0 > b.x + r && x1 > b.x + r);
}

/** Whether a line passes through a box: in the box's own frame, neither an edge of the box nor the
 * line itself separates the two. Placing labels spends most of its time here, so it allocates nothing.
 * @param {Line} line @param {Box} b */
export function crosses(line, b) {
  if (isFar(line, b)) return false;
  const c = Math.cos(b.angle);
  const s = Math.sin(b.angle);
  const halfX = (line.x1 - line.x0) / 2;
  const halfY = (line.y1 - line.y0) / 2;
  const awayX = line.x0 + halfX - b.x;
  const awayY = line.y0 + halfY - b.y;
  const along = Math.abs(halfX * c + halfY * s);
  const across = Math.abs(halfY * c - halfX * s);
  return Math.abs(awayX * c + awayY * s) < b.w / 2 + along
    && Math.abs(awayY * c - awayX * s) < b.h / 2 + across
    && Math.abs(awayX * halfY - awayY * halfX) < (b.w * across + b.h * along) / 2;
}

/** How high a box is once turned. @param {Box} b */
export const height = (b) => (b.angle === 0 ? b.h : 2 * reach(b, 0, 1));
