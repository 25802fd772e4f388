// Finds the author's mistakes that cost only a state view or the button of free play.

/** @typedef {import("../types.js").WireEvent} WireEvent */

/** @param {WireEvent[]} events */
export const buttonMistake = (events) => events.find(({ button }) => button?.stopped)?.button?.stopped;

/** A view that has stopped at a limit names no file. @param {WireEvent[]} events */
export const viewMistake = (events) =>
  events.flatMap(({ views = {} }) => Object.values(views)).find(({ stopped }) => stopped?.file)?.stopped;
