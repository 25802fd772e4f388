/**
 * Lays out a close-up at the largest zoom at which it fits its window with all its texts.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./scale-types.js").Only} Only
 * @typedef {import("./view.js").View} View
 * @typedef {import("./view.js").CloseUp} CloseUp
 * @typedef {object} Window
 * @property {number} width on the screen
 * @property {number} height on the screen, without the notice about what is left out
 * @property {number} scrollbar its width before the zoom
 * @property {(lanes: Marks["lanes"], areLow: boolean) => number} headsOf their height before the zoom
 * @property {number} enlarged how much larger than a laptop's a presented screen is
 * @typedef {{zoom: number, spread: number, gap: number, lowHeads?: boolean}} Size it needs so much `spread`, and so much
 *   `gap` between lifelines
 * @typedef {{marks: Marks, zoom: number}} Zoomed
 */

import { labelOf, wrap } from "../../text/format.js";
import { PAD, SMALLER } from "./label-placement.js";
import { lanesOf, layout } from "./layout.js";
import { FALL_PX } from "./line-per-tick.js";
import { closeUpRemarks } from "./remarks.js";
import { scaledHeight, withOnly } from "./short-fit.js";

/** The texts of 12 and 13 px grow by one of these. @type {Size[]} */
const ZOOMS = [
  { zoom: 1.5, spread: 1.15, gap: 96 },
  { zoom: 1.34, spread: 0.95, gap: 80 },
  { zoom: 1.25, spread: 0.6, gap: 66 },
  { zoom: 1.25, spread: 0.6, gap: 66, lowHeads: true },
  { zoom: 1.12, spread: 0.6, gap: 66 },
  { zoom: 1, spread: 1, gap: 0 },
];
/** On a wide screen, a whole story in smaller type is better than one that is cut. @type {Size[]} */
const SHRUNK = [0.92, 0.85].map((zoom) => ({ zoom, spread: 0.5, gap: 66, lowHeads: true }));
const WIDE_PX = 600;
/** What does not fit even then scrolls. @type {Size} */
const SMALLEST = { zoom: 1, spread: 0, gap: 0, lowHeads: true };
/** A picture that scrolls anyway takes the first of these spreads that gives its texts room. */
const SCROLLING_SPREADS = [0.5, 0.9, 1.4];
/** Below this zoom, the back row cannot read. */
const LEGIBLE_ZOOM = 1.25;
/** `most` limits the height of a tick, unless texts have no room then. From `flat` on, flat arrows are worth a lower picture. */
const SPREAD = { least: 0.5, withAll: 0.9, flat: 2.1, most: 2.8, crowded: 4 };
/** An arrow of this slope still carries its label. It is so much shorter than the gap between two lifelines. */
const FLAT = { slope: 0.55, shorterPx: 26 };
/** What speaks against a layout. */
const COST = { missing: 6, unclear: 3, shortened: 2, illegible: 3, perZoom: 0.5, perCroppedPx: 0.15 };

/** @param {View} view @param {CloseUp} closeUp @param {Marks["settings"]} usual @param {Window} window @returns {Zoomed} */
export function fitCloseUp(view, closeUp, usual, window) {
  const enlarged = window.enlarged > 1 ? ZOOMS.map((one) => ({ ...one, zoom: one.zoom * window.enlarged })) : [];
  const plain = roomAt(SMALLEST, view, closeUp, usual, window);
  const mayScroll = closeUp.isWhole && window.width < WIDE_PX;
  const shrunk = closeUp.isWhole && !mayScroll ? SHRUNK : [];
  const zooms = [...enlarged.filter(({ zoom }) => zoom > ZOOMS[0].zoom), ...ZOOMS, SMALLEST, ...shrunk];
  // No event gives way to a larger zoom.
  const fullest = plain.versions.findIndex((only) => plain.spreadOf(only) >= SPREAD.withAll);
  /** @type {Zoomed[]} */
  const tried = [];
  const costs = [];
  for (const [rank, needs] of zooms.entries()) {
    const { zoom } = needs;
    const least = rank * COST.perZoom + (zoom < LEGIBLE_ZOOM ? COST.illegible : 0);
    if (least >= Math.min(...costs)) break;
    const { settings, lanes, versions, spreadOf } = roomAt(needs, view, closeUp, usual, window);
    const only = versions[fullest] ?? versions[versions.length - 1];
    const spread = spreadOf(only);
    if (spread < needs.spread || lanes.gap < needs.gap || (zoom > 1 && lanes.width > settings.width)) continue;
    for (const one of spreadsUpTo(spread, lanes.gap)) {
      const marks = layout(view.trace, view.story, withOnly(settings, only, one));
      if (needs !== SMALLEST && marks.height > settings.floor) continue;
      const loss = lossOf(marks, view);
      tried.push({ marks, zoom });
      const cropped = mayScroll ? 0 : Math.max(marks.height - settings.floor, 0);
      costs.push(least + loss + cropped * COST.perCroppedPx);
      if (loss === 0) break;
    }
  }
  return tried[costs.indexOf(Math.min(...costs))];
}

/** @param {Size} size @param {View} view @param {CloseUp} closeUp @param {Marks["settings"]} usual @param {Window} window */
function roomAt({ zoom, lowHeads = false }, view, closeUp, usual, window) {
  const width = Math.floor(window.width / zoom) - window.scrollbar;
  const across = { ...usual, width, lowHeads, lifelines: closeUp.lifelines };
  const lanes = lanesOf(view.trace, across);
  const floor = Math.floor(window.height / zoom) - window.headsOf(lanes, lowHeads);
  const settings = { ...across, floor, steps: false, rows: /** @type {const} */ ("ticks"), hideQuiet: false };
  const measure = (/** @type {string} */ text) => usual.measure(text) * SMALLER + 2 * PAD;
  const sentences = closeUp.sentences.map(({ seq, text }) => ({ seq, lines: wrap(text, width - lanes.axis, measure) }));
  const versions = closeUp.versions.map((only) => ({ ...only, sentences }));
  return { settings, lanes, versions, spreadOf: (/** @type {Only} */ only) => fittingSpread(view, only, settings) };
}

/** Finds the largest spread at which the events fit, or 0 if there is none. The marks of a tick may need more room than
 * its arrows, so the height is not linear in the spread.
 * @param {View} view @param {Only} only @param {Marks["settings"] & {floor: number}} settings */
function fittingSpread(view, only, settings) {
  let [fits, tooLarge] = [SPREAD.least, SPREAD.crowded];
  const isFitting = (/** @type {number} */ spread) => scaledHeight(view, only, settings, spread) <= settings.floor;
  if (isFitting(tooLarge)) return tooLarge;
  if (!isFitting(fits)) return 0;
  while ((tooLarge - fits) * FALL_PX.least > 1) {
    const middle = (fits + tooLarge) / 2;
    if (isFitting(middle)) fits = middle;
    else tooLarge = middle;
  }
  return fits;
}

/** Lists the spreads worth trying, the best first. @param {number} fitting @param {number} gap between lifelines */
function spreadsUpTo(fitting, gap) {
  if (fitting === 0) return SCROLLING_SPREADS;
  const flat = ((gap - FLAT.shorterPx) * FLAT.slope) / FALL_PX.least;
  const best = flat >= SPREAD.flat ? Math.min(flat, SPREAD.most) : SPREAD.most;
  const wished = [best, SPREAD.crowded, Math.max(flat, 1)];
  return new Set(wished.map((spread) => Math.min(spread, fitting)));
}

/** Weighs the texts that a layout leaves out or shortens. @param {Marks} marks @param {View} view */
function lossOf(marks, view) {
  const lost = new Map();
  for (const thing of marks.byKey.values()) {
    const { at } = marks.events[thing.seq];
    if (thing.type === "arrow")
      lost.set(`${at} ${thing.message.look?.label} ${labelLoss(marks, thing)}`, labelLoss(marks, thing));
    else if (thing.cell?.label && !thing.traitor && !thing.caption && !thing.equal)
      lost.set(`${at} ${thing.cell.label}`, COST.missing);
  }
  const placed = closeUpRemarks(marks, view).filter(({ kind }) => kind === "quorum").length;
  const quorums = view.explains ? Math.max((view.short?.quorums.length ?? 0) - placed, 0) : 0;
  return [...lost.values()].reduce((sum, cost) => sum + cost, quorums * COST.missing);
}

/** @param {Marks} marks @param {Arrow} arrow */
function labelLoss({ byKey, settings }, { label, key, message }) {
  const carrier = byKey.get(label?.shared ?? key);
  if (carrier?.type !== "arrow" || !carrier.label || carrier.label.tight) return COST.missing;
  if (carrier.label.isAcross) return COST.unclear;
  const whole = labelOf({ ...message, lie: false }, settings.description);
  return carrier.label.margin || carrier.label.text.includes(whole) ? 0 : COST.shortened;
}
