// The page of all challenges: marks those that were solved in this browser, and counts them.
import { markSolved } from "../challenges/remember-solved.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { byId, setText } from "../ui/dom.js";

listenForImports(document);

const page = byId("challenges");
const solved = markSolved(page);
if (solved > 0) setText(byId("solved-count"), `${solved} of ${page.querySelectorAll(".dares a").length} solved.`);
