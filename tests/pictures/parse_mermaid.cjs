// Reads a JSON list of diagrams, and prints for each what Mermaid's parser finds wrong ("" if nothing).
const { readFileSync } = require("node:fs");
const { runInThisContext } = require("node:vm");

// The bundle is a browser script that defines the global `mermaid`.
runInThisContext(readFileSync("node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js", "utf8"));

const errors = JSON.parse(readFileSync(0, "utf8")).map((text) =>
  mermaid.parse(text).then(
    () => "",
    (error) => error.message,
  ),
);
Promise.all(errors).then((all) => console.log(JSON.stringify(all)));
