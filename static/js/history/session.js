// The state of the page. The text is the original: the drawing shows what the server has read in it, and an edit
// of the drawing writes a new text.
import { withLines } from "./edits.js";
import { textOf } from "./text.js";
import { createUndo } from "./undo.js";

/**
 * @typedef {object} State
 * @property {string} text
 * @property {import("./types.js").History} history the last one that could be read
 * @property {boolean} drawable whether `history` is that of `text`, so that an edit loses nothing
 * @property {import("./types.js").Answer | null} answer the latest
 * @property {boolean} waiting whether `answer` is about an earlier text
 * @property {number | null} selected
 */

/** @param {string} first @param {ReturnType<typeof import("./checker.js").createChecker>} check
 * @param {{changed: () => void, refused: (sentence: string) => void}} listeners */
export function createSession(first, check, { changed, refused }) {
  const undo = createUndo(first);
  const history = withLines({ clients: [], operations: [], otherLines: [] });
  /** @type {State} */
  let state = { text: first, history, drawable: false, answer: null, waiting: true, selected: null };
  let settled = state;
  /** The edits that the server has not yet accepted. Each builds on the one before.
   * @type {(import("./edits.js").Edit & {text: string, group?: string})[]} */
  let unanswered = [];

  /** A later action must find the edit as a step of Undo. */
  function recordEdit() {
    const last = unanswered.at(-1);
    if (last) undo.record(last.text, last.group);
    unanswered = [];
  }

  /** @param {Partial<State>} change */
  function update(change) {
    state = { ...state, ...change };
    if (!state.waiting) settled = state;
    changed();
  }

  /** @param {string} text @param {number} [delayMs] */
  async function read(text, delayMs = 0) {
    update({ text, drawable: false, waiting: true, selected: null });
    const answer = await check(text, delayMs);
    if (!answer) return;
    update({
      answer,
      waiting: false,
      ...("history" in answer && { history: withLines(answer.history), drawable: true }),
    });
  }

  /** @param {string} text @param {{group?: string, delayMs?: number}} [options] */
  function write(text, { group = "", delayMs = 0 } = {}) {
    recordEdit();
    undo.record(text, group);
    return read(text, delayMs);
  }

  /** Shows the edit at once, and takes it back if the server refuses it.
   * @param {import("./edits.js").Edit} edited @param {string} [group] */
  function edit({ history, selected }, group) {
    const text = textOf(history);
    if (text === textOf(state.history)) return update({ selected });
    unanswered.push({ text, history, selected, group });
    return checkLastEdit(refused);
  }

  /** After a refusal, the edit before it gets its own answer. @param {(sentence: string) => void} onRefusal */
  async function checkLastEdit(onRefusal) {
    const { text, history, selected } = unanswered[unanswered.length - 1];
    update({ text, history, selected, waiting: true });
    const answer = await check(text);
    if (!answer) return;
    if ("mistake" in answer) {
      const { sentence } = answer.mistake;
      unanswered.pop();
      onRefusal(sentence);
      if (unanswered.length) await checkLastEdit((next) => next === sentence || onRefusal(next));
      else update(settled);
      return;
    }
    recordEdit();
    update({ answer, waiting: false, ...("history" in answer && { history: answer.history }) });
  }

  /** @param {number} by -1 undoes, 1 redoes */
  function move(by) {
    recordEdit();
    const text = undo.move(by);
    if (text !== null) read(text);
  }

  const select = (/** @type {number | null} */ selected) => update({ selected });
  const canMove = (/** @type {number} */ by) => (unanswered.length ? by < 0 : undo.canMove(by));
  return { state: () => state, write, edit, select, move, canMove };
}
