// Where an arrow key leads from a cell of a state view.

/** @typedef {import("../wire.js").ViewGroup} ViewGroup */

/** @type {Record<string, [x: number, y: number] | undefined>} */
export const DIRECTIONS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
/** Left and right stay in the row while it has cells, and up and down skip no row. */
const VERTICAL_WEIGHT = 100;

/** Rounded, because cells of odd and even heights share a row. @param {ViewGroup} group */
const centre = ({ at, size = [0, 0] }) => [at[0] + size[0] / 2, Math.ceil(at[1] + size[1] / 2)];

/** The groups that can have the focus: the cells, and one fold, because all folds do the same.
 * @param {Map<string, ViewGroup>} groups */
export function focusable(groups) {
  const named = [...groups].filter(([, { name }]) => name);
  const folds = named.filter(([, { cell }]) => !cell).sort(([, a], [, b]) => a.at[1] - b.at[1] || a.at[0] - b.at[0]);
  return [...named.filter(([, { cell }]) => cell), ...folds.slice(0, 1)];
}

/** The key of the nearest of these groups, in a direction if one is given.
 * @param {[string, ViewGroup][]} groups @param {ViewGroup} from @param {[number, number]} [direction] */
export function neighbour(groups, from, direction) {
  const [fromX, fromY] = centre(from);
  return groups
    .flatMap(([key, group]) => {
      const [x, y] = centre(group);
      const ahead = !direction || (x - fromX) * direction[0] + (y - fromY) * direction[1] > 1;
      return ahead ? [{ key, distance: Math.abs(x - fromX) + VERTICAL_WEIGHT * Math.abs(y - fromY) }] : [];
    })
    .sort((a, b) => a.distance - b.distance)
    .at(0)?.key;
}
