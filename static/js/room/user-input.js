// Tells when a page's own user does something, before the page handles it.

const EVENTS = ["pointerdown", "pointermove", "click", "keydown", "input", "change", "paste", "drop", "popstate"];

/** Scripts click too, and a pointer that only moves does nothing. @param {Event & {buttons?: number}} event */
const isAction = ({ type, isTrusted, buttons }) =>
  type === "pointermove" ? Boolean(buttons) : isTrusted || type !== "click";

/** @param {() => void} tell */
export function onUserInput(tell) {
  for (const type of EVENTS) addEventListener(type, (event) => isAction(event) && tell(), true);
}
