// What this browser remembers of each exercise: the answers, and whether an answer has passed.
import { recall, recallInTab, remember, rememberInTab } from "../ui/dom.js";

const keyOf = (/** @type {string} */ name, /** @type {string} */ what) => `parley.exercise.${name}.${what}`;

/** @param {string} name as in /exercises/NAME/ */
export const isSolved = (name) => recall(keyOf(name, "solved"), "") !== "";

/** @param {string} name */
export const rememberSolved = (name) => remember(keyOf(name, "solved"), "1");

/** The answer that was changed last; empty if there is none. @param {string} name */
export const savedAnswer = (name) => recall(keyOf(name, "answer"), "");

/** @param {string} name @returns {import("../ui/drafts.js").DraftKeys} */
export const answerKeys = (name) => ({ newest: keyOf(name, "answer"), others: keyOf(name, "other-answers") });

/** What the student has typed in this tab; empty if nothing. @param {string} name */
export const answerOfTab = (name) => recallInTab(keyOf(name, "answer"), "");

/** @param {string} name @param {string} answer */
export const saveAnswerOfTab = (name, answer) => rememberInTab(keyOf(name, "answer"), answer);

/** Marks the links to solved exercises, and returns their number. @param {ParentNode} root */
export function markSolved(root) {
  const links = [...root.querySelectorAll("a[data-exercise]")];
  return links.filter((link) => link.toggleAttribute("data-solved", isSolved(link.getAttribute("data-exercise") ?? ""))).length;
}
