// Writes dist/: CodeMirror as one module, its types, and the licences of the packages in it.
// The same package-lock.json gives the same bytes.
import { readFileSync, writeFileSync } from "node:fs";
import { build } from "esbuild";
import { rollup } from "rollup";
import { dts } from "rollup-plugin-dts";

const ENTRY = "entry.d.ts";
const read = (path) => readFileSync(path, "utf8");

await build({
  stdin: { contents: read(ENTRY), loader: "ts", resolveDir: "." },
  outfile: "dist/codemirror.js",
  banner: { js: "// CodeMirror 6. Copyright notices and licences: LICENSE in this folder." },
  bundle: true,
  minify: true,
  format: "esm",
  target: "es2022",
});

const types = await rollup({ input: ENTRY, plugins: [dts({ respectExternal: true })] });
await types.write({ file: "dist/codemirror.d.ts" });

const licences = Object.entries(JSON.parse(read("package-lock.json")).packages)
  .filter(([folder, { dev }]) => folder && !dev)
  .map(([folder, { version }]) =>
    `${folder.replace("node_modules/", "")} ${version}\n\n${read(`${folder}/LICENSE`)}`);
writeFileSync("dist/LICENSE", licences.join("\n\n"));
