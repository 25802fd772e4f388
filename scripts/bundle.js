// Writes static/bundles/ from static/js/ and static/css/. With --check it only compares.
// With --modules it prints the sources in each bundle, as JSON.
// The same sources and the same version of esbuild give the same bytes.
// Templates name the sources in static/js/pages/, which PARLEY_DEBUG=1 serves, so there are no source maps.
import { createHash } from "node:crypto";
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build } from "esbuild";
import { ESBUILD_TARGET } from "./oldest-browsers.js";

const STATIC = join(import.meta.dirname, "../static");
const OUTPUT = join(STATIC, "bundles");

// collectstatic replaces this with a hash, so a change to one module renames no committed file.
// See playground/infrastructure/static_files/static_names.py.
const HASH_PLACEHOLDER = "content-hash";

const BROWSER_CHECK = "js/pages/browser-check.js";
/** Each begins with the check, so browsers that are too old must be able to parse it. */
const CLASSIC_SCRIPTS = [BROWSER_CHECK, "js/pages/theme.js"];
/** The server puts these into the page of the sandbox's frame, which may load nothing. */
const INLINE_SCRIPTS = ["js/sandbox/worker/frame.js", "js/sandbox/worker/worker.js"];
/** A saved web page has one of these inline, with all that other pages load at first use. */
const SAVED_SCRIPTS = ["js/pages/saved-stage.js", "js/pages/saved-embed.js"];
const SAVED_SHEETS = ["css/saved-stage.css", "css/saved-embed.css"];
/** What only a page with other pages beside it loads at first use. */
const NOT_IN_SAVED_PAGES = ["js/challenges/create-dialog.js", "js/import/open.js", "js/share/web-page-section.js"];
const STAGE = "js/pages/stage.js";
/** What the stage loads right after its first diagram. */
const SIDE_PANEL = "js/stage/fill-side-panel.js";
/** A page that does not import this has no diagram, and must not download the code for one. */
const DIAGRAM = "js/diagram/diagram.js";
/** Lets Chromium compile a script on another thread while it loads. */
const COMPILE_HINT = "//# allFunctionsCalledOnLoad";

const OPTIONS = {
  absWorkingDir: STATIC,
  outdir: OUTPUT,
  bundle: true,
  minify: true,
  charset: "utf8",
  ...ESBUILD_TARGET,
  metafile: true,
  write: false,
  logLevel: "warning",
};

/** Libraries stay files of their own, which browsers keep from one release to the next. */
const externalLibraries = {
  name: "external-libraries",
  setup(bundler) {
    bundler.onResolve({ filter: /\/vendor\// }, ({ path }) => ({
      path: path.replace(/^.*\/(vendor\/.*)\.js$/, `../$1.${HASH_PLACEHOLDER}.js`),
      external: true,
    }));
  },
};

/** Chrome has the unit `dvh` only since 108. Before that, browser-check.js sets the variable. */
const measuredHeights = {
  name: "measured-heights",
  setup(bundler) {
    bundler.onLoad({ filter: /\.css$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replace(/(-?[\d.]+)dvh\b/g, "calc($1*var(--dvh,1dvh))"),
      loader: "css",
    }));
  },
};

const sourcesMatching = (pattern) => globSync(pattern, { cwd: STATIC }).sort();

/** js/room/enter-room.js becomes room-enter-room.content-hash.js. */
const scriptEntry = (source) => ({
  in: source,
  out: `${source.slice("js/".length, -".js".length).replaceAll("/", "-")}.${HASH_PLACEHOLDER}`,
});

/** What each file that the entry points reach imports, as esbuild's metafile lists it. */
async function importGraph(entryPoints) {
  const options = { ...OPTIONS, minify: false, splitting: true, format: "esm" };
  return (await build({ ...options, entryPoints, plugins: [externalLibraries] })).metafile.inputs;
}

/** The given files and all that they import statically. `graph`: the inputs or outputs of a metafile. */
function reachable(graph, files) {
  const found = new Set(files);
  for (const file of found) {
    for (const { path, kind, external } of graph[file].imports) {
      if (kind === "import-statement" && !external) found.add(path);
    }
  }
  return found;
}

/**
 * esbuild makes one chunk for each set of entry points that share a module, which would be dozens for the stage.
 * With this plugin, an entry point imports the whole of the first group that has all the stage's modules it needs.
 * So each group adds one chunk, and its modules must not need a certain page while they are evaluated.
 * `groups`: sets of modules; each contains the one before it, and the last has all of the stage's.
 */
function keepTogether(groups, graph, entries) {
  function withGroup(entry) {
    const needed = reachable(graph, [entry]).intersection(groups.at(-1));
    const added = needed.size > 0 ? [...groups.find((group) => group.isSupersetOf(needed))] : [];
    const imports = added.map((module) => `\nimport ${JSON.stringify(join(STATIC, module))};`);
    return { contents: readFileSync(join(STATIC, entry), "utf8") + imports.join("") };
  }
  return {
    name: "keep-together",
    setup(bundler) {
      const byPath = new Map(entries.map((entry) => [join(STATIC, entry), entry]));
      bundler.onLoad({ filter: /\.js$/ }, ({ path }) => (byPath.has(path) ? withGroup(byPath.get(path)) : undefined));
    },
  };
}

/** One build for all pages and all that they load later, so that each module is in one file only. */
async function buildModules() {
  const pages = sourcesMatching("js/pages/*.js").filter(
    (page) => ![...CLASSIC_SCRIPTS, ...SAVED_SCRIPTS].includes(page),
  );
  const graph = await importGraph(pages);
  const lazyImports = Object.values(graph)
    .flatMap(({ imports }) => imports)
    .filter(({ kind, external }) => kind === "dynamic-import" && !external);
  const entries = [...new Set([...pages, ...lazyImports.map(({ path }) => path)])].sort();

  const stage = reachable(graph, [STAGE]).difference(new Set([STAGE]));
  const withSidePanel = reachable(graph, [STAGE, SIDE_PANEL]).difference(new Set([STAGE, SIDE_PANEL]));
  const pagesWithoutDiagram = pages.filter((page) => !reachable(graph, [page]).has(DIAGRAM));
  const common = stage.intersection(reachable(graph, pagesWithoutDiagram));
  const result = await build({
    ...OPTIONS,
    entryPoints: entries.map(scriptEntry),
    format: "esm",
    splitting: true,
    chunkNames: `shared-[hash].${HASH_PLACEHOLDER}`,
    banner: { js: COMPILE_HINT },
    plugins: [externalLibraries, keepTogether([common, stage, withSidePanel], graph, entries)],
  });
  const outputFiles = result.outputFiles.map(({ path, text }) => ({ path, text: withWatchedImports(text) }));
  return { ...result, outputFiles };
}

/** Passes each `import()` to js/ui/failed-imports.js. Where that has not run, `Object` returns the promise as it is. */
const withWatchedImports = (text) => text.replace(/\bimport\("\.[^"]+"\)/g, "(self.watchImport??Object)($&)");

function buildScripts(sources, options = {}) {
  const banner = { js: '"use strict";' }; // as modules are
  return build({ ...OPTIONS, entryPoints: sources.map(scriptEntry), format: "iife", banner, ...options });
}

/** A saved page is a copy of Parley and of a part of fflate, so its script begins with their licences. */
function buildSavedScripts() {
  const licence = readFileSync(join(STATIC, "../LICENSE"), "utf8");
  const fflateLicence = readFileSync(join(STATIC, "vendor/fflate/LICENSE"), "utf8");
  const leftOut = new Set(NOT_IN_SAVED_PAGES.map((source) => join(STATIC, source)));
  const leaveOut = {
    name: "leave-out",
    setup(bundler) {
      bundler.onLoad({ filter: /\.js$/ }, ({ path }) => (leftOut.has(path) ? { contents: "" } : undefined));
    },
  };
  const banner = { js: `/*! Parley\n\n${licence}\nfflate\n\n${fflateLicence}*/\n"use strict";` };
  return buildScripts(SAVED_SCRIPTS, { banner, plugins: [leaveOut] });
}

/** Each style sheet that no other imports, except for a saved page; and that of base.html, which others also import. */
async function buildSheets() {
  const sheets = sourcesMatching("css/*.css").filter((sheet) => !sheet.startsWith("css/saved-"));
  const graph = await importGraph(sheets);
  const imported = new Set(Object.values(graph).flatMap(({ imports }) => imports.map(({ path }) => path)));
  const entryPoints = sheets.filter((sheet) => sheet === "css/plain.css" || !imported.has(sheet));
  return build({ ...OPTIONS, entryPoints, plugins: [measuredHeights] });
}

/** esbuild names a chunk after its content. Returns a function that replaces these names in a text with names
 * that depend only on the chunk's first module. */
function chunkRenamer(outputs) {
  const pattern = /shared-[A-Z0-9]{8}/g;
  const names = new Map();
  for (const [path, { inputs }] of Object.entries(outputs)) {
    const [name] = path.match(pattern) ?? [];
    if (!name || !path.endsWith(".js")) continue;
    const [firstModule = ""] = Object.keys(inputs).sort();
    names.set(name, `shared-${createHash("sha256").update(firstModule).digest("hex").slice(0, 8)}`);
  }
  if (new Set(names.values()).size < names.size) throw new Error("Two chunks would get the same name.");
  return (text) => text.replace(pattern, (name) => names.get(name) ?? name);
}

/** The text and the sources of each file of static/bundles/, by its name. */
async function bundles() {
  const results = await Promise.all([
    buildModules(),
    buildScripts(CLASSIC_SCRIPTS, { target: "es2015", inject: [BROWSER_CHECK] }),
    buildScripts(INLINE_SCRIPTS),
    buildSheets(),
    buildSavedScripts(),
    build({ ...OPTIONS, entryPoints: SAVED_SHEETS, plugins: [measuredHeights] }),
  ]);
  if (results.some(({ warnings }) => warnings.length > 0)) throw new Error("esbuild has warnings; see above.");
  const outputs = Object.assign({}, ...results.map(({ metafile }) => metafile.outputs));
  // For each entry point: its file, then the chunks that it imports. playground/infrastructure/static_files/bundles.py reads this.
  const index = Object.entries(outputs)
    .filter(([, { entryPoint }]) => entryPoint)
    .map(([path, { entryPoint }]) => [entryPoint, [...reachable(outputs, [path])]])
    .sort();
  const files = [
    ...results.flatMap(({ outputFiles }) => outputFiles),
    { path: "index.json", text: `${JSON.stringify(Object.fromEntries(index), null, 2)}\n` },
  ];
  const rename = chunkRenamer(outputs);
  const nameOf = (path) => rename(basename(path));
  return {
    wanted: new Map(files.map(({ path, text }) => [nameOf(path), rename(text)])),
    modules: Object.entries(outputs).map(([path, { inputs }]) => [nameOf(path), Object.keys(inputs)]),
  };
}

const { wanted, modules } = await bundles();
const present = new Set(existsSync(OUTPUT) ? readdirSync(OUTPUT) : []);
const isCurrent = (name) => present.has(name) && readFileSync(join(OUTPUT, name), "utf8") === wanted.get(name);
const stale = [...present.union(wanted)].filter((name) => !isCurrent(name));

if (process.argv.includes("--modules")) {
  console.log(JSON.stringify(Object.fromEntries(modules)));
} else if (!process.argv.includes("--check")) {
  mkdirSync(OUTPUT, { recursive: true });
  for (const name of stale) {
    if (wanted.has(name)) writeFileSync(join(OUTPUT, name), wanted.get(name));
    else rmSync(join(OUTPUT, name));
  }
} else if (stale.length > 0) {
  console.error(`static/bundles/ is out of date (${stale.length} files, such as ${stale[0]}). Run ./dev bundle.`);
  process.exitCode = 1;
}
