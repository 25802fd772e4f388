// The place at the right of the sentence. It offers one thing to do: the scenario's suggested change,
// or, once the run was changed, the choice between the original and the changed run.
import { button, byId, el, fill, icon } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */
/**
 * @typedef {object} Hands
 * @property {(text: string) => void} perform shows the changed run, to be compared with this one
 * @property {(text: string) => void} show one of the two runs
 * @property {() => void} dismiss stops comparing
 */

/** The original and the run that was made from it and shown last.
 * @param {State["branches"]} branches @returns {{original: string, changed: string} | null} */
function versionsOf({ root, texts, current, previous }) {
  const changed = current === root ? previous ?? texts.at(-1) : current;
  return changed === undefined || changed === root ? null : { original: root, changed };
}

/** The suggested change of the scenario that is shown. @param {State} state */
export const suggestionOf = ({ aim, description, branches }) =>
  (aim ? null : description.presets.find(({ query }) => query === branches.current)?.action);

/** @param {Store} store @param {Hands} hands */
export function createNextStep(store, { perform, show, dismiss }) {
  store.watch(["branches", "compared", "aim", "description"], (state) => {
    const versions = state.compared ? versionsOf(state.branches) : null;
    const suggestion = suggestionOf(state);
    fill(byId("next-step"), ...versions ? choice(state, versions)
      : [suggestion && button({ class: "button button-main", "data-key": "suggested" },
        () => perform(suggestion.query), suggestion.label)]);
  });

  /** @param {State} state @param {{original: string, changed: string}} versions */
  function choice({ branches }, { original, changed }) {
    const one = (/** @type {string} */ text, /** @type {string} */ name) => button(
      { "data-key": name, "aria-pressed": String(branches.current === text) },
      () => branches.current === text || show(text), name);
    return [
      el("div", { class: "versions", role: "group", "aria-label": "Shown run" },
        one(original, "Original"), one(changed, "Changed")),
      button({ class: "button button-icon", "data-needs": "python", "data-key": "dismiss", "aria-label": "Stop comparing",
        title: "Stop comparing; the run that is shown stays" }, dismiss, icon("close")),
    ];
  }
}
