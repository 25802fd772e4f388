// The types that the modules of Watch share.

/**
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {{seek: (count: number) => void}} session
 * @property {ReturnType<typeof import("../player/playback.js").createPlayback>} playback
 * @property {{times: () => number[], showLifeline: (seq: number) => void, update: (view: {controls: boolean}) => void}} diagram
 * @property {() => void} [closePanel] closes what covers the diagram
 */
/**
 * @typedef {object} Plan
 * @property {import("../types.js").WireEvent[]} events a changed run has another list
 * @property {import("../run/account.js").Line[]} moments
 * @property {number[]} stops the playhead for each moment
 * @property {number} end the playhead at the end
 * @property {number} origin the playhead before Watch began
 */

export {};
