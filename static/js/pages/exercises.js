// The list of exercises: marks those that were solved in this browser, and opens a teacher's own file.
import { markSolved } from "../exercises/progress.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { byId, inputById, setText } from "../ui/dom.js";

listenForImports(document);

// Also when Back restores this page from the browser's cache.
window.addEventListener("pageshow", () => {
  const list = byId("exercises");
  setText(byId("solved-count"), `${markSolved(list)} of ${list.children.length} solved.`);
});

const chooser = inputById("own-file");
byId("open-own").addEventListener("click", () => chooser.click());
chooser.addEventListener("change", async () => {
  const file = chooser.files?.[0];
  chooser.value = ""; // the same file can be chosen again after a correction
  if (file) await (await import("../import/open.js")).openImported(file, [], location);
});
