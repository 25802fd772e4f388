/**
 * Places the line of a partition on the map: each of its points is equally far from the nearest
 * nodes on both sides. A partial partition has a line along each of its links instead.
 *
 * @typedef {import("./node-positions.js").Point} Point
 * @typedef {import("./arrangement.js").Places} Places
 */

import { isPartial, linksBetween } from "../run/cut-links.js";
import { identity } from "../run/twins.js";

const CELL = 24;

/** @param {string[][]} groups @param {string} id */
const sideOf = (groups, id) => groups.findIndex((group) => group.includes(identity(id)));

/** The side to which a point belongs: that of the nearest node.
 * @param {Places} places @param {string[][]} groups @param {Point} point */
export function sideAt({ at }, groups, { x, y }) {
  let best = { away: Infinity, side: -1 };
  for (const [id, node] of at) {
    const away = Math.hypot(node.x - x, node.y - y);
    if (away < best.away) best = { away, side: sideOf(groups, id) };
  }
  return best.side;
}

/** The nodes on one side of a wall that runs between the two nodes nearest to a point.
 * @param {Places} places @param {Point} point @returns {string[]} the side with the first node; empty without two nodes */
export function sideBeside({ at }, point) {
  const away = (/** @type {Point} */ a, /** @type {Point} */ b) => Math.hypot(a.x - b.x, a.y - b.y);
  const [one, other] = [...at.values()].sort((a, b) => away(a, point) - away(b, point));
  if (!other) return [];
  // A node that is equally far from both must not change sides by a rounding error.
  const sides = [...at].map(([id, node]) => ({ id, near: away(node, one) < away(node, other) + 1 }));
  return sides.filter(({ near }) => near === sides[0].near).map(({ id }) => id);
}

/** How much nearer a point is to one side than to the others.
 * @param {Places} places @param {Set<string>} inside @param {number} x @param {number} y */
function lead({ at }, inside, x, y) {
  let own = Infinity;
  let other = Infinity;
  for (const [id, node] of at) {
    const away = Math.hypot(node.x - x, node.y - y);
    if (inside.has(identity(id))) own = Math.min(own, away);
    else other = Math.min(other, away);
  }
  return other - own;
}

/** @typedef {{d: string, spots: Point[]}} Wall `spots`: where its label may stand, from the top */

/** @param {Places} places @param {string[][]} groups @returns {Wall} */
export function partitionLine(places, groups) {
  const lines = isPartial(groups, [...places.at.keys()])
    ? linksBetween(groups).map((link) => link.map((id) => places.at.get(id) ?? { x: 0, y: 0 }))
    : groups.slice(1).flatMap((group) => lineAround(places, new Set(group)));
  const ends = lines.map(([a, b]) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }));
  const px = (/** @type {Point} */ { x, y }) => `${Math.round(x)} ${Math.round(y)}`;
  return { d: joined(lines.map((line) => line.map(px))), spots: ends.sort((a, b) => a.y - b.y) };
}

/** One path for lines that touch, so that its dashes and corners are even. @param {string[][]} lines as their two ends */
function joined(lines) {
  const left = lines.filter(([a, b]) => a !== b);
  /** @param {string[]} chain grows at its end */
  function extend(chain) {
    for (;;) {
      const index = left.findIndex((line) => line.includes(chain[chain.length - 1]));
      if (index < 0) return chain;
      const [[a, b]] = left.splice(index, 1);
      chain.push(a === chain.at(-1) ? b : a);
    }
  }
  let d = "";
  for (let line = left.shift(); line; line = left.shift()) d += `M${extend(extend([...line]).reverse()).join("L")}`;
  return d;
}

/** Where the lead changes its sign, cell by cell. @param {Places} places
 * @param {Set<string>} inside @returns {[Point, Point][]} */
function lineAround(places, inside) {
  const columns = Math.ceil(places.width / CELL);
  const rows = Math.ceil(places.height / CELL);
  const field = Array.from({ length: rows + 1 }, (_, row) =>
    Array.from({ length: columns + 1 }, (__, column) =>
      lead(places, inside, column * CELL, row * CELL)));
  /** @type {[Point, Point][]} */
  const found = [];
  for (let row = 0; row < rows; row += 1) {
    for (let column = 0; column < columns; column += 1) {
      const ends = crossings(field, row, column);
      for (let at = 0; at + 1 < ends.length; at += 2) found.push([ends[at], ends[at + 1]]);
    }
  }
  return found;
}

/** @param {number[][]} field @param {number} row @param {number} column @returns {Point[]} */
function crossings(field, row, column) {
  const corners = [[0, 0], [1, 0], [1, 1], [0, 1]].map(([dx, dy]) => ({
    x: (column + dx) * CELL, y: (row + dy) * CELL, lead: field[row + dy][column + dx],
  }));
  return corners.flatMap((one, index) => {
    const other = corners[(index + 1) % 4];
    if (one.lead > 0 === other.lead > 0) return [];
    const t = one.lead / (one.lead - other.lead);
    return [{ x: one.x + t * (other.x - one.x), y: one.y + t * (other.y - one.y) }];
  });
}
