// Finds a protocol's rules: the files that get the first tabs, and the place at which each opens.
import { reachableFiles } from "./imported-services.js";
import { fileName } from "./package-files.js";

const HANDLER = /^ *@(?:upon|timeout|request|started|recovered|on_round)\b/m;
const MESSAGE_OR_ROLE = /^class \w+\(\s*(?:Message|Node)\b/m;
/** A workflow is a function with `yield`. */
const WORKFLOW = /^def .*\n(?:(?: .*)?\n)*? .*\byield\b/m;
/** Stands in for a handler in a file that has none. */
const DEFINITION = /^(?:class|def) /m;
const RULES_FILE = "rules.py";
/** It comes last, because edited code offers no challenges. */
const CHALLENGES_FILE = "challenges.py";

/**
 * Each path once. `rules` are the files with handlers, messages or fields, and `other` the rest of the protocol's files.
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
      ...sorted.filter((path) => MESSAGE_OR_ROLE.test(textOf(path))),
    ]),
  ];
  const rest = (/** @type {string[]} */ paths) => paths.filter((path) => !rules.includes(path));
  return { rules, other: rest(sorted), services: rest(imported) };
}

/** The offset of the first handler or workflow, or else of the first definition; 0 if there is none.
 * @param {string} code */
export function startOfRules(code) {
  const offsets = [HANDLER, WORKFLOW].map((pattern) => code.search(pattern)).filter((offset) => offset >= 0);
  return offsets.length > 0 ? Math.min(...offsets) : Math.max(code.search(DEFINITION), 0);
}
