/**
 * Places the words that say whom each copy of a twin talks to.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 */

import { box } from "./boxes.js";
import { TEXT_LINE_PX } from "./label-placement.js";
import { lifelinesOf, PHONE_PX } from "./lifelines.js";
import { bothCopies, partnersOf } from "../../run/twins.js";
import { plural } from "../../text/format.js";
import { sideText } from "../../text/twins.js";

/** Between the words and a lifeline, or the edge of the paper. */
const AWAY_PX = 10;

/** A lifeline forks so far above the event that makes its node a twin. */
export const FORK_PX = 18;

/** Each copy has its words on its outer side. Without room there, they stand below each other.
 * @param {Marks} marks @param {number} seq of the event that sets the sides
 * @param {Map<string, string[][]>} twins the sides of all twins in that tick */
export function sideCaptions({ events, nodes, lanes, scale, settings: { measure, width } }, seq, twins) {
  const { node } = events[seq];
  const [left, right] = [lanes.axis + AWAY_PX, lanes.width - AWAY_PX];
  const title = (/** @type {string} */ id) => nodes.find((one) => one.id === id)?.title ?? id;
  const placed = bothCopies(node ?? "").map((copy, side) => {
    const partners = partnersOf(copy, twins, lanes.ids);
    const outer =
      side === 0 ? lanes.ids.slice(0, lanes.ids.indexOf(copy)) : lanes.ids.slice(lanes.ids.indexOf(copy) + 1);
    const isThisSide = width >= PHONE_PX && outer.length > 1 && outer.join() === partners.join();
    const named = sideText(title(copy), isThisSide ? ["this side"] : partners.map(title));
    const fits = measure(named) <= Math.min(right, width) - left;
    const text = fits ? named : sideText(title(copy), [plural(partners.length, "node")]);
    const w = measure(text);
    const wished = lifelinesOf(lanes, copy)[side] + (side === 0 ? -1 : 1) * (w / 2 + AWAY_PX);
    return { text, w, wished, x: Math.max(Math.min(wished, right - w / 2), left + w / 2) };
  });
  const isStacked = placed.some(({ x, wished }) => x !== wished);
  return placed.map(({ text, x, w }, side) => ({
    text,
    words: box(x, scale.y[seq] + (isStacked ? side : 0.5) * TEXT_LINE_PX, w, TEXT_LINE_PX),
  }));
}
