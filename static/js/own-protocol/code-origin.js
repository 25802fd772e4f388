// The page's first line, which says whose code runs. A link chooses none of its words: the title is the server's, and
// only files that the library has are named.
import { changesLabel } from "../editor/changes.js";
import { shownName } from "../editor/package-files.js";
import { plural } from "../text/format.js";
import { byId, el, fill, set, show } from "../ui/dom.js";

/** @typedef {ReturnType<typeof import("../editor/source-editor.js").createSourceEditor>} Editor */

const NAMES_MAX = 3;
const SANDBOX = " The code came with the link. It runs in your browser, without access to the network or your data.";

/** Such as “1 line changed in rules.py”. @param {Editor} editor */
function editsIn(editor) {
  const [paths, changes] = [editor.editedPaths(), editor.changes()];
  const names = paths.filter(editor.isInLibrary).slice(0, NAMES_MAX).map(shownName);
  const unnamed = paths.length - names.length;
  const rest = unnamed > 0 ? plural(unnamed, names.length > 0 ? "other file" : "new file") : "";
  const files = [names.join(", "), rest].filter(Boolean).join(" and ");
  // The library has no original of a new file, or of a whole protocol in one file.
  const areCounted = paths.length > 0 && paths.every((path) => changes.some((change) => change.path === path));
  return `${areCounted ? changesLabel(changes) : "edits"}${files && ` in ${files}`}`;
}

/** @param {{slug: string, title: string}} original from the server; without a slug for a new protocol
 * @param {Editor} editor @param {boolean} isForeign the code came with somebody else's link */
export function createCodeOrigin({ slug, title }, editor, isForeign) {
  const link = el("a", { href: `/${slug}/` }, title);

  function draw() {
    const isEdited = Object.keys(editor.source().files).length > 0;
    const what = slug
      ? ["This is Parley’s ", link, isEdited ? ` with ${editsIn(editor)}.` : "."]
      : ["This protocol is not part of Parley."];
    const warns = isForeign && isEdited;
    fill(byId("code-origin-text"), el("strong", {}, ...what), warns && el("span", { class: "wide-only" }, SANDBOX));
    set(byId("code-origin"), { "data-foreign": warns });
  }

  draw();
  show(byId("code-origin"), true);
  return { draw, linkTo: (/** @type {string} */ href) => set(link, { href }) };
}
