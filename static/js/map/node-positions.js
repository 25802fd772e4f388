/**
 * Places the nodes on the map: on a ring, around a centre, or in rows.
 *
 * @typedef {import("../types.js").HeaderNode} HeaderNode
 * @typedef {{shape: string, rows: string[][]}} Layout as a protocol declares it: the roles in the
 *   middle of a ring or a star, or those of each row of layers
 * @typedef {{x: number, y: number}} Point
 */

import { identity, realNodes } from "../run/twins.js";

/** Neighbours on one ring are no closer, or there is a second ring. */
const CLOSEST = 34;
/** The widest that a ring may be, for its height. */
const FLAT = 1.7;
/** The depth of a row's arch, as a share of the distance between rows, and at most in px. */
const ARCH = { share: 0.35, px: 130 };

/** What a protocol that says nothing of it looks best as: rows for many roles, a star around the
 * only one of its role, else a ring.
 * @param {Layout|undefined} layout @param {HeaderNode[]} all @returns {Layout} */
export function shapeFor(layout, all) {
  if (layout?.shape) return layout;
  const nodes = realNodes({ nodes: all });
  const roles = [...new Set(nodes.map(({ role }) => role))];
  if (roles.length > 2) return { shape: "layers", rows: packed(roles) };
  const single = roles.filter((role) => nodes.filter((node) => node.role === role).length === 1);
  const star = roles.length === 2 && single.length === 1 && nodes.length > 3;
  return star ? { shape: "star", rows: [single] } : { shape: "ring", rows: [] };
}

/** A row for each role if they are few, else about as many rows as there are roles in each.
 * @param {string[]} roles */
function packed(roles) {
  const wide = roles.length > 4 ? Math.ceil(Math.sqrt(roles.length)) : 1;
  return Array.from({ length: Math.ceil(roles.length / wide) },
    (_, row) => roles.slice(row * wide, (row + 1) * wide));
}

/** @param {HeaderNode[]} nodes @param {Layout|undefined} declared @param {{width: number, height: number}} size
 * @param {{x: number, top: number, bottom: number}} margin from the edges to the outermost centres, px
 * @param {boolean} [sideways] whether layers follow each other from the left, and not from above
 * @returns {Point[]} in the order of the nodes */
export function nodePositions(nodes, declared, { width, height }, { x, top, bottom }, sideways = false) {
  const { shape, rows } = shapeFor(declared, nodes);
  const room = {
    x: width / 2, y: (top + height - bottom) / 2,
    rx: Math.max(width / 2 - x, 40), ry: Math.max((height - top - bottom) / 2, 40),
  };
  if (shape !== "layers") return around(nodes, shape, rows, room);
  if (!sideways) return inRows(nodes, rows, room);
  const turned = { x: room.y, y: room.x, rx: room.ry, ry: room.rx };
  return inRows(nodes, rows, turned).map((point) => ({ x: point.y, y: point.x }));
}

/** @typedef {{x: number, y: number, rx: number, ry: number}} Room */

/** @param {HeaderNode[]} nodes @param {string} shape @param {string[][]} rows @param {Room} room */
function around(nodes, shape, rows, room) {
  const middle = new Set(rows.flat());
  const star = shape === "star" && middle.size === 0 ? nodes[0]?.id : null;
  const inner = nodes.filter(({ id, role }) => identity(id) === star || middle.has(role));
  const centre = nodes.length - inner.length > 1 ? inner : [];
  const outer = nodes.filter((node) => !centre.includes(node));
  const ring = onRing(outer.length, room);
  const core = centre.length === 1 ? [{ x: room.x, y: room.y }]
    : onRing(centre.length, { ...room, rx: room.rx * 0.35, ry: room.ry * 0.35 });
  return filling(room, ring, nodes.map((node) => (centre.includes(node)
    ? core[centre.indexOf(node)] : ring[outer.indexOf(node)])));
}

/** Stretched so that the ring reaches from the upper edge to the lower.
 * @param {Room} room @param {Point[]} ring @param {Point[]} points */
function filling({ y, ry }, ring, points) {
  const heights = ring.map((point) => point.y);
  const low = Math.min(...heights);
  const high = Math.max(...heights);
  if (high - low < ry) return points;
  return points.map((point) => ({
    x: point.x, y: y - ry + (2 * ry * (point.y - low)) / (high - low),
  }));
}

/** From the top clockwise; where they would stand too close, by turns on rings inside each other.
 * @param {number} count @param {Room} room @returns {Point[]} */
function onRing(count, { x, y, rx, ry }) {
  if (count === 1) return [{ x, y }];
  const wide = Math.min(rx, ry * FLAT);
  const round = Math.PI * (wide + ry);
  const rings = Math.min(Math.max(Math.ceil((CLOSEST * count) / round), 1), 3);
  const turn = count === 2 ? 0 : Math.PI / 2;
  return Array.from({ length: count }, (_, index) => {
    const angle = (index / count) * 2 * Math.PI - turn - (count === 2 ? Math.PI : 0);
    const share = 1 - 0.22 * (index % rings);
    return { x: x + wide * share * Math.cos(angle), y: y + ry * share * Math.sin(angle) };
  });
}

/** Rows from above, each slightly arched so that a line along it passes beside its nodes.
 * @param {HeaderNode[]} nodes @param {string[][]} rows @param {Room} room */
function inRows(nodes, rows, room) {
  const named = new Set(rows.flat());
  const others = nodes.filter(({ role }) => !named.has(role)).map(({ role }) => role);
  const filled = [...rows, [...new Set(others)]]
    .map((roles) => nodes.filter(({ role }) => roles.includes(role)))
    .flatMap((row) => lines(row, Math.floor((2 * room.rx) / CLOSEST)));
  const step = filled.length > 1 ? (2 * room.ry) / (filled.length - 1) : 0;
  const widest = Math.max(...filled.map((row) => row.length), 2);
  const top = filled.length > 1 ? room.y - room.ry : room.y;
  /** @type {Map<string, Point>} */
  const at = new Map();
  filled.forEach((row, level) => row.forEach(({ id }, index) => {
    // The longest row reaches from edge to edge.
    const along = (((2 * (index + 0.5)) / row.length - 1) * widest) / (widest - 1);
    const depth = row.length > 2 ? Math.min((step || room.ry) * ARCH.share, ARCH.px) : 0;
    const low = depth * (level === 0 ? along ** 2 : (level === filled.length - 1 ? 0 : 0.5) - along ** 2);
    at.set(id, { x: room.x + Math.min(room.rx, room.ry * FLAT) * along, y: top + step * level + low });
  }));
  return nodes.map(({ id }) => at.get(id) ?? { x: room.x, y: room.y });
}

/** A row in as many lines as it needs. @param {HeaderNode[]} row @param {number} most */
const lines = (row, most) => Array.from({ length: Math.ceil(row.length / most) },
  (_, line) => row.slice(line * most, (line + 1) * most));

/** The nodes of a declared ring, in its order, without those in its middle. Empty for any other layout.
 * @param {Layout|undefined} declared @param {HeaderNode[]} nodes */
export const ringOf = (declared, nodes) => (declared?.shape === "ring"
  ? realNodes({ nodes }).filter(({ role }) => !declared.rows.flat().includes(role)).map(({ id }) => id) : []);

/** The least distance between two of them. @param {Point[]} points */
export function nearest(points) {
  let least = Infinity;
  points.forEach((one, index) => {
    for (const other of points.slice(index + 1)) {
      least = Math.min(least, Math.hypot(one.x - other.x, one.y - other.y));
    }
  });
  return least;
}
