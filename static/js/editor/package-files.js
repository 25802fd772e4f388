// Which files make up a protocol, and which of them a link carries. A protocol is either the one
// file `main`, such as library/lock.py, or the package of that name, library/lock/.

/** Texts by their paths below protocols/. @typedef {Record<string, string>} Texts */
/** `files` has the edited services, and all files of the protocol if one of them is edited or new.
 * @typedef {{main: string, files: Texts}} Source */

/** In one link or one .zip. */
export const FILES_MAX = 30;

/** With a closing slash. @param {string} main */
export const folderOf = (main) => main.replace(/\.py$/, "/");

/** @param {string} path */
export const fileName = (path) => path.slice(path.lastIndexOf("/") + 1);

/** @param {Texts} texts @param {(path: string) => boolean} isKept @returns {Texts} */
const only = (texts, isKept) => Object.fromEntries(Object.entries(texts).filter(([path]) => isKept(path)));

/** The protocol's own files among `texts`, without services. @param {string} main @param {Texts} texts */
export const protocolFiles = (main, texts) =>
  only(texts, (path) => (main in texts ? path === main : path.startsWith(folderOf(main))));

/** The source's files, and the library's files of the protocol if the source has none of them.
 * @param {Source} source @param {Texts} originals @returns {Texts} */
export function withProtocolFiles({ main, files }, originals) {
  const isCarried = Object.keys(protocolFiles(main, files)).length > 0;
  return isCarried ? files : { ...protocolFiles(main, originals), ...files };
}

/** What a link carries of these texts. A package is carried whole or not at all, so that a later
 * release can rename and move everything inside it.
 * @param {string} main @param {Texts} texts @param {Texts} originals @returns {Source} */
export function editedSource(main, texts, originals) {
  const own = protocolFiles(main, texts);
  const differs = (/** @type {string} */ path) => texts[path] !== originals[path];
  const isEdited = Object.keys({ ...own, ...protocolFiles(main, originals) }).some(differs);
  return { main, files: only(texts, (path) => (path in own ? isEdited : differs(path))) };
}
