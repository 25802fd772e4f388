// A message inside a dialog. A toast would lie behind the dialog, where it can be neither read aloud nor closed.
import { el, focused, setText } from "./dom.js";
import { writtenText } from "./written.js";

/** It stays in sight until the dialog closes, or the next message replaces it.
 * @param {HTMLDialogElement} dialog @param {string} text empty: no message @param {{bad?: boolean}} [look] */
export function showInDialog(dialog, text, { bad = true } = {}) {
  const old = dialog.querySelector(":scope > .dialog-message");
  if (!text) return old?.remove();
  const message = old ?? dialog.appendChild(el("p", { class: "dialog-message", role: "alert" }));
  if (!old) dialog.addEventListener("close", () => message.remove(), { once: true });
  message.classList.toggle("error", bad);
  if (writtenText(message) === text) return;
  setText(message, text);
  focused()?.scrollIntoView({ block: "center" }); // or the message would cover the button that was pressed
}
