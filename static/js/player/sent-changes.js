// The changes that were sent and whose run has not arrived yet. A further change builds on them, and
// a new connection gets those that the lost one had only acknowledged.
import { withChanges } from "./undo-history.js";

/**
 * @typedef {object} SentChange
 * @property {string} id of the command
 * @property {string[]} added
 * @property {string[]} removed
 * @property {import("./undo-history.js").Step | null} [step] that Undo has got for it
 * @property {number} [tick] at the playhead, when the user acted
 * @property {string} [text] the whole scenario, if the command was `open`
 * @property {number} [revision] of the run that has it, once the server has acknowledged it
 */

/** @param {string} scenario @param {Omit<SentChange, "id">[]} changes */
export const withSent = (scenario, changes) =>
  changes.reduce(
    (before, { text, added, removed }) => text ?? withChanges(before, [...removed, ...added], added),
    scenario,
  );

/** Removes and returns the changes that a revision has. @param {SentChange[]} changes @param {number} arrived */
export const takeArrived = (changes, arrived) =>
  changes.splice(0, changes.findLastIndex(({ revision = Infinity }) => revision <= arrived) + 1);
