/** Makes room in the time scale for the facts that no node knows. */

import { cellsAt } from "../../run/marked-cells.js";

/** From the line of a fact to what is above and below it. */
export const AROUND_FACT_PX = 16;
const NO_NODE = "";

/** @param {import("../../types.js").WireEvent[]} events @param {number} seq */
export const factsAt = (events, seq) => cellsAt(events, seq).filter((cell) => cell.is_fact);

/** Keeps the next tick and the playhead below the row, once the event has its place. Its replies still leave from that place.
 * @param {import("./scale-types.js").Scale} scale @param {number} seq */
export function makeRoomForFacts(scale, seq) {
  if (factsAt(scale.events, seq).length === 0) return;
  const line = Math.max(scale.y[seq] + AROUND_FACT_PX, ...scale.free.values());
  scale.times[seq] = Math.max(line + AROUND_FACT_PX, scale.times[seq]);
  scale.free.set(NO_NODE, scale.times[seq]);
}
