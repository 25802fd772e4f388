// Runs dependency-cruiser on static/js/: folders import only what script-folders.js allows, and there is no cycle.
import { globSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { cruise } from "dependency-cruiser";
import { ENTRIES, FOLDERS } from "./script-folders.js";

const ROOT = join(import.meta.dirname, "..");
const SCRIPTS = globSync("static/js/**/*.js", { cwd: ROOT });
const NAMES = Object.keys(FOLDERS);
const TOP_FILES = "^static/js/[^/]+$";
const TYPE_IMPORT = /(?:\bimport\(|@import\s[^"']*)(["']\.[^"']+["'])/g;

/** A pattern for the files of a folder, without those of its subfolders that have a row. */
function filesOf(folder) {
  const subfolders = NAMES.filter((name) => name.startsWith(`${folder}/`));
  return `^${subfolders.map((name) => `(?!static/js/${name}/)`).join("")}static/js/${folder}/`;
}

/** Sentences about rows that are missing, unused or in the wrong order. */
function mistakesOfTable() {
  const patterns = [TOP_FILES, ...[ENTRIES, ...NAMES].map(filesOf)];
  const withoutRow = SCRIPTS.filter((script) => !patterns.some((pattern) => script.match(pattern)));
  const empty = NAMES.filter((name) => !SCRIPTS.some((script) => script.match(filesOf(name))));
  const tooEarly = NAMES.filter((name, row) => FOLDERS[name].some((other) => !NAMES.slice(0, row).includes(other)));
  return [
    ...withoutRow.map((script) => `The folder of ${script} has no row.`),
    ...empty.map((name) => `The folder ${name} has a row, but no scripts.`),
    ...tooEarly.map((name) => `The row ${name} names a folder that is not listed before it.`),
  ];
}

const onlyImports = (name, files, folders) => ({
  name: `imports-of-${name}`,
  severity: "error",
  from: { path: files },
  to: { pathNot: [TOP_FILES, ...folders.map(filesOf)] },
});

const forbidden = [
  ...NAMES.map((name) => onlyImports(name, filesOf(name), [name, ...FOLDERS[name]])),
  onlyImports(ENTRIES, filesOf(ENTRIES), [ENTRIES, ...NAMES]),
  onlyImports("top-files", TOP_FILES, NAMES),
  { name: "no-cycle", severity: "error", from: {}, to: { circular: true } },
];

/**
 * Copies the scripts into the folder, and adds an import statement for each import of a type in a comment.
 * dependency-cruiser's own `detectJSDocImports` misses the properties of a typedef, and does not run with TypeScript 7.0.
 */
function copyWithTypeImports(folder) {
  for (const script of SCRIPTS) {
    const text = readFileSync(join(ROOT, script), "utf8");
    const statements = [...text.matchAll(TYPE_IMPORT)].map(([, path]) => `\nimport ${path};`);
    mkdirSync(dirname(join(folder, script)), { recursive: true });
    writeFileSync(join(folder, script), text + statements.join(""));
  }
}

using copy = mkdtempDisposableSync(join(tmpdir(), "parley-imports-"));
copyWithTypeImports(copy.path);
process.chdir(copy.path);
const { output, exitCode } = await cruise(SCRIPTS, {
  validate: true,
  ruleSet: { forbidden },
  exclude: "^(\\.\\./)+vendor/",
  skipAnalysisNotInRules: true,
  outputType: "err",
});
const mistakes = mistakesOfTable().map((sentence) => `scripts/script-folders.js: ${sentence}`);
console.log([output.trim(), ...mistakes].join("\n"));
process.exitCode = exitCode > 0 || mistakes.length > 0 ? 1 : 0;
