/**
 * Finds a place for the label of an arrow, so that no two labels overlap.
 *
 * Tries many places along the arrow, the best first, on both sides of the line. A place that
 * meets another label or a chip is ruled out. A place that crosses lines costs something, and is
 * ruled out too when it crosses so many that nobody could say whose label it is. A label without
 * a place is marked `tight` and shown only while its arrow is selected or under the pointer.
 *
 * @typedef {import("./boxes.js").Box} Box
 * @typedef {import("./arrows.js").Way} Way
 * @typedef {import("./lifelines.js").Lanes} Lanes
 * @typedef {{text: string, x: number, y: number, angle: number, w: number, tight: boolean,
 *   word: string, isAcross?: boolean, shared?: string, replies?: {text: string, messages: import("../../types.js").StoryMessage[]},
 *   fields?: string[], margin?: {lines: string[], detail: string, mixed: boolean}}} Label `margin`: its lines there, for arrows of one or `mixed` hues;
 *   `fields`: the lines under the text, on a plate; `isAcross`: it has no place that is clearly its arrow's;
 *   `shared`: the key of the equal arrow whose label stands for it; `replies`: those that its text counts
 * @typedef {{box: Box, cost: number, isFurther?: boolean}} Place `isFurther`: another arrow fits between it and its own
 * @typedef {{boxes: Pick<import("./height-index.js").Shelves<Box>, "add"|"some">,
 *   lines: (y: number) => Way[], lanes: Lanes, keepsLabels?: boolean, isCloseUp?: boolean}} Ground `keepsLabels`: paper has no pointer to show them
 */

import { box, crosses, height, meet } from "./boxes.js";
import { lifelinesBetween } from "./lifelines.js";

/** Replies, chips and notes have 12 px; the measure is made for labels of 13 px. */
export const SMALLER = 12 / 13;
export const TEXT_LINE_PX = 15;
/** What a label is wider than its text. */
export const PAD = 6;
const OFF = 9;
/** So many times as far from its arrow, a long label passes the symbols at both ends. */
const FURTHER = 2.1;
/** Steeper arrows carry their label upright, on the line. */
const STEEP = { usual: 1, closeUp: Math.PI / 6 };
const COST = { line: 60, lane: 8, below: 1.2, away: 4, further: 12, upright: 20, touching: 120 };
const GOOD = 1.3;
/** Across more lines than these a label says nothing. */
const MOST_CROSSED = 3;
/** A line that passes through a label at a smaller angle, in radians, seems to carry it. */
const ALONG = 0.3;
/** The shares of an arrow at which a label may interrupt it, the best first. */
const ON_LINE = [0.3, 0.2, 0.4, 0.12, 0.5, 0.65, 0.8];
/** Where a close-up's label may stand at last: the shares of its arrow, and how far aside, in its own widths, and down. */
const ACROSS = { shares: [0.5, 0.35, 0.65, 0.2, 0.8], aside: [0, -0.25, 0.25, -0.5, 0.5], downPx: [0, -8, 8, -15, 15] };
/** So much of each end of an interrupted arrow stays visible. */
const END_PX = 12;
/** Among very many lines a label looks at so many, no more. */
export const MOST_LINES = 120;
/** A line can cross a label whose middle is so far above or below the line's ends. */
export const REACH_PX = 24;
/** A pale or dotted line counts as this share of an arrow. */
const FAINT_SHARE = 0.3;
/** The letters fill so much less than the box of their text. */
const EMPTY_PX = { w: 2, h: 3 };

/** Closer than this, two upright texts read as one. */
const APART_PX = { x: 8, y: 4 };

/** A reader still sees a text that stands so far away. */
const NEARBY_PX = 240;

/** @param {Map<string, number>} written the latest height of each text @param {string} text @param {number} y */
export const isRepeated = (written, text, y) => Math.abs(y - (written.get(text) ?? Infinity)) < NEARBY_PX;

/** @param {Box} b */
export const lettersOf = ({ x, y, w, h, angle }) => box(x, y, w - EMPTY_PX.w, h - EMPTY_PX.h, angle);

/** Lets later texts avoid a line. @param {import("./height-index.js").Shelves<Way>} ways @param {Way} line */
export const addLine = (ways, line) => ways.add(line, line.y0 - REACH_PX, line.y1 + REACH_PX);

/** @param {Label} label */
export const boxOf = ({ x, y, w, angle, margin, fields }) =>
  box(x, y, w, TEXT_LINE_PX * ((margin?.lines.length ?? 1) + (margin?.detail ? 1 : 0) + (fields?.length ?? 0)), angle);

/** @param {Way} way */
const slope = (way) => Math.atan2(way.y1 - way.y0, Math.abs(way.x1 - way.x0))
  * Math.sign(way.x1 - way.x0 || 1);

/** @param {Way} way @param {Ground} ground */
const isSteep = (way, { isCloseUp }) => Math.abs(slope(way)) > (isCloseUp ? STEEP.closeUp : STEEP.usual);

/** @param {Way} line @param {Box} b */
export const runsAlong = (line, b) => Math.abs(slope(line) - b.angle) < ALONG;

/** Stretches of the way between one lifeline and the next. @param {Way} way @param {Lanes} lanes */
function stretches(way, lanes) {
  const stops = [way.x0, ...lifelinesBetween(lanes, way.x0, way.x1), way.x1].sort((a, b) => a - b);
  const pairs = stops.slice(1).map((x, index) => ({ from: stops[index], to: x }));
  return way.x1 > way.x0 ? pairs : pairs.reverse();
}

/** So many stretches around the wished place are tried, of an arrow that spans many. */
const TRIED = 5;

/** @param {Way} way @param {Lanes} lanes @param {number} wish */
function likely(way, lanes, wish) {
  const all = stretches(way, lanes);
  const from = Math.round(wish * all.length - TRIED / 2);
  return all.slice(Math.max(Math.min(from, all.length - TRIED), 0)).slice(0, TRIED);
}

/** Where along the page the middle of the label may be: inside a stretch where it fits.
 * @param {Way} way @param {Lanes} lanes @param {number} w @param {number} wish */
function spots(way, lanes, w, wish) {
  const found = likely(way, lanes, wish).flatMap(({ from, to }) => {
    const slack = (to - from - w) / 2;
    const middle = (from + to) / 2;
    if (slack <= 4) return [0, 0.15, -0.15, 0.35, -0.35].map((share) => middle + share * (to - from));
    return [0, 0.45, -0.45, 0.85, -0.85].map((share) => middle + slack * share);
  });
  // A label that is longer than a stretch should not reach beyond the ends of an arrow that has room for it.
  const [least, most] = [Math.min(way.x0, way.x1) + w / 2, Math.max(way.x0, way.x1) - w / 2];
  return least < most ? [...new Set(found.map((x) => Math.min(Math.max(x, least), most)))] : found;
}

/** The boxes worth trying, with what each costs by itself; the wished share of the way first.
 * @param {Way} way @param {Ground} ground @param {number} w @param {number} wish
 * @param {boolean} close whether only places right beside the arrow will do
 * @returns {Place[]} */
function places(way, ground, w, wish, close) {
  const angle = slope(way);
  const steep = isSteep(way, ground);
  const run = way.x1 - way.x0;
  const sides = steep ? [0] : close ? [-1, 1] : [-1, 1, -FURTHER, FURTHER];
  const all = [];
  for (const x of spots(way, ground.lanes, steep ? w : w * Math.cos(angle), wish)) {
    const t = run ? (x - way.x0) / run : 0.5;
    for (const side of sides) {
      const isFurther = Math.abs(side) > 1;
      const cost = COST.away * Math.abs(t - wish) + (side > 0 ? COST.below : 0) + (isFurther ? COST.further : 0);
      all.push({ box: beside(way, t, angle, side, w, steep), cost, isFurther });
    }
  }
  return all.sort((a, b) => a.cost - b.cost);
}

/** @param {Way} way @param {number} t @param {number} angle @param {number} side
 * @param {number} w @param {boolean} steep */
function beside(way, t, angle, side, w, steep) {
  const x = way.x0 + t * (way.x1 - way.x0);
  const y = way.y0 + t * (way.y1 - way.y0);
  if (steep) return box(x, y, w, TEXT_LINE_PX);
  return box(x - Math.sin(angle) * OFF * side, y + Math.cos(angle) * OFF * side,
    w, TEXT_LINE_PX, angle);
}

/** @param {Box} b */
const top = (b) => b.y - height(b) / 2;
/** @param {Box} b */
const foot = (b) => b.y + height(b) / 2;

/** @param {Ground} ground @param {Box} b */
const meetsCaption = (ground, b) =>
  ground.boxes.some(top(b), foot(b), (other) => Boolean(other.isCaption) && meet(b, other));

/** A text never continues the line of a caption, and avoids being its next line. @param {Ground} ground @param {Box} b */
function costOfTouching(ground, { x, y, w, h }) {
  if (meetsCaption(ground, box(x, y, w + 2 * APART_PX.x, h - 2 * EMPTY_PX.h))) return Infinity;
  return meetsCaption(ground, box(x, y, w, h + 2 * APART_PX.y)) ? COST.touching : 0;
}

/** What a text costs at a place; infinite where it cannot stand.
 * @param {Ground} ground @param {Place} place @param {Way|null} own the arrow that the text belongs to
 * @param {number} mostCrossed */
function costHere(ground, { box: b, isFurther }, own, mostCrossed) {
  const half = (b.w / 2) * Math.cos(b.angle);
  const above = top(b);
  const below = 2 * b.y - above;
  if (b.x - half < ground.lanes.axis || b.x + half > ground.lanes.width || above < 0) return Infinity;
  let crossed = 0;
  // An arrow that passes nearer than the label's own counts as crossing it.
  const letters = isFurther && !ground.keepsLabels ? box(b.x, b.y, b.w, 2 * OFF * FURTHER - EMPTY_PX.h, b.angle) : lettersOf(b);
  const lines = ground.lines(b.y);
  for (let index = 0; index < Math.min(lines.length, MOST_LINES); index += 1) {
    const line = lines[index];
    if (line === own || line.y1 < above || line.y0 > below || !crosses(line, letters)) continue;
    crossed += line.faint ? FAINT_SHARE : 1;
    if (crossed > mostCrossed) return Infinity;
    if (own && !line.faint && runsAlong(line, b) && !ground.keepsLabels) return Infinity;
  }
  if (!isFree(ground, b)) return Infinity;
  const touching = own ? 0 : costOfTouching(ground, b);
  return touching + COST.line * crossed + COST.lane * lifelinesBetween(ground.lanes, b.x - half, b.x + half).length;
}

/** @param {Ground} ground @param {Place[]} all @param {Way|null} own @param {number} [mostCrossed]
 * @returns {Place} */
export function cheapest(ground, all, own, mostCrossed = MOST_CROSSED) {
  let best = { box: all[0].box, cost: Infinity };
  for (const place of all) {
    if (place.cost >= best.cost) break;
    const affordable = Math.min(mostCrossed, (best.cost - place.cost) / COST.line);
    const cost = place.cost + costHere(ground, place, own, affordable);
    if (cost < best.cost) best = { box: place.box, cost };
    if (best.cost <= GOOD) break;
  }
  return best;
}

/** The last resort: upright and touching the arrow, which fits between two rows of chips.
 * @param {Way} way @param {number} w @returns {Place[]} */
const upright = ({ x0, y0, x1, y1 }, w) => [0, -0.5, 0.5].flatMap((aside) => [0.5, 0.7, 0.3, 0.85].map((t) => ({
  box: box(x0 + t * (x1 - x0) + aside * w, y0 + t * (y1 - y0), w, TEXT_LINE_PX), cost: COST.upright,
})));

/** Beyond the end of a stub, which is too short to carry words.
 * @param {Way} way @param {number} w @returns {Place[]} */
const beyond = (way, w) => [0, 16, -16].map((dy) => ({
  box: box(way.x1 + Math.sign(way.x1 - way.x0) * (w / 2 + 8), way.y1 + dy, w, TEXT_LINE_PX),
  cost: Math.abs(dy) / 8,
}));

/**
 * @param {Way} way
 * @param {string} text
 * @param {number} width of the text
 * @param {number} wish the share of the way at which it would best stand; above 1: beyond it
 * @param {Ground} ground
 * @param {number} [mostCrossed] how many other arrows may pass through the label
 * @returns {Label}
 */
export function placeLabel(way, text, width, wish, ground, mostCrossed = MOST_CROSSED) {
  const w = width + PAD;
  // An arrow to a wall is short, so a label away from it would stand at the sender's other arrows.
  const close = mostCrossed <= 1 || Boolean(way.atWall && !ground.keepsLabels);
  const all = wish > 1 ? beyond(way, w)
    : [...places(way, ground, w, wish, close), ...close ? [] : upright(way, w)];
  return labelAt(cheapest(ground, all, way, mostCrossed), text, ground);
}

/** In the line itself. Among many arrows, only there it is clear whose label it is.
 * @param {Way} way @param {string} text @param {number} width @param {Ground} ground @param {number} [mostCrossed] */
export function placeOnLine(way, text, width, ground, mostCrossed) {
  const [w, angle] = [width + PAD, slope(way)];
  const isUpright = Boolean(ground.isCloseUp) && isSteep(way, ground);
  const least = ((isUpright ? TEXT_LINE_PX : w / 2) + END_PX) / Math.hypot(way.x1 - way.x0, way.y1 - way.y0);
  const all = ON_LINE.map((t, rank) =>
    ({ box: beside(way, Math.min(Math.max(t, least), 1 - least), angle, 0, w, isUpright), cost: least > 0.5 ? Infinity : rank }));
  return labelAt(cheapest(ground, all, way, mostCrossed), text, ground);
}

/** Upright on an arrow or touching it, however many others pass there. A close-up has no pointer to show a label.
 * @param {Way} way @param {string} text @param {number} width @param {Ground} ground */
export function placeAcrossArrows({ x0, y0, x1, y1 }, text, width, ground) {
  const w = width + PAD;
  const [left, right] = [ground.lanes.axis + w / 2 + 1, ground.lanes.width - w / 2 - 1];
  const all = ACROSS.shares.flatMap((t) => ACROSS.aside.flatMap((aside) => ACROSS.downPx.map((down) => {
    const x = Math.min(Math.max(x0 + t * (x1 - x0) + aside * w, left), right);
    const cost = COST.upright * (Math.abs(t - 0.5) + Math.abs(aside)) + COST.away * Math.abs(down);
    return { box: box(x, y0 + t * (y1 - y0) + down, w, TEXT_LINE_PX), cost };
  })));
  return labelAt(cheapest(ground, all.sort((a, b) => a.cost - b.cost), null, Infinity), text, ground);
}

/** The ground on the sender's side of the wall at which a message ends. @param {Ground} ground @param {Way} way
 * @returns {Ground} */
export const sendersSide = (ground, { x0, x1, atWall }) =>
  (atWall ? { ...ground, lanes: { ...ground.lanes, [x1 > x0 ? "width" : "axis"]: x1 } } : ground);

/** Upright at the start of an arrow: above it, or on the other side of the sender's lifeline.
 * @param {Way} way @param {string} text @param {number} width @param {Ground} ground @param {boolean} mayBeBehind */
export function placeAtSender({ x0, y0, x1 }, text, width, ground, mayBeBehind) {
  const [w, side] = [width + PAD, Math.sign(x1 - x0) || 1];
  const behind = x0 - side * (w / 2 + 2 * OFF);
  const all = [[x0 + (side * w) / 2, y0 - OFF], ...mayBeBehind ? [[behind, y0], [behind, y0 - OFF]] : []]
    .map(([x, y], cost) => ({ box: box(x, y, w, TEXT_LINE_PX), cost }));
  return labelAt(cheapest(ground, all, null, 0), text, ground);
}

/** A label at the given place, which it occupies unless the place is ruled out.
 * @param {Place} place @param {string} text @param {Ground} ground @returns {Label} */
export function labelAt({ box: b, cost }, text, ground) {
  const tight = cost === Infinity;
  if (!tight) occupy(ground, b);
  return { text, x: b.x, y: b.y, angle: b.angle, w: b.w, tight, word: "" };
}

/** Where a tight label shows: above the middle of its arrow. @param {Way} way */
export function middleOf(way) {
  const { x, y, angle } = beside(way, 0.5, slope(way), -1, 0, Math.abs(slope(way)) > STEEP.usual);
  return { x, y, angle };
}

/** Takes room for something that stands where it must. @param {Ground} ground @param {Box} b */
export const occupy = (ground, b) => ground.boxes.add(b, top(b), foot(b));

/** Whether nothing stands there yet. @param {Ground} ground @param {Box} b */
export const isFree = (ground, b) =>
  !ground.boxes.some(top(b), foot(b), (other) => meet(b, other));

/** The ground with more boxes on it. What is placed there leaves the given ground unchanged.
 * @param {Ground} ground @param {Box[]} taken @returns {Ground} */
export function avoiding(ground, taken) {
  const own = [...taken];
  return { ...ground, boxes: {
    add: (one) => void own.push(one),
    some: (from, to, test) => own.some(test) || ground.boxes.some(from, to, test),
  } };
}

/** The ground without the box at one place, for a text that looks for a new one.
 * @param {Ground} ground @param {{x: number, y: number}} own @returns {Ground} */
export const without = (ground, { x, y }) => ({ ...ground, boxes: {
  ...ground.boxes,
  some: (from, to, test) => ground.boxes.some(from, to, (b) => (b.x !== x || b.y !== y) && test(b)),
} });
