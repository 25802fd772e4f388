// Asks before something that cannot be undone, and says what will happen to whom.
import { button, el, focused } from "./dom.js";
import { openModal } from "./modal.js";

/**
 * @typedef {object} Asking
 * @property {string} title the action as a question
 * @property {string} text what will happen, and to whom
 * @property {string} act the button that does it
 * @property {string} stay the button that does not; it has the focus first
 */

/** Does it only when the person confirms. The focus returns to where it was, or to what stands there
 * by then under the same data-key.
 * @param {Asking} asking @param {() => void} act */
export function confirmThen({ title, text, act: yes, stay }, act) {
  const opener = focused();
  const key = opener?.getAttribute("data-key");
  const close = (/** @type {string} */ answer) => () => root.close(answer);
  const root = openModal({ class: "dialog confirm",
    role: "alertdialog", "aria-labelledby": "confirm-title", "aria-describedby": "confirm-text" },
  el("h2", { id: "confirm-title" }, title),
  el("p", { id: "confirm-text" }, text),
  el("div", { class: "confirm-hands" },
    button({ class: "button", autofocus: true }, close(""), stay),
    button({ class: "button button-bad" }, close("yes"), yes)));
  root.addEventListener("close", () => {
    if (opener && !opener.isConnected && key) {
      /** @type {HTMLElement | null} */ (document.querySelector(`[data-key="${CSS.escape(key)}"]`))?.focus();
    }
    if (root.returnValue === "yes") act();
  });
}
