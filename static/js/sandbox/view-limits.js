// Limits what the state views of a visitor's protocol make the page draw and keep.
import { MARKS_MAX, SHAPES_AT_ONCE_MAX, SHAPES_PER_FRAME_MAX, SHAPES_PER_RUN_MAX, stopped } from "./limits.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */
/** @typedef {{read: number, total: number, atOnce: number, marks: number, sizes: Map<string, number>}} Counts */

const PATH_CHARS_PER_SHAPE = 64;

/** @type {WeakMap<WireEvent[], Counts>} */
const counted = new WeakMap();

/** Throws the error of `stopped` beyond a limit. A view and a group each count as one more shape.
 * @param {WireEvent[]} events all of the run so far @param {WireEvent[]} sent those that the last frame spelled out */
export function checkViewLimits(events, sent) {
  const counts = counted.get(events) ?? { read: 0, total: 0, atOnce: 0, marks: 0, sizes: new Map() };
  counted.set(events, counts);
  limit(
    sent.flatMap(changesOf).reduce((sum, { size }) => sum + size, 0),
    SHAPES_PER_FRAME_MAX,
    "shapes in one frame",
  );
  for (; counts.read < events.length; counts.read += 1) {
    const event = events[counts.read];
    for (const { key, size, moved } of changesOf(event)) {
      counts.total += size || 1;
      const before = counts.sizes.get(key) ?? 0;
      if (moved && before > 0) continue;
      counts.atOnce += size - before;
      counts.sizes.set(key, size);
    }
    counts.marks += event.marks?.length ?? 0;
    limit(counts.atOnce, SHAPES_AT_ONCE_MAX, "shapes at once");
    limit(counts.total, SHAPES_PER_RUN_MAX, "shapes in one run");
    limit(counts.marks, MARKS_MAX, "marks in the diagram");
    if (event.marks?.some(({ seq }) => seq < 0 || seq > counts.read)) throw stopped("a mark names an unknown event");
  }
}

/** @param {WireEvent} event */
const changesOf = ({ views = {} }) =>
  Object.entries(views).flatMap(([id, { groups = {} }]) => [
    { key: JSON.stringify([id]), size: 1, moved: false },
    ...Object.entries(groups).map(([key, group]) => ({
      key: JSON.stringify([id, key]),
      moved: group !== null && !group.shapes,
      size: group ? 1 + Object.values(group.shapes ?? {}).flat().length + furtherShapes(group) : 0,
    })),
  ]);

/** A path may be of any length. @param {import("../wire.js").ViewGroup} group */
const furtherShapes = ({ shapes }) =>
  (shapes?.paths ?? []).reduce((sum, [, , path]) => sum + Math.floor(path.length / PATH_CHARS_PER_SHAPE), 0);

/** @param {number} count @param {number} max @param {string} what */
function limit(count, max, what) {
  if (count > max) throw stopped(`its state views have more than ${max} ${what}`);
}
