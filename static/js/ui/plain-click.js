// Tells a click that points at a place from one that ends a drag, closes a menu or deselects something.

/** So far a pointer may move during a click. */
const STRAY_PX = 8;
const OPEN = ".menu:not([hidden]), .message-controls:not([hidden]), #selected:not([hidden])";

/** @param {HTMLElement} root @param {AbortSignal} signal @returns {(click: MouseEvent) => boolean} */
export function watchPlainClicks(root, signal) {
  /** @type {PointerEvent | null} */
  let press = null;
  // The window hears of a press before the listeners that close things.
  root.ownerDocument.defaultView?.addEventListener(
    "pointerdown",
    (event) => {
      press = root.ownerDocument.querySelector(OPEN) || root.querySelector("[data-chosen]") ? null : event;
    },
    { signal, capture: true, passive: true },
  );
  return ({ clientX, clientY }) =>
    press !== null && Math.hypot(clientX - press.clientX, clientY - press.clientY) <= STRAY_PX;
}
