// Finds the cells of a view that differ from another run at the same tick.
import { viewsAt } from "./views-at.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {import("../wire.js").ViewGroup} ViewGroup */

/** The other run's views at the tick of the playhead, the latest first. Within a tick, the runs may do
 * the same in another order, so the other run's earlier states in that tick count too.
 * @param {WireEvent[]} events @param {number} count @param {WireEvent[]} other */
export function viewsAtSameTick(events, count, other) {
  const tick = events[count - 1]?.at ?? 0;
  const [start, end] = [countBefore(other, tick), countBefore(other, tick + 1)];
  const settled = !events.slice(count, countBefore(events, tick + 1)).some(({ views }) => views);
  const sameStep = Math.min(end, start + count - countBefore(events, tick));
  return (settled ? [end] : [end, sameStep, start]).map((at) => viewsAt(other, at));
}

/** @param {WireEvent[]} events @param {number} tick */
const countBefore = (events, tick) => events.findLastIndex(({ at }) => at < tick) + 1;

/** The keys of the cells that match none of the other versions, also of those that `view` lacks.
 * @param {StateView} view @param {(StateView | undefined)[]} others @returns {Set<string>} */
export function differingCells(view, others) {
  if ([view, ...others].some((one) => one?.omitted)) return new Set();
  const keys = new Set([...view.groups.keys(), ...(others[0]?.groups.keys() ?? [])]);
  const partial = isPartial(view);
  for (const other of others) {
    const otherPartial = other && isPartial(other);
    for (const key of keys) {
      const [mine, theirs] = [view.groups.get(key)?.cell, other?.groups.get(key)?.cell];
      if (mine?.[0] === theirs?.[0] || (!mine && partial) || (!theirs && otherPartial)) keys.delete(key);
    }
  }
  return keys;
}

/** Whether the view may have cells that it does not show. @param {StateView} view */
const isPartial = ({ groups, stopped }) =>
  Boolean(stopped) || [...groups.values()].some(({ name, cell }) => name && !cell);

/** Empty places for the cells that only the other run has. None if the layouts differ otherwise,
 * because the places would then lie on other things.
 * @param {StateView} view @param {StateView} other @param {string[]} keys @returns {[string, ViewGroup][]} */
export function emptyPlaces(view, other, keys) {
  const aligned =
    view.size[1] === other.size[1] &&
    !view.groups.has("marks") &&
    [...view.groups].every(([key, { at, cell }]) => !cell || String(at) === String(other.groups.get(key)?.at));
  return keys.flatMap((key) => {
    const group = other.groups.get(key);
    return aligned && group ? [[key, { at: group.at, size: group.size }]] : [];
  });
}
