// Reads a goal and looks its conditions up in the server's report of a run.
// protocols/search/analysis/goals.py defines goals; a test compares the two.

/** @typedef {{node: string, name: string, value: string}} Condition a node's field, or a property */
/** @typedef {import("../wire.js").Report} Report */

/** What is not written as a field or with `=holds` or `=violated` is taken for a property's name.
 * @param {string} goal @returns {Condition[]} */
export const conditionsOf = (goal) => goal.split(",").map((text) => {
  const [, node = "", name = text, value = ""] = /^(\w+)\.(\w+)=([\w.-]+)$/.exec(text) ?? /^()(\w+)=(holds|violated)$/.exec(text) ?? [];
  return { node, name, value };
});

/** @param {string} goal @param {Report} report */
export const reachesGoal = (goal, { nodes, properties }) => conditionsOf(goal).every(({ node, name, value }) => {
  if (node) return written(nodes[node]?.state?.[name]) === value;
  const status = properties.find((one) => one.name === name)?.status;
  return status === (value || "violated") || (status === "witnessed" && value !== "violated");
});

/** How many events show that the goal is reached, as `_goal_count` in protocols/teaching/lessons/tasks.py says.
 * @param {string} goal @param {Report} report @param {{at: number, kind: string}[]} events @param {boolean} live */
export function goalCount(goal, { properties }, events, live) {
  const named = conditionsOf(goal).filter(({ node, value }) => !node && value !== "holds").map(({ name }) => name);
  const reached = properties.filter(({ seq, status }) => typeof seq === "number" && (live || status === "violated"));
  const ticks = reached.filter(({ name }) => named.includes(name)).map(({ seq }) => events[seq ?? 0].at);
  if (ticks.length === 0 && (live || !goal || reached.length === 0)) return null;
  const last = ticks.length > 0 ? Math.max(...ticks) : Infinity;
  return events.filter(({ at, kind }) => at <= last && kind !== "run-ended").length;
}

/** @param {unknown} value */
const written = (value) => (typeof value === "string" ? value.replaceAll(" ", "_") : JSON.stringify(value));

/** A sentence if the goal names a node or a field that the run lacks, or a field with several values; else "".
 * @param {string} goal @param {Report} report */
export function unknownInGoal(goal, { nodes }) {
  for (const { node, name, value } of conditionsOf(goal).filter((one) => one.node)) {
    const state = nodes[node]?.state;
    if (!state) return `There is no node “${node.slice(0, 40)}”. Known: ${Object.keys(nodes).join(", ")}.`;
    if (!Object.hasOwn(state, name)) return `${node} has no field “${name.slice(0, 40)}”. Known: ${Object.keys(state).join(", ")}.`;
    if (state[name] instanceof Object && value !== "null") {
      return `${node}.${name} holds several values, so a goal cannot ask for “${value.slice(0, 40)}” there. `
        + "Name a field that holds one number or text, or a property.";
    }
  }
  return "";
}
