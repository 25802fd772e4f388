// Reads `from … import …` without parsing the file, which may have a syntax error.
// protocols/own_file/import_lines.py does the same.

export const SHARED = "_shared";
export const SHARED_FOLDER = `library/${SHARED}/`;
/** The package in which Python loads a protocol's files and the shared files. */
export const OWN_PACKAGE = "parley_own";
/** Its groups are the module, the keyword with its spaces, and the list of names. */
export const FROM_IMPORT =
  /\bfrom[ \t]+([\w.]+)([ \t\\\r\n]+import\b[ \t]*)(\((?:#.*|[^#)])*\)?|(?:\\\r?\n|[^;#\r\n])*)/g;
const PLAIN_IMPORT = /(?:^|;)[ \t]*import[ \t]+([\w.]+)/gm;
const COMMENT = /#.*/g;
const NAME = /(\w+|\*)(?:[\s\\]+as[\s\\]+(\w+))?/g;

/** @param {string} path */
export const isShared = (path) => path.startsWith(SHARED_FOLDER);

/** The folders of a file below library/. None for a service and for a protocol of one file. @param {string} path */
export const packageOf = (path) => (path.startsWith("library/") ? path.split("/").slice(1, -1) : []);

/** The name of a shared file then begins with `_shared`, however a file has written it.
 * @param {string} module @param {string[]} folders of the importing file */
export function absolute(module, folders) {
  const name = module.replace(/^\.+/, "");
  const dots = module.length - name.length;
  if (dots === 0 || folders.length === 0 || dots > folders.length + 1) {
    return module.startsWith(`${OWN_PACKAGE}.`) ? module.slice(OWN_PACKAGE.length + 1) : module;
  }
  const parts = [...folders.slice(0, folders.length + 1 - dots), ...name.split(".")].filter(Boolean);
  return parts[0] === SHARED ? parts.join(".") : module;
}

/** Each imported name, with the name under which the file uses it. @param {string} listed */
export const listedNames = (listed) =>
  [...listed.replace(COMMENT, "").matchAll(NAME)].map(([, name, alias]) => ({ name, local: alias ?? name }));

/** What a file imports, by dotted names: `from a import b` gives `a.b`. @param {string} text @param {string[]} folders */
export function importedNames(text, folders) {
  const code = text.replace(COMMENT, "");
  return [
    ...[...code.matchAll(FROM_IMPORT)].flatMap(([, module, , listed]) =>
      listedNames(listed).map(({ name }) => `${absolute(module, folders)}.${name}`),
    ),
    ...[...code.matchAll(PLAIN_IMPORT)].map(([, module]) => absolute(module, [])),
  ];
}
