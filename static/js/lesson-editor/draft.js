// The lessons that are being written in this browser.
import { recall, recallInTab, rememberInTab } from "../ui/dom.js";
import { createDrafts, storedDrafts } from "../ui/drafts.js";

/** Where an editor's text is kept. `changed` gets each new text, and `open` a draft that is chosen in the list.
 * Without `open`, the editor's field shows that draft.
 * @typedef {{drafts: import("../ui/drafts.js").Drafts, note: string, changed?: (markdown: string) => unknown,
 *   open?: (markdown: string) => unknown}} Keeping */

const KEYS = { newest: "parley.lesson-draft", others: "parley.other-lesson-drafts" };

/** The draft that was changed last. */
export const savedDraft = () => recall(KEYS.newest, "");

/** The draft that this tab has edited, or else the newest. */
export const draftOfTab = () => storedDrafts(KEYS).find((draft) => draft === recallInTab(KEYS.newest, "")) ?? savedDraft();

/** For an editor of a draft. It follows the changes of other tabs as long as that loses nothing.
 * @param {string} markdown @param {EventTarget} tab @param {AbortSignal} [signal] @returns {Keeping} */
export function keptAsDraft(markdown, tab, signal) {
  const drafts = createDrafts(KEYS, markdown, tab, { signal });
  drafts.watch(() => {
    const [shown, newest] = [drafts.shown(), drafts.newest()];
    const isReplaced = drafts.isSaved() && newest !== "" && !storedDrafts(KEYS).includes(shown);
    if (isReplaced && (!drafts.isTyped() || newest.startsWith(shown.trimEnd()))) drafts.follow(newest);
  });
  return { drafts, note: "Your draft is saved in this browser.", changed: (text) => rememberInTab(KEYS.newest, text) };
}

/** For a lesson from a link or a file. Its changes stay beside the draft that “Add this moment” extends.
 * @param {string} markdown @param {EventTarget} tab */
export const draftsBesideNewest = (markdown, tab) => createDrafts(KEYS, markdown, tab, { isSecondary: true });
