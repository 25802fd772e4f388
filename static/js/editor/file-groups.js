// The order of the editor's tabs: the rules come first.
import { reachableFiles } from "./imported-services.js";
import { fileName } from "./package-files.js";

export const HANDLER = /^ *@(?:upon|timeout|request|started|recovered|on_round)\b/m;
const RULES_FILE = "rules.py";
/** It comes last, because edited code offers no challenges. */
const CHALLENGES_FILE = "challenges.py";

/**
 * Each path once. `rules` are the files with handlers, and `other` the rest of the protocol's files.
 * @param {string[]} own the protocol's files
 * @param {string[]} ruleServices the services that have handlers of the library's protocol
 * @param {(path: string) => string} textOf
 * @returns {{rules: string[], other: string[], services: string[]}}
 */
export function fileGroups(own, ruleServices, textOf) {
  const rank = (/** @type {string} */ path) => Number(fileName(path) === CHALLENGES_FILE);
  const sorted = [...own].sort().sort((one, other) => rank(one) - rank(other));
  const imported = reachableFiles(sorted, textOf).slice(own.length);
  const rules = [
    ...new Set([
      ...sorted.filter((path) => own.length === 1 || fileName(path) === RULES_FILE),
      ...sorted.filter((path) => HANDLER.test(textOf(path))),
      ...ruleServices.filter((path) => imported.includes(path)),
    ]),
  ];
  const rest = (/** @type {string[]} */ paths) => paths.filter((path) => !rules.includes(path));
  return { rules, other: rest(sorted), services: rest(imported) };
}
