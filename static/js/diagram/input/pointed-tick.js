// Finds the tick under the pointer during a drag.
import { countAt } from "../../player/playback.js";

/** @typedef {import("../layout/scale-types.js").Scale} Scale */

/** Room for a tick below all that happens. */
export const PACE = 14;

/** The tick at a height on the paper. @param {Scale} scale @param {number} y */
export function tickAt({ events, times: places }, y) {
  const last = countAt(places, y) - 1;
  if (last < 0) return events[0]?.at ?? 0;
  const { at } = events[last];
  const next = events[last + 1];
  if (!next) return at + Math.max(Math.round((y - places[last]) / PACE), 0);
  const way = places[last + 1] - places[last];
  return at + (way > 0 ? Math.round(((y - places[last]) / way) * (next.at - at)) : 0);
}
