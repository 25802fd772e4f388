// Makes the editor's link for a run whose protocol came as a source, as in a saved web page.
import { isShared, SHARED_FOLDER } from "./import-lines.js";
import { protocolFiles } from "./package-files.js";
import { encodeSource } from "./source-link.js";

/** @typedef {import("./package-files.js").Source} Source */

export const ONE_PYTHON_FILE =
  "The editor cannot import your other files. Copy their code into the protocol’s file, " +
  "or run “parley FILE.py” in their folder.";
const NAME_MAX_CHARS = 60;

/** The name of a module for that of a file or a folder. @param {string} name */
export function moduleName(name) {
  // Browsers add " (1)" to the name of a second download.
  const stem = name.toLowerCase().replace(/(?: ?\(\d+\))?(?:\.py|\.zip)?$/, "");
  const words = stem
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .match(/[a-z0-9]+/g);
  return words?.join("_").slice(0, NAME_MAX_CHARS) ?? "protocol";
}

/** The command line names files by their paths on the disk: "lock.py", or "lock/__init__.py" and its neighbours.
 * @param {Source} source @returns {Source} */
function withEditorPaths({ main, files }) {
  if (main.startsWith("library/") && !main.endsWith("/__init__.py")) return { main, files };
  const [first, inPackage] = main.split("/");
  const name = moduleName(first);
  const moved = (/** @type {string} */ path) => {
    const [, shared] = /(?:^|\/)_shared\/(.+)$/.exec(path) ?? [];
    if (inPackage ? shared : isShared(path)) return SHARED_FOLDER + shared;
    if (inPackage) return path.startsWith(`${first}/`) ? `library/${name}${path.slice(first.length)}` : path;
    if (path !== main) throw new Error(ONE_PYTHON_FILE);
    return `library/${name}.py`;
  };
  const entries = Object.entries(files).map(([path, text]) => [moved(path), text]);
  return { main: `library/${name}.py`, files: Object.fromEntries(entries) };
}

/** Rejects with a sentence if the editor cannot open the source.
 * @param {string} link such as "/lock/?seed=1#e=4" @param {Source} given @returns {Promise<string>} a path */
export async function linkWithSource(link, given) {
  const source = withEditorPaths(given);
  const [, slug, query, fragment] = /^\/?([^/?#]*)[^?#]*([^#]*)#?(.*)$/s.exec(link) ?? [];
  // A source with only services needs the rest from the library.
  const page = Object.keys(protocolFiles(source.main, source.files)).length > 0 ? "/new/" : `/${slug}/edit/`;
  return `${page}${query}#src=${await encodeSource(source)}${fragment && `&${fragment}`}`;
}
