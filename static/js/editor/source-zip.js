// Writes a protocol with several files as a .zip, and reads it back. The .zip has one folder with the
// package's files, and inside it the edited services in services/ and the shared files in _shared/.
// protocols/own_file/packages.py reads the same.
import { strToU8, unzipSync, zipSync } from "../../vendor/fflate/fflate.js";
import { isShared } from "./import-lines.js";
import { FILES_MAX, fileName, folderOf } from "./package-files.js";
import { SOURCE_BYTES_MAX } from "./source-link.js";

const INIT = "__init__.py";
/** A path below the package's folder that Python can import. */
const MODULE = /^(?:(?:services|_shared(?:\/\w{1,100})?)\/(?!__init__))?[A-Za-z_]\w{0,99}\.py$/;
/** What Finder, editors and Python add to a folder. */
const ADDED = /(?:^|\/)(?:\.|__MACOSX\/|__pycache__\/)/;
const NAMES_SHOWN_MAX = 3;

/** A protocol of one file becomes the package's __init__.py.
 * @param {import("./package-files.js").Source} source with the protocol's files */
export function zipOf({ main, files }) {
  const folder = folderOf(fileName(main));
  const entries = Object.entries(files).map(([path, text]) => [
    folder + (path === main ? INIT : path.replace(isShared(path) ? "library/" : folderOf(main), "")),
    strToU8(text),
  ]);
  return zipSync(Object.fromEntries(entries));
}

/** The outermost package of a .zip: the name of its folder, which is empty if the files are in no
 * folder, and the files by their paths in it. Throws an Error whose message is for the reader.
 * @param {Uint8Array} zip @returns {{folder: string, files: Record<string, Uint8Array>}} */
export function packageIn(zip) {
  /** @type {Map<string, number>} */
  const sizes = new Map();
  unzip(zip, (path, bytes) => {
    if (!ADDED.test(path)) sizes.set(path, bytes);
    return false;
  });
  const root = rootOf([...sizes.keys()]);
  const isModule = (/** @type {string} */ path) => path.startsWith(root) && MODULE.test(path.slice(root.length));
  let [count, total] = [0, 0];
  const files = unzip(zip, (path, bytes) => {
    if (!isModule(path)) return false;
    [count, total] = [count + 1, total + bytes];
    return count <= FILES_MAX && total <= SOURCE_BYTES_MAX;
  });
  if (count > FILES_MAX || total > SOURCE_BYTES_MAX) {
    throw new Error(
      `The editor opens up to ${SOURCE_BYTES_MAX / 1000} kB of code in ${FILES_MAX} files. ` +
        `This protocol has ${Math.ceil(total / 1000)} kB in ${count}.`,
    );
  }
  return {
    folder: fileName(root.slice(0, -1)),
    files: Object.fromEntries(Object.entries(files).map(([name, bytes]) => [pathOf(name).slice(root.length), bytes])),
  };
}

/** Some Windows programs write backslashes, and some tools begin with "./". @param {string} name */
const pathOf = (name) => name.replaceAll("\\", "/").replace(/^(?:\.?\/)+/, "");

/** @param {Uint8Array} zip @param {(path: string, bytes: number) => boolean} isWanted */
function unzip(zip, isWanted) {
  try {
    return unzipSync(zip, { filter: ({ name, originalSize }) => isWanted(pathOf(name), originalSize) });
  } catch (cause) {
    throw new Error(
      "This .zip is damaged, has a password or uses an unusual compression. Download or compress it again.",
      { cause },
    );
  }
}

/** The folder of the outermost __init__.py, with a closing slash. @param {string[]} paths */
function rootOf(paths) {
  const depth = (/** @type {string} */ path) => path.split("/").length;
  const folders = paths.filter((path) => fileName(path) === INIT).map((path) => path.slice(0, -INIT.length));
  const least = folders.reduce((found, folder) => Math.min(found, depth(folder)), Infinity);
  const roots = folders.filter((folder) => depth(folder) === least);
  if (roots.length === 0) {
    throw new Error(
      `A protocol’s .zip has a folder with ${INIT}, and this one has none. ` +
        "If the protocol is one .py file, unpack that file and open it.",
    );
  }
  if (roots.length > 1) {
    throw new Error(
      `This .zip has ${roots.length} packages, such as ${roots.slice(0, NAMES_SHOWN_MAX).join(" and ")}. Compress only one of them.`,
    );
  }
  return roots[0];
}
