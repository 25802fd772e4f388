/**
 * Decides how far the ticks of a short run move apart to use the free height, or together to fit it.
 *
 * @typedef {{spread: number, paces: number[] | null}} Fit `spread`: the factor of the gaps between
 *   ticks; `paces`: the places of the playhead without it
 */

import { chipTexts, shownChips } from "../../node-state/chips.js";
import { partsOf } from "./folds.js";
import { bottom, emptyScale, extendScale } from "./time-scale.js";

/** Closer ticks leave no room for labels. In steps, a few more pixels of height change nothing. */
const SPREAD = { least: 0.7, most: 2.2, steps: 20 };
/** No longer run comes near the height of a screen, unless most of it is folded. */
const MOST_EVENTS = 2_000;
/** A phone's height changes whenever a bar or a sheet comes or goes. */
const LEAST_WIDTH_PX = 600;
/** The playhead at the end of the run must not make the paper scroll. */
const SPARE_PX = 8;

/** @type {Fit} */
export const UNFITTED = { spread: 1, paces: null };

/** @param {import("../../types.js").Trace} trace @param {import("./layout-types.js").Settings} settings
 * @param {number} height that is free @returns {Fit} */
export function fitOf({ events, header }, settings, height) {
  const { ruler, printed, steps, rows, width, hideQuiet = false, unfolded = new Set() } = settings;
  const isShort = events.at(-1)?.kind === "run-ended" && events.length <= MOST_EVENTS;
  if (!isShort || ruler || printed || steps || settings.rawFields || rows === "events" || width < LEAST_WIDTH_PX)
    return UNFITTED;
  const fields = shownChips(settings.description, header, settings.rawFields);
  const scale = extendScale(
    { ...emptyScale(events, null, partsOf(events, unfolded, null).parts), hideQuiet },
    (event) => chipTexts(event, fields).length > 0,
  );
  const spare = height - SPARE_PX - bottom(scale);
  const gaps = spare > 0 ? scale.gaps.busy : scale.gaps.all;
  const exact = 1 + spare / gaps;
  const spread = Math.min(Math.floor(exact * SPREAD.steps) / SPREAD.steps, SPREAD.most);
  return gaps > 0 && spread >= SPREAD.least ? { spread, paces: scale.times } : UNFITTED;
}
