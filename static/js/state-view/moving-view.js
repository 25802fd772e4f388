// While a step plays, its view has the cells of the playhead in the layout of the finished step.
import { stretched } from "./stretch.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {import("../wire.js").ViewGroup} ViewGroup */

/** The keys of groups that say where cells go, and nothing of what happens. */
const FRAME = /^(headings|slots|empty row|band|rule|fold|footer|legend)\b/;
/** Those whose shapes depend on the places of other groups. */
const CONNECTION = /^(edges?|bracket|traitors)\b/;

/** @param {StateView | undefined} now @param {StateView} finished @returns {StateView} */
export function inLayoutOf(now, finished) {
  if (now === finished) return finished;
  const present = now?.groups ?? new Map();
  const groups = new Map();
  for (const [key, last] of finished.groups) {
    const group = present.get(key);
    if (FRAME.test(key) || (group && CONNECTION.test(key))) groups.set(key, last);
    else if (group) groups.set(key, inPlaceOf(group, last));
  }
  // What the step removes has no place in its layout, unless the rest has not moved.
  const isAligned = [...groups].every(
    ([key, { at, cell }]) => !cell || String(at) === String(present.get(key)?.at ?? at),
  );
  const bottom = finished.groups.get("footer")?.at[1] ?? 0;
  for (const [key, group] of isAligned ? present : []) {
    if (!groups.has(key) && !FRAME.test(key) && group.at[1] < bottom) groups.set(key, group);
  }
  return { ...(now ?? finished), size: finished.size, groups };
}

/** @param {ViewGroup} group @param {ViewGroup} last @returns {ViewGroup} */
function inPlaceOf(group, last) {
  if (!group.size || !last.size || String(group.size) === String(last.size)) return { ...group, at: last.at };
  const [[x, y], [width, height]] = [group.at, group.size];
  return { ...stretched(group, [[x, x + width, last.size[0]]], [[y, y + height, last.size[1]]]), at: last.at };
}
