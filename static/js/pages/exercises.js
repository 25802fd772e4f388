// The list of exercises: marks those that were solved in this browser, and opens a teacher's own file.
import { markSolved } from "../exercises/progress.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { openChosenFile } from "../import/file-chooser.js";
import { byId, inputById, setText } from "../ui/dom.js";

listenForImports(document);

// Also when Back restores this page from the browser's cache.
window.addEventListener("pageshow", () => {
  const list = byId("exercises");
  setText(byId("solved-count"), `${markSolved(list)} of ${list.children.length} solved.`);
});

openChosenFile(byId("open-own"), inputById("own-file"), location);
