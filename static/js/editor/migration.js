// Updates the paths and imports of stored code. It leaves current code as it is.
// protocols/own_file/migration.py does the same, and migration_table.py beside it describes the table.
import { absolute, FROM_IMPORT, isShared, listedNames, OWN_PACKAGE, packageOf, SHARED } from "./import-lines.js";

/** @typedef {{ending: string, lacks: string, replacements: Record<string, string>}} Patch */
/** @typedef {{modules: Record<string, string>, names: Record<string, string>, patches: Patch[]}} MigrationTable */

const DOTTED_SERVICE = /\bprotocols\.services\.\w+/g;

/** A name from somebody's code may be `constructor`. @param {Record<string, string>} rows @param {string} key */
const lookUp = (rows, key) => (Object.hasOwn(rows, key) ? rows[key] : "");

/** The dotted name of a service or a shared file. @param {string} path */
const moduleOf = (path) =>
  (isShared(path) ? path.replace("library/", "") : `protocols/${path}`).replace(/\.py$/, "").replaceAll("/", ".");

/** @param {import("./package-files.js").Texts} files @param {MigrationTable} table */
export function migrated(files, table) {
  const moves = Object.keys(files).map((from) => {
    const module = lookUp(table.modules, moduleOf(from));
    return { from, to: module ? `library/${module.replaceAll(".", "/")}.py` : from };
  });
  // Somebody may have edited a name that has left its module, so a carried module keeps it.
  const carried = moves.filter(({ from, to }) => from !== to).map(({ from }) => moduleOf(from));
  return Object.fromEntries(
    moves
      .filter(({ from, to }) => from === to || !(to in files))
      .map(({ from, to }) => [to, patched(to, withNewImports(files[from], from, to, carried, table), table)]),
  );
}

/** @param {string} path @param {string} text @param {MigrationTable} table */
function patched(path, text, { patches }) {
  let result = text;
  for (const { ending, lacks, replacements } of patches) {
    if (!path.endsWith(ending) || result.includes(lacks)) continue;
    for (const [old, replacement] of Object.entries(replacements)) result = result.replaceAll(old, replacement);
  }
  return result;
}

/** @param {string} text @param {string} from the file's old path @param {string} to its new path
 * @param {string[]} carried @param {MigrationTable} table */
function withNewImports(text, from, to, carried, table) {
  /** @param {string} found @param {string} written @param {string} gap @param {string} listed */
  function statement(found, written, gap, listed) {
    const module = absolute(written, packageOf(from));
    const names = listedNames(listed).map((one) => ({ ...one, now: targetOf(module, one.name, carried, table) }));
    const keepsNames = names.every(({ name, now }) => now.name === name);
    const keepsModule = from === to && names.every(({ now }) => now.module === module);
    if (names.length === 0 || (keepsModule && keepsNames)) return found;
    /** @type {Map<string, string[]>} */
    const byModule = new Map();
    for (const { local, now } of names) {
      const key = spelled(now.module, packageOf(to));
      byModule.set(key, [...(byModule.get(key) ?? []), now.name === local ? local : `${now.name} as ${local}`]);
    }
    if (byModule.size === 1 && keepsNames) return `from ${[...byModule.keys()][0]}${gap}${listed}`;
    const imports = [...byModule].map(([key, entries]) => `from ${key} import ${entries.join(", ")}`);
    return imports.join("; ") + listed.replace(/[^\n]/g, "");
  }
  const dotted = (/** @type {string} */ found) => spelled(lookUp(table.modules, found) || found, []);
  return text.replace(FROM_IMPORT, statement).replace(DOTTED_SERVICE, dotted);
}

/** The module that has the name now, and its name there.
 * @param {string} module @param {string} name @param {string[]} carried @param {MigrationTable} table */
function targetOf(module, name, carried, { modules, names }) {
  const full = `${module}.${name}`;
  const moved = lookUp(modules, full) || (carried.includes(module) ? "" : lookUp(names, full));
  const now = moved || `${lookUp(modules, module) || module}.${name}`;
  return { module: now.slice(0, now.lastIndexOf(".")), name: now.slice(now.lastIndexOf(".") + 1) };
}

/** As a file in these folders imports the module. @param {string} module @param {string[]} folders */
function spelled(module, folders) {
  const parts = module.split(".");
  if (parts[0] !== SHARED) return module;
  if (folders.length === 0) return `${OWN_PACKAGE}.${module}`;
  const differs = folders.findIndex((folder, at) => folder !== parts[at]);
  const common = differs < 0 ? folders.length : differs;
  return ".".repeat(folders.length - common + 1) + parts.slice(common).join(".");
}
