// People pass on what the address bar shows. So the address of an open lesson has no teacher's
// notes, and only this tab keeps the whole text.
import { recallInTab, rememberInTab } from "../ui/dom.js";
import { lessonFragment, markdownIn } from "./link.js";

const keyOf = (/** @type {string} */ fragment) => `parley.lesson${fragment}`;

/** @param {string} markdown @param {string} withoutNotes */
export async function studentsFragment(markdown, withoutNotes) {
  const fragment = await lessonFragment(withoutNotes);
  rememberInTab(keyOf(fragment), markdown);
  return fragment;
}

/** With the notes, if this tab has them. @param {string} fragment */
export const wholeMarkdown = async (fragment) => recallInTab(keyOf(fragment), "") || markdownIn(fragment);
