// The guide for authors, /write/.
import { createExample } from "../guide/example.js";
import { createExampleRunner } from "../guide/runner.js";
import { listenForImports } from "../import/drop-and-paste.js";

const run = createExampleRunner();
for (const code of document.querySelectorAll("code[data-info]")) {
  // The code block of an example begins with "python NAME.py SCENARIO".
  const [file, query = ""] = String(code.getAttribute("data-info")).split(" ");
  const root = document.createElement("div");
  code.parentElement?.replaceWith(root);
  createExample(root, { file, query, text: code.textContent.trimEnd() }, run);
}
listenForImports(document);
