// Which files make up a protocol, and which of them a link carries. A protocol is either the one
// file `main`, such as library/lock.py, or the package of that name, library/lock/.
import { isShared } from "./import-lines.js";
import { reachableFiles } from "./imported-services.js";
import { importedSharedFiles } from "./shared-files.js";

/** Texts by their paths below protocols/. @typedef {Record<string, string>} Texts */
/** `files` is empty for the library's own code. See `editedSource`.
 * @typedef {{main: string, files: Texts}} Source */

/** In one link or one .zip. */
export const FILES_MAX = 60;

/** With a closing slash. @param {string} main */
export const folderOf = (main) => main.replace(/\.py$/, "/");

/** @param {string} path */
export const fileName = (path) => path.slice(path.lastIndexOf("/") + 1);

/** A shared file keeps its folder, because the package or a service may have a file of its name.
 * @param {string} path */
export const shownName = (path) => (isShared(path) ? path.split("/").slice(-2).join("/") : fileName(path));

/** Whether the file is a service or a shared file, which the library may have. @param {string} path */
export const isImportedFile = (path) => path.startsWith("services/") || isShared(path);

/** @param {Texts} texts @param {(path: string) => boolean} isKept @returns {Texts} */
const only = (texts, isKept) => Object.fromEntries(Object.entries(texts).filter(([path]) => isKept(path)));

/** The protocol's own files among `texts`, without services and shared files.
 * @param {string} main @param {Texts} texts */
export const protocolFiles = (main, texts) =>
  only(texts, (path) => (main in texts ? path === main : path.startsWith(folderOf(main))));

/** @param {string} main @param {Texts} texts */
const sharedPaths = (main, texts) =>
  importedSharedFiles(Object.keys(protocolFiles(main, texts)), (path) => texts[path]);

/** The source's files, the library's files of the protocol if the source has none of them, and the library's
 * version of each imported shared file that the source lacks.
 * @param {Source} source @param {Texts} originals @returns {Texts} */
export function withProtocolFiles({ main, files }, originals) {
  const isCarried = Object.keys(protocolFiles(main, files)).length > 0;
  const texts = isCarried ? files : { ...protocolFiles(main, originals), ...files };
  const shared = sharedPaths(main, { ...only(originals, isShared), ...texts });
  return { ...texts, ...only(originals, (path) => shared.includes(path) && !(path in texts)) };
}

/** The source's files, and the library's version of each imported shared file that they lack.
 * @param {Source} source @param {(path: string) => Promise<string | null>} fetchOriginal null if there is none */
export async function withSharedFiles({ main, files }, fetchOriginal) {
  const texts = { ...files };
  const requested = new Set(Object.keys(files));
  while (requested.size < FILES_MAX) {
    const path = sharedPaths(main, texts).find((one) => !requested.has(one));
    if (!path) break;
    requested.add(path);
    const text = await fetchOriginal(path);
    if (text !== null) texts[path] = text;
  }
  return texts;
}

/** What a link carries of these texts: nothing if none is edited. Otherwise it has the whole protocol, the shared files
 * that it imports, the edited services and the services that import those. So no file of a later release needs a name
 * from the link, and the link needs only public names.
 * @param {string} main @param {Texts} texts @param {Texts} originals @returns {Source} */
export function editedSource(main, texts, originals) {
  const own = protocolFiles(main, texts);
  const whole = [...Object.keys(own), ...sharedPaths(main, texts)];
  const differs = (/** @type {string} */ path) => texts[path] !== originals[path];
  const textOf = (/** @type {string} */ path) => texts[path];
  const isEdited = (/** @type {string} */ path) => path in texts && differs(path);
  const services = reachableFiles(whole, textOf)
    .slice(whole.length)
    .filter((path) => reachableFiles([path], textOf).some(isEdited));
  // An edit of a file that the protocol does not import goes alone, and Python then says that it has no effect.
  const runsEdited =
    services.length > 0 || whole.some(isEdited) || Object.keys(protocolFiles(main, originals)).some(differs);
  const carried = runsEdited ? [...whole, ...services] : [];
  return { main, files: only(texts, (path) => carried.includes(path) || differs(path)) };
}
