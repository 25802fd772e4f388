// Chooses the scenario to run after the protocol's code has changed.

/** @typedef {{name: string, query: string}} Preset */
/** @typedef {{slug: string, presets: Preset[], first_scenario?: string}} Described */

/** A preset follows its edited definition, and without presets the first scenario does. Any other
 * scenario keeps its query; an empty query or a deleted preset means the first scenario. The new
 * code may still refuse parts of the result.
 * @param {string} scenario @param {Described | null} before @param {Described} after */
export function scenarioAfterEdit(scenario, before, { slug, presets, first_scenario }) {
  const query = scenario.split("?")[1] ?? "";
  const name = before?.presets.find((one) => one.query === scenario)?.name;
  const wasFirst = presets.length === 0 && scenario === before?.first_scenario;
  const followed = presets.find((one) => one.name === name)?.query ?? first_scenario;
  return ((!query || name || wasFirst) && followed) || `${slug}/?${query}`;
}
