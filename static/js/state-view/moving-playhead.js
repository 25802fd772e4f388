// While a step plays, the state view follows the motion, and not the playhead at the step's end.

/** @typedef {import("../store.js").Store} Store */

/** @param {import("../store.js").State} state */
const moved = (state) => (state.movingCount === undefined ? state : { ...state, count: state.movingCount });

/** The same store, whose `count` is that of the motion. @param {Store} store @returns {Store} */
export const withMovingPlayhead = (store) => ({
  ...store,
  get: () => moved(store.get()),
  watch: (keys, tell) =>
    store.watch(keys.includes("count") ? [...keys, "movingCount"] : keys, (state) => tell(moved(state))),
});
