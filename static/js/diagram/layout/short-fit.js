/**
 * Decides whether a harm needs its short version, and how steep the arrows of that can be.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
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

/** Gives the settings that lay out only the short version, within the height if that is possible.
 * @param {View} view @param {ShortVersion} short @param {Marks["settings"]} settings @param {number} height */
export function shortSettings({ trace, story, count }, short, settings, height) {
  const only = { events: shownEvents(short, story, count), bug: short.bug, count };
  const fields = shownChips(settings.description, trace.header, settings.rawFields);
  const scale = extendScale({ ...emptyScale(trace.events), only }, (event) => chipTexts(event, fields).length > 0);
  const exact = 1 + (height - bottom(scale)) / Math.max(scale.gaps.busy, 1);
  const spread = Math.min(Math.max(exact, SPREAD.least), SPREAD.most);
  return { ...settings, only, spread, first: short.events[0], opening: null };
}
