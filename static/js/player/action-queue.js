// Keeps the user's actions in their order. Most apply at once. One that must wait, such as a change of parameters
// that the server has yet to check, makes the later ones wait behind it.

/**
 * @typedef {object} Action
 * @property {(signal: AbortSignal) => Promise<void>} [prepare] begins once all earlier actions are answered
 * @property {() => void} apply
 * @property {(scenario: string) => string} outcome the scenario that it is expected to make of another
 * @property {string} [control] of two waiting actions in a row from one control, only the later applies
 * @property {() => void} [withdrawn] by Undo or Back, before it has applied
 */

/** @param {import("../store.js").Store} store @param {() => void} changed told when the waiting actions are others */
export function createActionQueue(store, changed) {
  /** @type {{action: Action, preparing?: AbortController}[]} */
  const waiting = [];
  let isApplying = false;

  /** @param {Action} action */
  function add(action) {
    if (isApplying || (waiting.length === 0 && !action.prepare)) return action.apply();
    if (action.control && waiting.at(-1)?.action.control === action.control) waiting.pop()?.preparing?.abort();
    waiting.push({ action });
    changed();
    void advance();
  }

  async function advance() {
    const [first] = waiting;
    if (!first || first.preparing) return;
    if (first.action.prepare) {
      if (store.get().unanswered) return;
      first.preparing = new AbortController();
      await first.action.prepare(first.preparing.signal);
      if (waiting[0] !== first) return;
    }
    waiting.shift();
    isApplying = true;
    try {
      first.action.apply();
    } finally {
      isApplying = false;
      changed();
      void advance();
    }
  }

  /** Takes back the last waiting action. Tells whether there was one. */
  function withdrawLast() {
    const last = waiting.pop();
    if (!last) return false;
    last.preparing?.abort();
    last.action.withdrawn?.();
    changed();
    return true;
  }

  // The session must finish the update that it reports.
  store.watch(["unanswered"], () => queueMicrotask(advance));
  return {
    add,
    withdrawLast,
    withdrawAll() {
      while (withdrawLast());
    },
    isEmpty: () => waiting.length === 0,
    /** @param {string} scenario */
    outcome: (scenario) => waiting.reduce((before, { action }) => action.outcome(before), scenario),
  };
}
