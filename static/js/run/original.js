// How the run on the stage relates to the original, the run that was opened.
import { parseIntervention } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {Pick<import("../store.js").State, "description" | "branches" | "aim">} State */

/** The scenario that was opened. A challenge may begin with the same run, but has its own text. @param {State} state */
export const openedPreset = ({ description, branches, aim }) =>
  aim ? undefined : description.presets.find(({ query }) => query === branches.root);

/** @param {State} state */
export const isOriginal = ({ branches }) => branches.current === branches.root;

/** The suggested change of the scenario that is shown. @param {State} state */
export const suggestionOf = (state) => (isOriginal(state) && openedPreset(state)?.action) || null;

/** The name of a run's deliberate bug, or null. @param {string} text */
export const bugOf = (text) => new URLSearchParams(text.split("?")[1]).get("mutation");

/** The suggested change, if it takes the scenario's deliberate bug out. @param {State} state */
export function suggestedFix(state) {
  const suggestion = suggestionOf(state);
  return suggestion && bugOf(state.branches.root) && !bugOf(suggestion.query) ? suggestion : null;
}

/** Whether the run is the result of the suggested change. @param {State} state */
export const isSuggestedRun = (state) => openedPreset(state)?.action?.query === state.branches.current;

/** The interventions that the user has not made. @param {State} state */
export const preparedChanges = (state) =>
  new Set(interventionsOf(isSuggestedRun(state) ? state.branches.current : state.branches.root));

/** The parameters that a change of a run sets or resets, and its interventions without their ticks.
 * @param {string} text @param {string} changed */
function subjectsOf(text, changed) {
  const [old, next] = [text, changed].map((one) => one.split(/[?&]/).filter((part) => !part.startsWith("until=")));
  const differing = [...old, ...next].filter((part) => old.includes(part) !== next.includes(part));
  const subjects = differing.map((part) =>
    part.startsWith("do=") ? `do=${parseIntervention(part.slice(3)).withoutTick}` : part.split("=")[0],
  );
  return [...new Set(subjects)].sort().join("&");
}

/** Whether a user would take two changes of a run for the same one. A text may leave out a default value.
 * @param {string} text @param {string} one @param {string} other */
export function isSameChange(text, one, other) {
  const [first, second] = [one, other].map((run) => new URLSearchParams(run.split("?")[1]));
  const agree = [...first].every(([key, value]) => /^(do|until)$/.test(key) || (second.get(key) ?? value) === value);
  return agree && subjectsOf(text, one) === subjectsOf(text, other);
}
