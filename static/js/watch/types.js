// The types that the modules of Watch share.

/**
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {{seek: (count: number) => void, noted: () => void, loadNoteSteps: () => Promise<void>}} session
 * @property {ReturnType<typeof import("../player/playback.js").createPlayback>} playback
 * @property {{times: () => number[], showLifeline: (seq: number) => void,
 *   showMoment: (moment: import("../diagram/layout/view.js").StepMoment | null) => void,
 *   turnForStep?: (wantsMap: boolean) => void,
 *   update: (view: Partial<import("../diagram/layout/view.js").View>) => void}} diagram an embed has no map
 * @property {() => void} [closePanel] closes what covers the diagram
 * @property {() => (() => void) | null} fixOf gives what shows the run without its deliberate bug, if the page can
 * @property {() => void} [openFreePlay] where “How it works” leads, if the page has free play
 * @property {{write: (notes: import("../text/link-notes.js").Notes) => void, isOutdated: (key: string) => boolean,
 *   toast: import("../ui/toast.js").Toast}} [author] where the user may write steps
 * @property {boolean} [isInClass] there, notes are no steps, and the room decides on the diagram's controls
 * @property {() => Step[] | null} [classSteps] a host's own steps, which replace the captions once the class has them
 */
/** @typedef {import("../wire.js").CaptionStep} Step */
/**
 * @typedef {object} Plan
 * @property {import("../types.js").WireEvent[]} events a changed run has another list
 * @property {string} scenario
 * @property {import("../store.js").Description} description edited code has another one
 * @property {Step[]} steps if there are any, they replace the moments
 * @property {import("../run/account.js").Line[]} moments
 * @property {number[]} stops the playhead for each moment
 * @property {number} end the playhead at the end
 * @property {number} origin the playhead before Watch began
 * @property {boolean} [isLed] a class's host chooses the step, and `steps` may lack the later ones
 */

export {};
