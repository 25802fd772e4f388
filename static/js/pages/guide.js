// The guide for authors, /write/.
import { createExample } from "../guide/example.js";
import { createExampleRunner } from "../guide/runner.js";
import { listenForImports } from "../import/drop-and-paste.js";

const run = createExampleRunner();
/** The files of each example, by the name of its file or package.
 * @type {Map<string, import("../guide/example.js").ExampleFile[]>} */
const examples = new Map();
for (const code of document.querySelectorAll("code[data-info]")) {
  // The code block of an example begins with "python NAME.py SCENARIO" or "python NAME/FILE.py SCENARIO".
  const [path, query = ""] = String(code.getAttribute("data-info")).split(" ");
  const root = document.createElement("div");
  code.parentElement?.replaceWith(root);
  const name = path.replace(/\/.*|\.py$/, "");
  examples.set(name, [...(examples.get(name) ?? []), { root, path, query, text: code.textContent.trimEnd() }]);
}
for (const [name, files] of examples) createExample(name, files, run);
listenForImports(document);
