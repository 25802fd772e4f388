// Lets the share dialog and the code's pane, which are loaded apart from it, find the Watch of their stage.

/** @typedef {() => Promise<{addStep: () => Promise<void>, editStep: () => Promise<void>, close: () => void}>} LoadWatch */

/** A stage without Watch, such as that of a class, has no entry. @type {WeakMap<import("../store.js").Store, LoadWatch>} */
export const watchLoaders = new WeakMap();
