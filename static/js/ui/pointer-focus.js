// Knows whether the pointer put the focus where it is. `:focus-visible` cannot say that while a key is
// handled, because browsers switch it on at the first key.

/** A click or a drag is being handled, and its listeners may move the focus. */
let pointing = false;
let byPointer = false;
/** The focused element, or its `data-key`, which stays when `fill` draws it again. @type {Element | string | null} */
let holder = null;
/** @type {ReturnType<typeof setTimeout> | undefined} */
let release;

/** @param {Event} event */
function point({ type }) {
  clearTimeout(release);
  pointing = true;
  byPointer = true;
  if (!type.endsWith("down")) release = setTimeout(() => (pointing = false));
}

/** @param {Event} event */
function focus({ target }) {
  const next = target instanceof Element ? (target.getAttribute("data-key") ?? target) : holder;
  if (next !== holder) byPointer = pointing;
  holder = next;
}

// After a tap, the browser moves the focus and clicks between its imitated mouse events.
for (const type of ["pointerdown", "pointerup", "pointercancel", "mousedown", "mouseup"]) {
  globalThis.addEventListener?.(type, point, true); // none in Node
}
globalThis.addEventListener?.("keydown", () => (pointing = false), true);
globalThis.addEventListener?.("focusin", focus, true);

/** Whether a key is Space after a click. It then plays or pauses, and does not press the focused control.
 * @param {string} key */
export const isSpaceAfterClick = (key) => key === " " && byPointer;
