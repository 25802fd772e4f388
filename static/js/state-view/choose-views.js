// Which of a run's state views is on the screen.

/** @typedef {import("./views-at.js").StateView} StateView */

/** Python adds this group while a violation marks cells. @param {StateView} view */
const isMarked = (view) => view.groups.has("marks");
/** @param {Pick<StateView, "id">} view */
export const nameOf = ({ id }) => id.split(":")[0];

/** The view to show, and one view of each name for the user to choose from.
 * @param {import("./views-at.js").Views} views @param {{name: string}[]} declared
 * @param {{node?: string, inUse?: string, wanted?: string, only?: string | null}} page the selected node, the id of
 *   the view whose cell is selected, the name that the user has chosen, and the only name that is allowed
 * @returns {{shown?: StateView, offered: StateView[]}} */
export function chooseViews(views, declared, { node, inUse, wanted, only }) {
  const visible = [...views.values()].filter(({ size, stopped }) => size[1] > 0 || stopped);
  const best = (/** @type {StateView[]} */ some) =>
    some.find(({ id }) => id === inUse) ??
    some.find(({ id }) => id.endsWith(`:${node}`)) ??
    some.find(isMarked) ??
    some.find(({ stopped }) => !stopped) ??
    some[0];
  const offered = declared
    .filter(({ name }) => !only || name === only)
    .flatMap(({ name }) => best(visible.filter((view) => nameOf(view) === name)) ?? []);
  return { shown: offered.find((view) => nameOf(view) === wanted && !view.stopped) ?? best(offered), offered };
}
