/**
 * Places the bands of the phases, and their names: in the margin left of the first lifeline, or else
 * near the band's top edge.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./label-placement.js").Ground} Ground
 * @typedef {import("../../run/phases.js").PhaseBand} PhaseBand
 * @typedef {import("./layout-types.js").PhaseName} PhaseName
 * @typedef {{band: PhaseBand, y0: number, y1: number, name: PhaseName|null}} ShownPhase
 */

import { box } from "./boxes.js";
import { isFolded } from "./folds.js";
import { cheapest, occupy, without } from "./label-placement.js";
import { countWhile } from "../../run/binary-search.js";
import { rangeAt } from "../../run/folds.js";
import { bandAt, phasesOf } from "../../run/phases.js";
import { wrap } from "../../text/format.js";

export const PHASE_LINE_PX = 16;
/** The width of a name and of a detail, against that of the same text as a label. */
const SCALE = { name: 1.12, detail: 0.88 };
/** `apart`: two bands that meet; `beyond`: a band reaches past its arrows; `indent`: from the axis to
 * the name; `clear`: from the name to the first lifeline; `above`: the name, in its band. */
const BAND_PX = { apart: 6, beyond: 10, indent: 16, clear: 12, above: 7 };
/** A name that meets another text moves down by so many pixels, the fewest first. */
const SHIFTS_PX = [0, 8, 16, 24, 36, 52, 72];
/** Without a margin, a name avoids arrows by standing at the right, or by taking a second line. */
const COST = { right: 20, narrow: 40 };
/** In a band with more arrows than these, nobody could tell whose label is whose. */
const MOST_LABELLED = 30;

/** The heights of the arrows of a band that a short version shows. A late arrival does not count, because later
 * phases lie above it. @param {Marks} marks @param {PhaseBand} band */
function shownHeights({ scale, events, byKey }, { from, to, toAt, phase }) {
  const heights = [];
  for (const seq of scale.only?.events ?? []) {
    const isInside = from <= seq && seq <= (to ?? Infinity) && events[seq].arrow?.phase?.name === phase.name;
    const arrow = isInside ? byKey.get(`message ${events[seq].message}`) : undefined;
    if (!(arrow && "message" in arrow)) continue;
    heights.push(arrow.y0);
    if ((arrow.message.endAt ?? Infinity) <= toAt) heights.push(arrow.y1);
  }
  return heights;
}

/** @param {Marks} marks @param {PhaseBand} band */
function topOf(marks, band) {
  const { y, only } = marks.scale;
  const shown = only ? shownHeights(marks, band) : [];
  return (
    (shown.length > 0 ? Math.min(...shown) : y[band.from]) +
    (band.follows && !only ? BAND_PX.apart / 2 : -BAND_PX.beyond)
  );
}

/** @param {Marks} marks @param {PhaseBand[]} bands @param {number} index */
function footOf(marks, bands, index) {
  const [{ to }, next] = [bands[index], bands[index + 1]];
  if (marks.scale.only) return Math.max(...shownHeights(marks, bands[index])) + BAND_PX.apart;
  const limit = next && next.from < marks.scale.y.length ? topOf(marks, next) - BAND_PX.apart : Infinity;
  const own = (marks.scale.times[to ?? -1] ?? marks.height) + BAND_PX.beyond;
  return Math.min(next?.follows ? Infinity : own, limit, marks.height);
}

/** @param {Marks} marks @param {PhaseBand} band */
const isInFold = ({ scale }, { from, to }) => isFolded(scale, from) && isFolded(scale, to ?? scale.y.length - 1);

/** The indexes of the bands from `first` down to a height. Of those that begin in one fold, only the last can reach out of it.
 * @param {Marks} marks @param {number} first @param {number} foot */
function unfoldedBands({ events, scale }, first, foot) {
  const { bands } = phasesOf(events);
  const indexes = [];
  for (let index = first; scale.y[bands[index]?.from] <= foot + BAND_PX.beyond; index += 1) {
    const fold = rangeAt(scale.folds, bands[index].from);
    if (fold) index = countWhile(bands, ({ from }) => from < fold.to) - 1;
    indexes.push(index);
  }
  return indexes;
}

/** Gives a place to the names of the bands that have none yet. @param {Marks} marks */
export function placePhaseNames(marks) {
  const { bands } = phasesOf(marks.events);
  const last = Math.max(
    marks.scale.only ? -1 : (marks.settings.first ?? 0) - 1,
    [...marks.phaseNames.keys()].at(-1) ?? -1,
  );
  for (const index of unfoldedBands(
    marks,
    countWhile(bands, ({ from }) => from <= last),
    Infinity,
  )) {
    const band = bands[index];
    if (band.from >= marks.marked || isFolded(marks.scale, band.from)) continue;
    const foot = band.to === null && !marks.scale.only ? Infinity : footOf(marks, bands, index);
    const name = nameBetween(marks, band, topOf(marks, band), foot, marks.ground);
    marks.phaseNames.set(band.from, name);
    if (name) occupy(marks.ground, { ...name.box, isCaption: true });
  }
}

/** @param {Marks} marks @param {PhaseBand} band @param {number} top @param {number} foot
 * @param {Ground} ground @returns {PhaseName|null} */
function nameBetween({ lanes, settings }, { phase: { name, detail } }, top, foot, ground) {
  const widthOf = (/** @type {string} */ text, strong = true) =>
    settings.measure(text) * (strong ? SCALE.name : SCALE.detail);
  const left = lanes.axis + (lanes.margin ? BAND_PX.indent : BAND_PX.indent / 2);
  const right = (lanes.margin ? lanes.start : Math.min(lanes.width, settings.width)) - BAND_PX.clear;
  const linesOf = (/** @type {string} */ whole, /** @type {boolean} */ strong) =>
    wrap(whole, right - left, (text) => widthOf(text, strong)).map((text) => ({ text, strong }));
  const title = linesOf(name, true);
  if (title.length === 0) return null;
  const narrow = name
    .replace(": ", ":\n")
    .split("\n")
    .flatMap((part) => linesOf(part, true));
  const forms = lanes.margin ? [[...title, ...linesOf(detail ?? "", false)], title] : [title, narrow];
  let found = null;
  let lowest = Infinity;
  for (const lines of forms) {
    const [w, h] = [Math.max(...lines.map(({ text, strong }) => widthOf(text, strong))), lines.length * PHASE_LINE_PX];
    const above = lanes.margin ? Math.max(Math.min(BAND_PX.above, (foot - top - h) / 2), 0) : 0;
    const places = SHIFTS_PX.filter((shift) => top + above + shift + h <= foot)
      .flatMap((shift) =>
        (lanes.margin ? [left + w / 2] : [left + w / 2, right - w / 2]).map((x, side) => ({
          box: box(x, top + above + shift + h / 2, w, h),
          cost: shift / 2 + side * COST.right + (lines === narrow ? COST.narrow : 0),
        })),
      )
      .sort((a, b) => a.cost - b.cost);
    const best = places.length > 0 ? cheapest(ground, places, null, Infinity) : null;
    if (best && best.cost < lowest) [found, lowest] = [{ box: best.box, lines }, best.cost];
    if (found && (lanes.margin || lowest <= COST.narrow)) break;
  }
  return found;
}

/** The bands between two heights, as far as `count` events tell. A name that is scrolled away moves
 * down to the height `seen`.
 * @param {Marks} marks @param {number} from @param {number} to @param {number} count @param {number} seen
 * @returns {ShownPhase[]} */
export function phasesIn(marks, from, to, count, seen) {
  const { bands } = phasesOf(marks.events);
  const above = countWhile(bands, (band) => topOf(marks, band) < from - BAND_PX.beyond - BAND_PX.apart);
  const first = marks.scale.only ? 0 : Math.max(above - 1, 0);
  return unfoldedBands(marks, first, to).flatMap((index) => {
    const band = bands[index];
    const y0 = topOf(marks, band);
    if (band.from >= count || !(y0 <= to) || isInFold(marks, band)) return [];
    const foot = footOf(marks, bands, index);
    if (foot < from || foot - y0 < PHASE_LINE_PX) return [];
    const idle = !marks.scale.only && band.idle.findLast((one) => one.from < count && count <= one.to);
    const y1 = idle ? marks.scale.times[idle.from] + BAND_PX.beyond : foot;
    const own = marks.phaseNames.get(band.from) ?? null;
    const isAway = own ? own.box.y - own.box.h / 2 < seen : y0 < seen;
    const ground = own ? without(marks.ground, own.box) : marks.ground;
    return [{ band, y0, y1, name: (isAway && nameBetween(marks, band, seen, y1, ground)) || own }];
  });
}

/** Whether the name of a band says all that the label of this message would, or the band is too
 * crowded for labels.
 * @param {Marks} marks @param {import("../../types.js").StoryMessage} message */
export function isNamedByBand({ events, scale }, { look, lie, copy, sentAt, endAt }) {
  if (!look?.phase?.replaces_label || scale.only) return false;
  const band = bandAt(phasesOf(events).bands, sentAt);
  if (band?.phase.name !== look.phase.name || (endAt ?? Infinity) > band.toAt || copy) return false;
  return band.replaceable > MOST_LABELLED || (!lie && band.label === look.label);
}
