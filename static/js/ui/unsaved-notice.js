// Says that the server cannot save, for as long as that lasts. It stands among the toasts, because questions and
// games cover the stage's notices.
import { byId, el } from "./dom.js";

const ID = "unsaved-notice";

/** @param {string | null} sentence null removes the notice */
export function showUnsavedNotice(sentence) {
  document.getElementById(ID)?.remove();
  if (sentence === null) return;
  const text = el("p", {}, el("strong", {}, sentence), " Keep this page open. It tries again by itself.");
  byId("toasts").append(el("div", { id: ID, class: "toast toast-bad" }, text));
}
