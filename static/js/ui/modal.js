// Shows a dialog that is on the page only while it is open.
import { button, el, icon } from "./dom.js";

/** @param {import("./dom.js").Attributes} attributes @param {import("./dom.js").Child[]} children */
export function openModal(attributes, ...children) {
  const dialog = el("dialog", { class: "dialog", ...attributes }, ...children);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** Closes the dialog that it is in. @param {string} [look] further classes @returns {HTMLElement} */
export function closeButton(look = "") {
  const attributes = { class: `button button-icon ${look}`, "aria-label": "Close" };
  const cross = button(attributes, () => cross.closest("dialog")?.close(), icon("close"));
  return cross;
}

/** @param {string} title @param {string[]} paragraphs */
export function showProblem(title, ...paragraphs) {
  const dialog = openModal({ role: "alertdialog", "aria-label": title },
    el("h2", {}, title), ...paragraphs.map((text) => el("p", {}, text)),
    button({ class: "button button-main" }, () => dialog.close(), "Close"));
}
