// The words beside the diagram, for paper. They are copies, because the originals lie in tabs, folds and scrolling
// boxes, at places that depend on the width of the window.
import { byId, el } from "../ui/dom.js";

const CONTROLS = ".button:not(.tour-option), select, .account-actions, .account-scenario";

/** The title, the scenario card and the step of a tour. */
export function openingWords() {
  const step = ["tour-place", "tour-heading", "tour-text", "tour-question", "tour-activity", "tour-reply"];
  return [
    !isWithheld("account-title") && el("h2", { dir: "auto" }, byId("account-title").textContent),
    ...(isWithheld("scenario-card") ? [] : ["scenario-title", "scenario-text", "mutation"].map(copyOf)),
    ...step.map(copyOf),
  ];
}

/** The situation, the account, the other changes, the state view and the properties. */
export function wordsAtPlayhead() {
  const heading = (/** @type {string} */ id) => el("h3", {}, byId(id).textContent);
  const [lines, changes] = ["account-lines", "other-changes-list"].map(copyOf);
  const hasAccount = !isWithheld("account");
  return [
    el(
      "section",
      { class: "print-situation" },
      heading("place"),
      el("div", { class: "narration" }, copyOf("situation")),
    ),
    hasAccount && lines && el("section", { class: "print-account" }, heading("account-heading"), lines),
    hasAccount && changes && el("section", { class: "print-account" }, heading("other-changes-title"), changes),
    ...["given-state", "state-views"].map(copyOf).map((copy) => copy && el("section", {}, copy)),
    copyOf("properties"),
  ];
}

/** Paper leaves out what the page hides, such as the answer to a question. @param {string} id */
const isWithheld = (id) => getComputedStyle(byId(id)).display === "none";

/** Without its controls and ids, or null if there is nothing to read. @param {string} id */
function copyOf(id) {
  const original = document.getElementById(id);
  if (!original?.textContent || original.hidden) return null;
  const copy = /** @type {Element} */ (original.cloneNode(true));
  for (const control of copy.querySelectorAll(CONTROLS)) control.remove();
  for (const one of [copy, ...copy.querySelectorAll("[id]")]) one.removeAttribute("id");
  return copy;
}
