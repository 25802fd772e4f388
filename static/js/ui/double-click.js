// Keeps the second click of a double click from whatever the first one has brought under the pointer: another button,
// the same button with another meaning, a dialog, or what lay behind a dialog. Clicks on an unchanged control all count.
// Two attributes make exceptions. Inside `data-once`, a second click never counts: the control changes only when the
// server has answered. A control with `data-repeats` takes every click, although its label changes.

const CONTROLS =
  "a, button, summary, label, select, [type=checkbox], [type=radio], [role=button], [role=switch], [role=tab], [role^=menuitem]";
const MEANING = ["data-key", "aria-pressed", "aria-checked", "aria-expanded"];
/** So far apart the two clicks may be. */
const NEAR_PX = 16;
/** The system counts the clicks of a mouse, but not every browser counts taps. */
const DOUBLE_TAP_MS = 350;

/**
 * @typedef {object} Click
 * @property {MouseEvent} event
 * @property {Element | null} control
 * @property {string} meaning of the control, before the click took effect
 * @property {boolean} isUnique no other button on the screen had that meaning, as those in the rows of a list may
 */

/** The last click that counted. @type {Click | null} */
let last = null;
/** Of the press that has not become a click yet. A key and a label click without a press of their own. */
let pointerType = "";
/** Whether that press is a second one that must not count. */
let isStrayPress = false;

/** @param {Event} event */
const controlOf = ({ target }) => (target instanceof Element ? target.closest(CONTROLS) : null);

/** @param {Element} control */
function meaningOf(control) {
  const box = control instanceof HTMLLabelElement ? control.control : control;
  return JSON.stringify([
    control.getAttribute("aria-label") ?? control.textContent,
    MEANING.map((name) => control.getAttribute(name)),
    control.matches("[open] > summary"),
    box !== control && box?.matches(":checked"),
  ]);
}

/** @param {MouseEvent} event @param {MouseEvent} first */
function isSecond(event, first) {
  const isQuickTap = pointerType === "touch" && event.timeStamp - first.timeStamp < DOUBLE_TAP_MS;
  const distance = Math.hypot(event.clientX - first.clientX, event.clientY - first.clientY);
  return (event.detail > 1 || isQuickTap) && distance <= NEAR_PX;
}

/** A control that was only drawn again is the same. @param {Element | null} control @param {Click} first */
function takesAgain(control, first) {
  if (!control || !first.control) return control === first.control;
  if (control.matches("[data-repeats]")) return control === first.control;
  if (control.matches("[type=checkbox]") || control.closest("[data-once]")) return false;
  const isSame = control === first.control || (first.isUnique && !first.control.isConnected);
  return isSame && meaningOf(control) === first.meaning;
}

/** @param {MouseEvent} event */
const isStray = (event) => last !== null && isSecond(event, last.event) && !takesAgain(controlOf(event), last);

/** @param {Event} event */
function stop(event) {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/** @param {MouseEvent} event @returns {Click} */
function describe(event) {
  const control = controlOf(event);
  const meaning = control ? meaningOf(control) : "";
  const isAlike = (/** @type {HTMLElement} */ other) =>
    other !== control && meaningOf(other) === meaning && other.offsetParent !== null;
  return { event, control, meaning, isUnique: !Array.from(document.querySelectorAll("button")).some(isAlike) };
}

/** Only `mousedown` has the count of clicks, but for a tap it comes after the finger has left.
 * @param {MouseEvent & {pointerType?: string}} event */
function press(event) {
  pointerType = event.pointerType ?? pointerType;
  isStrayPress = isStray(event);
  // It would move the focus, or open the list of a <select>.
  if (isStrayPress && event.type === "mousedown") stop(event);
}

/** @param {MouseEvent} event */
function click(event) {
  if (!pointerType || event.detail === 0) return;
  if (isStray(event)) stop(event);
  else last = describe(event);
  [pointerType, isStrayPress] = ["", false];
}

addEventListener("pointerdown", press, true);
addEventListener("mousedown", press, true);
addEventListener("click", click, true);
addEventListener("keydown", () => (isStrayPress = false), true);
// The browser itself closes a dialog with `closedby` at a press outside it.
addEventListener("cancel", (event) => isStrayPress && stop(event), true);

export {};
