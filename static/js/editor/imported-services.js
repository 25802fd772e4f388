// Finds the files of protocols.services that Python code imports. It reads the import lines only,
// so it also works while the rest of the file has a syntax error.

const FROM_MODULE = /^[ \t]*(?:from|import)\s+protocols\.services\.(\w+)/gm;
const FROM_PACKAGE = /^[ \t]*from\s+protocols\.services\s+import\s*(\([^)]*|.*)/gm;

/** @param {string} text @returns {string[]} paths such as "services/quorums.py" */
export function importedServices(text) {
  const code = text.replace(/#.*|\\\n/g, "");
  const names = [
    ...[...code.matchAll(FROM_PACKAGE)]
      .flatMap(([, list]) => list.split(",").flatMap((item) => /\w+/.exec(item) ?? [])),
    ...[...code.matchAll(FROM_MODULE)].map(([, name]) => name),
  ];
  return [...new Set(names)].map((name) => `services/${name}.py`);
}

/** The protocol's files, and then all services that they import, directly or through others.
 * @param {string[]} own @param {(path: string) => string | undefined} textOf */
export function reachableFiles(own, textOf) {
  const paths = new Set(own);
  for (const path of paths) importedServices(textOf(path) ?? "").forEach((other) => paths.add(other));
  return [...paths];
}
