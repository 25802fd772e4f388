// Gives Page Up and Page Down to the page around a frame, so that a presenter's remote goes on turning the slides.

/** Presentation software still reads `keyCode`. */
const KEY_CODES = new Map([
  ["PageUp", 33],
  ["PageDown", 34],
]);

/** @param {() => boolean} [keepsKeys] whether this page needs the keys itself now */
export function passSlideKeysToParent(keepsKeys = () => false) {
  if (parent === window) return;
  const pass = (/** @type {KeyboardEvent} */ event) => {
    const keyCode = KEY_CODES.get(event.key);
    if (!keyCode || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || keepsKeys()) return;
    event.preventDefault();
    parent.focus();
    pressInParent(event.key, keyCode);
  };
  document.addEventListener("keydown", pass, true);
}

/** A frame cannot send a key to a page of another origin. reveal.js takes one as a message; any other page gets the
 * next press, because it has the focus. @param {string} key @param {number} keyCode */
function pressInParent(key, keyCode) {
  try {
    const press = new KeyboardEvent("keydown", { key, code: key, keyCode, bubbles: true, cancelable: true });
    parent.document.body.dispatchEvent(press);
  } catch {
    parent.postMessage(JSON.stringify({ method: "triggerKey", args: [keyCode] }), "*");
  }
}
