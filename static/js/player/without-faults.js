// What “Clear faults” makes of a run: it loses its faults and their repairs, and keeps its requests.
import { withoutTheirCopy } from "../interventions/traitor/twins.js";
import { plural } from "../text/format.js";
import { continuesFault, isRequest, parseIntervention, roleOf } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";
import { sameSettings } from "./live.js";
import { withChanges } from "./undo-history.js";

/**
 * @typedef {object} Repair how ways out have changed the parameters of a run
 * @property {string} before the run before the first of them, without `until`
 * @property {string[]} nodes the ids of that run's nodes
 * @property {string} after the run after the last of them
 */

/** The repair, unless the user has chosen other parameters since. @param {string} text @param {Repair | null} repair */
export const repairOf = (text, repair) => (repair && sameSettings(text, repair.after) ? repair : null);

/** The faults and repairs of a run. @param {string} text @param {string} start the run whose interventions stay */
export function faultsOf(text, start) {
  const given = new Set(interventionsOf(start));
  return interventionsOf(text).filter((one) => !isRequest(one) && !given.has(one));
}

/** The run without its faults, and the sentence that says what was removed.
 * @param {string} text without `until` @param {string} start the run whose interventions stay
 * @param {Repair | null} lastRepair */
export function withoutFaults(text, start, lastRepair) {
  const repair = repairOf(text, lastRepair);
  const removed = faultsOf(text, start);
  const toCopies = withoutTheirCopy(interventionsOf(text), removed);
  // A way out may have added nodes. The earlier parameters cannot have their requests.
  const orphans = interventionsOf(text).filter(
    (one) => repair && isRequest(one) && !toCopies.includes(one) && !repair.nodes.includes(parseIntervention(one).node),
  );
  const kept = interventionsOf(withChanges(text, [...removed, ...toCopies, ...orphans], null));
  const settings = repair?.before ?? text;
  const all = interventionsOf(text);
  const repairs = removed.filter((change) => roleOf(change, all) === "repair").length;
  const faults = removed.filter((change) => roleOf(change, all) === "fault" && !continuesFault(change, removed)).length;
  const counts = [faults > 0 && plural(faults, "fault"), repairs > 0 && plural(repairs, "repair")];
  const sentences = [
    `Removed ${counts.filter(Boolean).join(" and ")}.`,
    toCopies.length > 0 && `Removed ${plural(toCopies.length, "request")} to the second copy of a traitor.`,
    repair && "The parameters are as they were before the repair.",
    orphans.length > 0 && `Removed ${plural(orphans.length, "request")} to nodes that the repair had added.`,
  ];
  return { text: withChanges(settings, interventionsOf(settings), kept), said: sentences.filter(Boolean).join(" ") };
}
