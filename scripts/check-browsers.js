// Checks static/js/ and static/css/ against the browsers of oldest-browsers.js. An argument names another project.
// esbuild checks syntax and regular expressions. For the rest, TypeScript and CSSTree say what the code uses,
// and MDN's data says since when browsers have it. eslint-plugin-compat knows no types, which methods need.
import { globSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import mdn from "@mdn/browser-compat-data" with { type: "json" };
import { findAll, generate, parse, walk } from "css-tree";
import { build, transformSync } from "esbuild";
import { isCallExpression, isIdentifier, isNewExpression } from "typescript/ast/is";
import { API } from "typescript/sync";
import { ESBUILD_TARGET, FALLBACK_SHEET, OLDEST, OPTIONAL_IN_SCRIPTS, OPTIONAL_STYLES } from "./oldest-browsers.js";

const ROOT = resolve(process.argv[2] ?? join(import.meta.dirname, ".."));
const STATIC = join(ROOT, "static");
const BUILT_IN_TYPES = /\/lib\.[\w.]+\.d\.ts$/;
/** Where to look for a member of `any`, or of one of TypeScript's mixins, which MDN does not list. */
const USUAL_OWNERS = [
  "Array",
  "String",
  "Set",
  "Element",
  "HTMLElement",
  "Document",
  "Navigator",
  "Response",
  "Window",
];
/** MDN lists these units in groups, here by their first two letters. */
const UNIT_GROUPS = {
  cq: "container_query_length_units",
  dv: "viewport_percentage_units_dynamic",
  lv: "viewport_percentage_units_large",
  sv: "viewport_percentage_units_small",
};

/** The first of the oldest browsers that lacks this entry of MDN's data, if one does. */
function browserWithout(feature) {
  const support = feature?.__compat?.support;
  const isIn = (version, { version_added: since, flags, prefix, alternative_name: otherName }) =>
    since && !flags && !prefix && !otherName && Number(since.replace("≤", "")) <= Number(version);
  const has = (id, version) => [support[id]].flat().some((statement) => isIn(version, statement));
  return support && OLDEST.find(({ mdn: ids, version }) => !ids.every((id) => has(id, version)));
}

/** One sentence, or none. */
function problemsOf(place, name, feature) {
  const browser = browserWithout(feature);
  return browser ? [`${place}: ${browser.name} ${browser.version} lacks ${name}`] : [];
}

const childrenOf = (feature) => Object.entries(feature).filter(([name]) => name !== "__compat");

async function syntaxProblems() {
  const options = { absWorkingDir: STATIC, entryPoints: ["js/**/*.js"], outdir: "unused", write: false };
  // By default esbuild silently writes `new RegExp(…)`, which throws when it runs.
  const logging = { logLevel: "silent", logOverride: { "unsupported-regexp": "error" } };
  const { errors } = await build({ ...ESBUILD_TARGET, ...options, ...logging }).catch((failure) => failure);
  return errors.map(({ location, text }) => `${location.file}:${location.line}: ${text}`);
}

/** All globals and members by their name, for the names of which at least one is too new. */
function suspectNames() {
  const globals = [...childrenOf(mdn.api), ...childrenOf(mdn.javascript.builtins)];
  const oldEnough = globals.filter(([, feature]) => !browserWithout(feature));
  const all = [["Window", Object.fromEntries(globals)], ...oldEnough].flatMap(([owner, members]) =>
    childrenOf(members).map(([name, feature]) => ({ owner, name: name.replace(/_static$/, ""), feature })),
  );
  const byName = Map.groupBy(all, ({ name }) => name);
  return new Map([...byName].filter(([, entries]) => entries.some(({ feature }) => browserWithout(feature))));
}

/** Which of MDN's `entries` of that name the identifier means. `symbol` is missing where the type is `any`. */
function featureOfIdentifier({ parent, text }, symbol, entries) {
  const ofFirst = (owners) => owners.flatMap((name) => entries.filter(({ owner }) => owner === name))[0]?.feature;
  if (!symbol) {
    const isCalled = isCallExpression(parent.parent) && parent.parent.expression === parent;
    return isCalled ? ofFirst(USUAL_OWNERS) : undefined;
  }
  if (!symbol.declarations.some(({ path }) => BUILT_IN_TYPES.test(path))) return undefined;
  const type = symbol.getParent()?.name.replace(/^Readonly|(?:Constructor|\BObject)$/, "") ?? "Window";
  return ofFirst([isNewExpression(parent) ? text : parent.expression?.text, type, ...USUAL_OWNERS]);
}

function identifiersIn(node, found = []) {
  if (isIdentifier(node)) found.push(node);
  node.forEachChild((child) => void identifiersIn(child, found));
  return found;
}

function scriptProblems() {
  const suspects = suspectNames();
  const typescript = new API({ cwd: ROOT });
  const [project] = typescript.createSnapshot({ openProjects: [join(ROOT, "tsconfig.json")] }).getProjects();
  const problems = project.parsedCommandLine.fileNames.flatMap((path) => {
    const script = relative(join(STATIC, "js"), path);
    const source = project.program.getSourceFile(path);
    const optional = OPTIONAL_IN_SCRIPTS[script] ?? [];
    const nodes = identifiersIn(source).filter(({ text }) => suspects.has(text) && !optional.includes(text));
    const symbols = project.checker.getSymbolAtLocation(nodes);
    return nodes.flatMap((node, index) =>
      problemsOf(`js/${script}`, node.text, featureOfIdentifier(node, symbols[index], suspects.get(node.text))),
    );
  });
  typescript.close();
  return problems;
}

/** Entries nearer to the top come later, so that they win in a map. */
const descendantsOf = (feature) => [
  ...childrenOf(feature).flatMap(([, child]) => descendantsOf(child)),
  ...childrenOf(feature),
];
const CSS_FUNCTIONS = new Map(descendantsOf(mdn.css.types));

/** A name for the node of a style sheet, and its entry in MDN's data. `property`: of the declaration around it. */
function featureOfStyle({ type, name, unit }, property) {
  const { properties, selectors, types, "at-rules": atRules } = mdn.css;
  switch (type) {
    case "Declaration":
      return [property, properties[property]];
    case "Identifier":
      return [
        `${property}: ${name}`,
        name === "subgrid" ? properties["grid-template-rows"].subgrid : properties[property]?.[name],
      ];
    case "Function":
      return [`${name}()`, CSS_FUNCTIONS.get(name)];
    case "Dimension":
      return [unit, types.length[UNIT_GROUPS[unit.slice(0, 2)] ?? unit]];
    case "PseudoClassSelector":
    case "PseudoElementSelector":
      return [`:${name}`, selectors[name]];
    case "Atrule":
      return [`@${name}`, atRules[name]];
    case "Feature":
      return [`@media (${name})`, atRules.media[name]];
    default:
      return [""];
  }
}

/** As the bundler writes it, without nested rules. */
function parsedSheet(sheet) {
  const { code } = transformSync(readFileSync(join(STATIC, sheet), "utf8"), { ...ESBUILD_TARGET, loader: "css" });
  return parse(code, { parseCustomProperty: true });
}

/** Each pair of a selector and a property that the rules in this node set. */
function settingsIn(node) {
  return findAll(node, ({ type }) => type === "Rule").flatMap(({ prelude, block }) =>
    [...prelude.children].flatMap((selector) =>
      [...block.children].map(({ property }) => ({ selector: generate(selector), property })),
    ),
  );
}

function styleProblems() {
  const sheets = globSync("css/*.css", { cwd: STATIC }).sort();
  const fallbacks = sheets.includes(FALLBACK_SHEET) ? settingsIn(parsedSheet(FALLBACK_SHEET)) : [];
  const hasFallback = ({ selector, property }) =>
    fallbacks.some(
      (one) => one.property === property && (one.selector === selector || one.selector.startsWith(`${selector}:not(`)),
    );
  const isOptional = (name) => OPTIONAL_STYLES.includes(name) || /^:?-(?:webkit|moz)-/.test(name);
  const problems = [];
  for (const sheet of sheets) {
    walk(parsedSheet(sheet), function (node) {
      const property = node.property ?? this.declaration?.property;
      const [name, feature] = featureOfStyle(node, property);
      const isTest = this.atrulePrelude && this.atrule.name === "supports";
      if (isTest || isOptional(name) || isOptional(property) || !browserWithout(feature)) return;
      const settings = settingsIn(this.rule ?? node).filter((one) => !property || one.property === property);
      if (sheet !== FALLBACK_SHEET && settings.length > 0 && settings.every(hasFallback)) return;
      problems.push(...problemsOf(`${sheet}, ${settings[0]?.selector ?? name}`, name, feature));
    });
  }
  return problems;
}

const problems = new Set([...(await syntaxProblems()), ...scriptProblems(), ...styleProblems()]);
if (problems.size > 0) {
  console.error([...problems, "Use an older feature, or add a fallback: see scripts/oldest-browsers.js."].join("\n"));
  process.exitCode = 1;
}
