// The changes that were sent and whose run has not arrived yet. A further change builds on them, and
// a new connection gets those that the lost one had only acknowledged.
import { withChanges } from "./undo-history.js";

/**
 * @typedef {object} SentChange
 * @property {string} id of the command
 * @property {string[]} added
 * @property {string[]} removed
 * @property {boolean} [sameUndo] one Undo takes it back together with the change before
 * @property {number} [tick] at the playhead, when the user acted
 * @property {string} [text] the whole scenario, if the command was `open`
 * @property {number} [revision] of the run that has it, once the server has acknowledged it
 */

/** @param {string} scenario @param {SentChange[]} changes */
export const withSent = (scenario, changes) =>
  changes.reduce(
    (before, { text, added, removed }) => text ?? withChanges(before, [...removed, ...added], added),
    scenario,
  );

/** Removes and returns the changes that a revision has. @param {SentChange[]} changes @param {number} arrived */
export const takeArrived = (changes, arrived) =>
  changes.splice(0, changes.findLastIndex(({ revision = Infinity }) => revision <= arrived) + 1);

/** The scenarios between additions that arrived together, so that Undo takes back one at a time.
 * @param {string} text with all of them @param {SentChange[]} changes */
export function scenariosBetween(text, changes) {
  if (changes.some(({ added, removed }) => removed.length > 0 || added.length === 0)) return [];
  return changes.slice(1).map((_, index) =>
    withChanges(
      text,
      changes.slice(index + 1).flatMap(({ added }) => added),
      null,
    ),
  );
}
