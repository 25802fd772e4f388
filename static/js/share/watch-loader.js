// Lets the share dialog, which is loaded later, find the Watch of its stage.

/** @typedef {() => Promise<{showStep: (number: number) => boolean, close: () => void}>} LoadWatch */

/** A stage without Watch, such as that of a class, has no entry. @type {WeakMap<import("../store.js").Store, LoadWatch>} */
export const watchLoaders = new WeakMap();
