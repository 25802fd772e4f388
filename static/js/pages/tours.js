// The list of tours: shows how far this browser has come, and opens a teacher's own file.
import { listenForImports } from "../import/drop-and-paste.js";
import { openChosenFile } from "../import/file-chooser.js";
import { showProgress, tourCards } from "../tour/progress.js";
import { byId, inputById } from "../ui/dom.js";

listenForImports(document);
openChosenFile(byId("open-own"), inputById("own-file"), location);
// Also when Back restores this page from the browser's cache.
window.addEventListener("pageshow", () => showProgress(tourCards(document)));
