/**
 * Places the lifelines across the diagram.
 *
 * @typedef {object} Lanes
 * @property {string[]} ids
 * @property {Map<string, number>} x the copies of a twin stand on both sides of its column; see `xAt`
 * @property {Map<string, number>} column the middle of each node's head
 * @property {(id: string) => number} splitOf the event from which a node has two lifelines, or Infinity
 * @property {number} axis width of the time axis on the left
 * @property {boolean} margin whether the names of phases have room left of the first one
 * @property {number} start where the first one stands
 * @property {number} gap between two neighbours
 * @property {number} twinGap between the two copies of a twin
 * @property {number} width of the whole paper
 * @property {"row"|"staggered"} heads staggered ones stand in two rows, and are two gaps wide
 */

import { isPartial } from "../../run/cut-links.js";
import { bothCopies, identity, isSecondCopy } from "../../run/twins.js";

export const AXIS_PX = { wide: 62, narrow: 48 };
/** A diagram narrower than this has the narrow axis. */
export const PHONE_PX = 520;
const NARROWEST = 80;
/** Where the height is short, one row of heads is worth closer lifelines. */
const NARROWEST_IF_LOW = 74;
const WIDEST = 380;
/** From this distance of the lifelines on, a status has room on one line. */
const WIDE_HEADS_PX = 172;
/** Lifelines stand up to so much closer if that brings all of them into sight. */
const SQUEEZE_PX = 14;

/** On a phone, lifelines under staggered heads may stand so close. */
const STAGGERED_PX = 36;
/** The gap that a word needs in a head's tightest type, against its width as a label. */
const HEAD_PER_WORD = 0.85;
/** The distance of a twin's copies, in gaps. They are closer to each other than to the copy of a neighbour. */
const TWIN_GAPS = 0.48;

/** The names of phases get a margin only while lifelines stay so far apart. */
const GAP_BESIDE_MARGIN_PX = 104;
/** The names get up to so much more than they ask for, if the heads stay wide. */
const SPARE_PX = 36;

/** How far the lifelines move right to leave some room between the axis and the first of them.
 * @param {number} wanted @param {number} room for all @param {number} count of lifelines */
const shiftFor = (wanted, room, count) => Math.max(Math.ceil((2 * count * wanted - room) / (2 * count - 1)), 0);

/** @param {string[]} ids @param {number} width of what is in sight
 * @param {{narrowest?: number, nameRoom?: number, word?: number, isLow?: boolean, events?: import("../../types.js").WireEvent[]}} [needs]
 *   `narrowest`: between neighbours, whose heads then stay in one row; `nameRoom`: what the names of phases ask for;
 *   `word`: the width of the longest word in a title, as a label
 * @returns {Lanes} */
export function placeLanes(ids, width, { narrowest, nameRoom = 0, word = 0, isLow = false, events = [] } = {}) {
  const axis = width < PHONE_PX ? AXIS_PX.narrow : AXIS_PX.wide;
  const nodes = ids.filter((id) => !isSecondCopy(id));
  const count = Math.max(nodes.length, 1);
  const whole = Math.max(width - axis, 0);
  const wished = Math.max(shiftFor(nameRoom, whole, count),
    Math.min(shiftFor(nameRoom + SPARE_PX, whole, count), whole - count * WIDE_HEADS_PX));
  const margin = nameRoom > 0 && width >= PHONE_PX && (whole - wished) / count >= GAP_BESIDE_MARGIN_PX;
  const shift = margin ? wished : 0;
  const usual = isLow ? NARROWEST_IF_LOW : NARROWEST;
  const isCrowded = whole / count < Math.max(usual - SQUEEZE_PX, word * HEAD_PER_WORD);
  const { gap, first, across, heads } = spread(count, whole - shift, isCrowded && width < PHONE_PX && !narrowest, narrowest ?? usual);
  const start = Math.round(axis + shift + first);
  const aside = Math.floor((gap * TWIN_GAPS) / 2);
  const twins = ids.filter(isSecondCopy).map(identity);
  const column = new Map(ids.map((id) => [id, start + gap * nodes.indexOf(identity(id))]));
  const x = new Map([...column].map(([id, at]) => [id, at + aside * (twins.includes(id) ? -1 : Number(isSecondCopy(id)))]));
  const splitOf = splitFinder(events, twins);
  return { ids, x, column, splitOf, axis, margin, start, gap, twinGap: 2 * aside, width: axis + shift + across, heads };
}

/** @param {number} count of columns @param {number} room px @param {boolean} mayStagger @param {number} narrowest
 * @returns {{gap: number, first: number, across: number, heads: Lanes["heads"]}} */
function spread(count, room, mayStagger, narrowest) {
  const even = Math.floor(room / count);
  const fits = even >= narrowest - SQUEEZE_PX;
  // The first of the staggered heads reaches over the axis; the last needs half a gap more.
  const close = Math.min(Math.floor(room / (count + 0.5)), 2 * AXIS_PX.narrow);
  if (mayStagger && close >= STAGGERED_PX) return { gap: close, first: close / 2, across: room, heads: "staggered" };
  const gap = fits ? Math.min(even, WIDEST) : narrowest;
  const across = Math.max(gap * count, room);
  return { gap, first: (across - gap * (count - 1)) / 2, across, heads: "row" };
}

/** @param {import("../../types.js").WireEvent[]} events which grow in place @param {string[]} twins
 * @returns {Lanes["splitOf"]} */
function splitFinder(events, twins) {
  const splits = new Map();
  let read = 0;
  return (id) => {
    for (; splits.size < twins.length && read < events.length; read += 1) {
      const { node, sides, at } = events[read];
      if (sides && !splits.has(node)) splits.set(node, at === 0 ? 0 : read);
    }
    return splits.get(identity(id)) ?? Infinity;
  };
}

/** Where a lifeline is at an event. Until a node becomes a twin, it is in the middle of its column.
 * @param {Lanes} lanes @param {string | null | undefined} id @param {number | null} seq null: at the end */
export const xAt = (lanes, id, seq) => (id ? ((seq ?? Infinity) < lanes.splitOf(id) ? lanes.column : lanes.x).get(id) : undefined);

/** Lifelines strictly between two places.
 * @param {Lanes} lanes @param {number} a @param {number} b */
export function lifelinesBetween(lanes, a, b) {
  const [left, right] = [Math.min(a, b) + 1, Math.max(a, b) - 1];
  const found = [];
  for (const x of lanes.x.values()) if (left <= x && x <= right) found.push(x);
  return found;
}

/** The lifelines of a node from left to right; a twin has two. @param {Lanes} lanes @param {string} id of either copy */
export const lifelinesOf = (lanes, id) => bothCopies(id).flatMap((copy) => lanes.x.get(copy) ?? []);

/** The width that a mark on a lifeline may have. @param {Lanes} lanes @param {string} id */
export const roomAt = (lanes, id) => (lifelinesOf(lanes, id).length > 1 ? lanes.twinGap : lanes.gap);

/** The middle of the gap on the right of a node. @param {Lanes} lanes @param {string} id */
export const gapAfter = (lanes, id) => (lanes.column.get(id) ?? 0) + lanes.gap / 2;

/** The lifelines of two nodes that are nearest to each other. @param {Lanes} lanes @param {string[]} link */
export function facingLifelines(lanes, link) {
  const [from, to] = link.map((id) => lifelinesOf(lanes, id));
  return from[0] < to[0] ? [from[from.length - 1], to[0]] : [from[0], to[to.length - 1]];
}

/** The wall of a single link stands in the gap beside its first node. @param {Lanes} lanes @param {string[]} link */
export function linkWall(lanes, link) {
  const [from, to] = link.map((id) => lanes.column.get(id) ?? 0);
  return from + (Math.sign(to - from) * lanes.gap) / 2;
}

/** Where a complete partition runs: the middle of every gap whose neighbours are in different groups.
 * @param {Lanes} lanes @param {string[][]} groups */
export function partitionLines(lanes, groups) {
  if (isPartial(groups, lanes.ids)) return [];
  const side = (/** @type {string} */ id) => groups.findIndex((group) => group.includes(identity(id)));
  return lanes.ids.slice(1).flatMap((id, index) => {
    const left = lanes.ids[index];
    return side(left) === side(id) ? [] : [gapAfter(lanes, left)];
  });
}
