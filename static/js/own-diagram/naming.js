// Keeps the names and labels of the diagram on the page. They belong to a step of Undo, because an edit changes the
// keys of labels; the store has those of the run that is shown.
import { readNames, writeNames } from "./names.js";

/** @typedef {ReturnType<typeof createNaming>} Naming */

const PROBLEMS_SHOWN_MAX = 3;

/** @param {{store: import("../store.js").Store, toast: import("../ui/toast.js").Toast,
 *   history: ReturnType<typeof import("../player/undo-history.js").createHistory>}} page
 * @param {string} fragment of the opened link */
export function createNaming({ store, history, toast }, fragment) {
  const show = () => store.get().unanswered || store.set({ names: history.names() });

  /** The address has these names. @param {string} next its fragment */
  function visit(next) {
    const { names, problems } = readNames(next);
    const hint = problems.slice(0, PROBLEMS_SHOWN_MAX).join(" ");
    if (hint) toast("Some names or labels are left out. The events are not affected.", { hint, bad: true });
    history.setNames(writeNames(names));
    show();
  }

  visit(fragment);
  store.set({ names: history.names() });
  store.watch(["trace", "unanswered"], show);
  return {
    visit,
    /** The run with this text is about to be asked for. */
    expect: history.expectNames,
    /** Changes only the names, as a step of Undo. @param {string} names */
    rename(names) {
      history.expectNames(history.current(), names);
      history.push(history.current(), null, { notes: store.get() });
      store.set({ canUndo: history.canUndo(), canRedo: history.canRedo() });
      show();
    },
  };
}
