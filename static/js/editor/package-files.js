// Which files make up a protocol, and which of them a link carries. A protocol is either the one
// file `main`, such as library/lock.py, or the package of that name, library/lock/.
import { importedSharedFiles, isShared } from "./shared-files.js";

/** Texts by their paths below protocols/. @typedef {Record<string, string>} Texts */
/** `files` has the edited services. If a file of the protocol or a shared file is edited or new, it also has all
 * files of the protocol and the shared files that they import.
 * @typedef {{main: string, files: Texts}} Source */

/** In one link or one .zip. */
export const FILES_MAX = 30;

/** With a closing slash. @param {string} main */
export const folderOf = (main) => main.replace(/\.py$/, "/");

/** @param {string} path */
export const fileName = (path) => path.slice(path.lastIndexOf("/") + 1);

/** A shared file keeps its folder, because the package or a service may have a file of its name.
 * @param {string} path */
export const shownName = (path) => (isShared(path) ? path.replace("library/", "") : fileName(path));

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

/** What a link carries of these texts. A package is carried whole, with the shared files that it imports, or not at
 * all, so that a later release can rename and move everything inside them.
 * @param {string} main @param {Texts} texts @param {Texts} originals @returns {Source} */
export function editedSource(main, texts, originals) {
  const own = protocolFiles(main, texts);
  const whole = [...Object.keys(own), ...sharedPaths(main, texts)];
  const differs = (/** @type {string} */ path) => texts[path] !== originals[path];
  const isEdited = Object.keys({ ...own, ...protocolFiles(main, originals), ...only(texts, isShared) }).some(differs);
  return { main, files: only(texts, (path) => (whole.includes(path) ? isEdited : differs(path))) };
}
