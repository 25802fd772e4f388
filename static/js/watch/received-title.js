// The title under which the receiver of a link reads a run, if the sender has typed none.
import { accountAt } from "../run/account.js";
import { changedScenarioName } from "../text/run-names.js";

/** Empty for a run that is no scenario and has no faults.
 * @param {Pick<import("../store.js").State, "trace" | "scenario" | "description">} state
 * @param {number} count the events that the story tells of */
export const receivedTitle = ({ trace, scenario, description: { presets } }, count) =>
  presets.find(({ query }) => query === scenario)?.title ||
  changedScenarioName(trace.header?.text ?? "", presets) ||
  accountAt(trace, count).title;
