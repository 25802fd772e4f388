// Runs a scenario again after the protocol's code has changed, and shows the differences.

/** @typedef {import("./create-stage.js").Stage} Stage */
/** @typedef {import("../types.js").Past} Past */

/** The run on the stage, if all of it has arrived. @param {Stage} stage @returns {Past | null} */
export function shownRun({ store }) {
  const { trace, story } = store.get();
  return trace.done ? { trace, story } : null;
}

/**
 * Also connects a stage that was created idle.
 * @param {Stage} stage
 * @param {import("../store.js").Description} description of the new code
 * @param {string} scenario in the canonical form of the new code
 * @param {Past | null} [before] the run to compare with
 */
export function rerun(stage, description, scenario, before = shownRun(stage)) {
  stage.store.set({ description, selection: null });
  stage.diagram.update({ description });
  stage.branches.edited(scenario, before);
  stage.session.rerun(scenario);
}
