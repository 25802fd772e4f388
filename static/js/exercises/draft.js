// Saves an answer while it is typed, so that two tabs of one exercise never overwrite each other's work.
// A tab follows the others until the student types in it. Then it keeps its own answer, and offers the other ones.
import { byId, setText, show } from "../ui/dom.js";
import { storageWarning } from "../ui/draft-list.js";
import { createDrafts } from "../ui/drafts.js";
import { answerKeys, answerOfTab, saveAnswerOfTab, savedAnswer } from "./progress.js";

/** The answer with which this tab starts; empty if there is none. @param {string} key */
export const firstAnswer = (key) => answerOfTab(key) || savedAnswer(key);

/**
 * @param {string} key under which this browser remembers the answer
 * @param {{text: () => string, setText: (text: string) => void, focus: () => void}} field
 * @param {Window} tab
 */
export function keepDraft(key, field, tab) {
  const notice = byId("other-answer");
  const drafts = createDrafts(answerKeys(key), field.text(), tab, { isTyped: answerOfTab(key) !== "" });

  function offerOthers() {
    const count = drafts.others().length;
    show(notice, count > 0);
    const text =
      count === 1
        ? "You have a different answer from another tab or a file."
        : `You have ${count} different answers from other tabs or files.`;
    setText(/** @type {Element} */ (notice.firstElementChild), count > 0 ? text : "");
  }

  /** @param {string} answer */
  function showInField(answer) {
    saveAnswerOfTab(key, answer);
    if (field.text() !== answer) field.setText(answer);
  }

  /** @param {string} answer replaces the one that is shown */
  function save(answer) {
    if (answer === drafts.shown()) return;
    drafts.save(answer);
    showInField(answer);
  }

  /** Keeps the answer that was shown. Returns false if the storage has no room for both. @param {string} answer */
  function switchTo(answer) {
    const hasRoom = drafts.switchTo(answer);
    if (hasRoom) showInField(answer);
    return hasRoom;
  }

  /** @param {(answer: string) => unknown} showAnswer */
  function showNext(showAnswer) {
    showAnswer(drafts.others()[0] ?? drafts.shown());
    field.focus(); // the buttons may go away
  }

  drafts.watch(() => {
    const newest = drafts.newest();
    if (!drafts.isTyped() && newest && newest !== drafts.shown()) {
      drafts.follow(newest);
      field.setText(newest);
    }
    offerOthers();
  });
  byId("switch-answer").addEventListener("click", () => showNext(switchTo));
  byId("discard-answer").addEventListener("click", () => showNext(save));
  notice.before(storageWarning(drafts, "Save your answer as a file."));
  return { save, switchTo };
}
