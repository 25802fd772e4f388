// The one button of a fault's row: its repair while the fault lasts, and otherwise ×.
import { inForce } from "../../interventions/intervention.js";
import { withoutTheirCopy } from "../../interventions/traitor/twins.js";
import { viewOf } from "../../player/session.js";
import { changesOnlyOf } from "../../run/account.js";
import { button, icon } from "../../ui/dom.js";

/** @typedef {import("../../store.js").Store} Store */
/** @typedef {(change: import("../../interventions/intervention.js").Change) => void} Act */

/** @param {Store} store @param {Act} act @param {string} subject @param {() => string[]} changes */
export const removeButton = (store, act, subject, changes) =>
  button(
    {
      class: "button button-small button-icon button-quiet",
      "data-needs": "python",
      "aria-label": `Remove: ${subject}`,
      title: "Remove from the run",
    },
    () => act({ add: null, remove: [...changes(), ...withoutTheirCopy(inForce(store.get().trace), changes())] }),
    icon("close"),
  );

/** @param {Store} store @param {Act} act @param {import("../../run/account.js").Line} row */
export function rowButton(store, act, row) {
  const { repair, changes, text } = row;
  if (changes.length === 0) return null;
  if (!repair) return removeButton(store, act, text, () => changesOnlyOf(row, store.get().account.lines));
  return button(
    { class: "button button-small repair", "aria-label": `${repair.label}: ${text}` },
    () => act({ add: null, also: repair.do.map((one) => `${one}@${viewOf(store).next}`), remove: [] }),
    repair.label,
  );
}
