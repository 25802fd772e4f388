// Chooses the scenario to run after the protocol's code has changed.

/** @typedef {{name: string, query: string}} Preset */

/** A preset follows its edited definition. Any other scenario keeps its query; an empty query or a
 * deleted preset means the first preset. The new code may still refuse parts of the result.
 * @param {string} scenario @param {Preset[]} presetsBefore
 * @param {{slug: string, presets: Preset[]}} description of the new code */
export function scenarioAfterEdit(scenario, presetsBefore, { slug, presets }) {
  const query = scenario.split("?")[1] ?? "";
  const name = presetsBefore.find((one) => one.query === scenario)?.name;
  const preset = query && !name ? undefined : presets.find((one) => one.name === name) ?? presets[0];
  return preset?.query ?? `${slug}/?${query}`;
}
