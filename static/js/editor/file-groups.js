// Finds a protocol's rules: the files that get the first tabs, and the place at which each opens.
import { reachableFiles } from "./imported-services.js";
import { fileName } from "./package-files.js";
import { importedSharedFiles } from "./shared-files.js";

const HANDLER = /^ *@(?:upon|timeout|request|started|recovered|on_round)\b/m;
const MESSAGE_OR_ROLE = /^class \w+\(\s*(?:Message|Node)\b/m;
/** A workflow is a function with `yield`. */
const WORKFLOW = /^def .*\n(?:(?: .*)?\n)*? .*\byield\b/m;
/** A message whose base is another message is known by its keywords. */
const MESSAGE = /^class \w+\([^)]*?\b(?:Message\b|says=|label=)/m;
const CLASS = /^class /m;
const FUNCTION = /^def /m;
const RULES_FILE = "rules.py";
/** It comes last, because edited code offers no challenges. */
const CHALLENGES_FILE = "challenges.py";

/**
 * Each path once. `rules` are the files with handlers, messages or fields, and `other` the rest of the protocol's files.
 * `shared` and `services` are the other files that they import.
 * @param {string[]} own the protocol's files
 * @param {string[]} ruleFiles the services and shared files that have handlers of the library's protocol
 * @param {(path: string) => string} textOf
 * @returns {{rules: string[], other: string[], shared: string[], services: string[]}}
 */
export function fileGroups(own, ruleFiles, textOf) {
  const rank = (/** @type {string} */ path) => Number(fileName(path) === CHALLENGES_FILE);
  const sorted = [...own].sort().sort((one, other) => rank(one) - rank(other));
  const shared = importedSharedFiles(sorted, textOf);
  const imported = reachableFiles([...sorted, ...shared], textOf).slice(own.length + shared.length);
  const rules = [
    ...new Set([
      ...sorted.filter((path) => own.length === 1 || fileName(path) === RULES_FILE),
      ...sorted.filter((path) => HANDLER.test(textOf(path))),
      ...ruleFiles.filter((path) => [...shared, ...imported].includes(path)),
      ...sorted.filter((path) => MESSAGE_OR_ROLE.test(textOf(path))),
    ]),
  ];
  const rest = (/** @type {string[]} */ paths) => paths.filter((path) => !rules.includes(path));
  return { rules, other: rest(sorted), shared: rest(shared), services: rest(imported) };
}

/** The offset of the first message, or else of the first class or function; 0 if there is none. A workflow
 * above that place comes first, because it is the main rule of its protocol.
 * @param {string} code */
export function startOfRules(code) {
  const start = [MESSAGE, CLASS, FUNCTION].map((pattern) => code.search(pattern)).find((offset) => offset >= 0) ?? 0;
  const workflow = code.search(WORKFLOW);
  return workflow >= 0 ? Math.min(workflow, start) : start;
}
