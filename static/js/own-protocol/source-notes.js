// The notes above the source, which say where the code came from.
import { changesLabel } from "../editor/changes.js";
import { shownName } from "../editor/package-files.js";
import { byId, crossButton, el } from "../ui/dom.js";

/** @param {import("../ui/dom.js").Child[]} content */
export function addNote(...content) {
  const note = el("div", { class: "source-row source-note" }, el("p", {}, ...content),
    crossButton("Dismiss", () => note.remove()));
  byId("source-notes").append(note);
}

/** @param {{slug: string, title: string}} original from the server, so the code cannot forge it
 * @param {ReturnType<typeof import("../editor/source-editor.js").createSourceEditor>} editor */
export function noteForeignCode({ slug, title }, editor) {
  const [paths, changes] = [editor.editedPaths(), editor.changes()];
  const names = paths.map(shownName).join(", ");
  // The library has no original of a new file, or of a whole protocol in one file.
  const areCounted = paths.every((path) => changes.some((change) => change.path === path));
  const what = slug
    ? ["This is Parley’s ", el("a", { href: `/${slug}/` }, title), ` with ${areCounted ? changesLabel(changes) : "edits"}${names && ` in ${names}`}.`]
    : ["This protocol is not part of Parley."];
  addNote(el("strong", {}, ...what), " Unless the link is yours, somebody else wrote this code. It runs in your browser, "
    + "without access to the network or your data.");
}
