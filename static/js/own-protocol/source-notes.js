// The notes above the source, which say what of a link could not be opened.
import { byId, crossButton, el } from "../ui/dom.js";

/** @param {import("../ui/dom.js").Child[]} content */
export function addNote(...content) {
  const note = el("div", { class: "source-row source-note" }, el("p", {}, ...content),
    crossButton("Dismiss", () => note.remove()));
  byId("source-notes").append(note);
}
