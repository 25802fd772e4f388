/**
 * Decides whether a harm needs its short version, and how steep its arrows can be.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./scale-types.js").Only} Only
 * @typedef {import("./view.js").View} View
 * @typedef {import("../../wire.js").ShortVersion} ShortVersion
 */

import { chipTexts, shownChips } from "../../node-state/chips.js";
import { firstNeededEvent, shownEvents } from "../../run/short-version.js";
import { bottom, emptyScale, extendScale, nowAt } from "./time-scale.js";

/** Above the first cause for its label, and below the playhead for its flag. */
export const AROUND_STORY_PX = { above: 20, below: 36 };
/** The factors of the gaps between ticks. At the least, an arrow just has room for its label. */
const SPREAD = { least: 0.5, most: 2.2 };

/** Gives the height from which a reader must see the whole run to see the causes and the sides of the conflict.
 * @param {Marks} whole @param {ShortVersion} short */
export const topOfStory = ({ scale }, short) => scale.y[firstNeededEvent(short)] - AROUND_STORY_PX.above;

/** Tells whether the causes, the sides and the playhead fit on the screen, with nothing left out.
 * @param {Marks} whole @param {ShortVersion} short @param {number} count @param {number} height that is free */
export function storyFits(whole, short, count, height) {
  const foot = Math.min(nowAt(whole.scale.times, count) + AROUND_STORY_PX.below, whole.height);
  return foot - Math.max(topOfStory(whole, short), 0) <= height;
}

/** @param {View} view @param {Only} only @param {Marks["settings"]} settings @param {number} spread */
function scaleOf({ trace }, only, settings, spread) {
  const fields = shownChips(settings.description, trace.header, settings.rawFields);
  return extendScale({ ...emptyScale(trace.events), only, spread }, (event) => chipTexts(event, fields).length > 0);
}

/** @param {View} view @param {Only} only @param {Marks["settings"]} settings @param {number} spread */
export const scaledHeight = (view, only, settings, spread) => bottom(scaleOf(view, only, settings, spread));

/** Gives the spread at which these events just fill the height.
 * @param {View} view @param {Only} only @param {Marks["settings"]} settings @param {number} height */
function exactSpread(view, only, settings, height) {
  const scale = scaleOf(view, only, settings, 1);
  return 1 + (height - bottom(scale)) / Math.max(scale.gaps.busy, 1);
}

/** @param {Marks["settings"]} settings @param {Only} only @param {number} spread */
export const withOnly = (settings, only, spread) => ({
  ...settings,
  only,
  spread: Math.max(spread, SPREAD.least),
  first: Math.min(...only.events),
  opening: null,
});

/** Gives the settings that lay out only the short version, within the height if that is possible.
 * @param {View} view @param {ShortVersion} short @param {Marks["settings"]} settings @param {number} height */
export function shortSettings(view, short, settings, height) {
  const only = { events: shownEvents(short, view.story, view.count), bug: short.bug, count: view.count };
  return withOnly(settings, only, Math.min(exactSpread(view, only, settings, height), SPREAD.most));
}
