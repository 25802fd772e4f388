// Finds the files of protocols.services that Python code imports.
import { importedNames } from "./import-lines.js";

/** @param {string} text @returns {string[]} paths such as "services/quorums.py" */
export function importedServices(text) {
  const names = importedNames(text, []).flatMap((module) => /^protocols\.services\.(\w+)/.exec(module)?.[1] ?? []);
  return [...new Set(names)].map((name) => `services/${name}.py`);
}

/** The protocol's files, and then all services that they import, directly or through others.
 * @param {string[]} own @param {(path: string) => string | undefined} textOf */
export function reachableFiles(own, textOf) {
  const paths = new Set(own);
  for (const path of paths) for (const other of importedServices(textOf(path) ?? "")) paths.add(other);
  return [...paths];
}
