// Reads and checks the challenge in a link; see link.js. The first diagram does not need it.
import { conditionsOf } from "./goal.js";
import { allowableFaults, MOST_FAULTS } from "./link.js";

/** @typedef {import("./link.js").Challenge} Challenge */

/** @param {string} aim as the address has it
 * @param {{properties: {name: string, type?: string}[], menu: string[]}} known
 * @returns {{challenge: Challenge} | {wrong: string}} */
export function readChallenge(aim, { properties, menu }) {
  const fields = new URLSearchParams(aim);
  const goal = fields.get("goal") ?? "";
  const names = properties.map(({ name }) => name);
  const parts = (fields.get("with") ?? "").split(",").filter(Boolean);
  const kinds = allowableFaults(menu);
  const bad = parts.find((part) => !kinds.includes(part.replace(/\.[0-9]$/, "")));
  const unknown = conditionsOf(goal).find(({ node, name }) => !node && !names.includes(name));
  if (unknown) {
    return { wrong: `There is no property “${unknown.name.slice(0, 40)}”. Known: ${names.join(", ")}.` };
  }
  const situation = conditionsOf(goal).find(
    ({ node, name, value }) =>
      !node && value === "violated" && properties.some((one) => one.name === name && one.type === "witness"),
  );
  if (situation) {
    const { name } = situation;
    return { wrong: `“${name}” is a situation, which cannot be violated. Write ${name}=holds to ask that it occurs.` };
  }
  if (bad !== undefined) {
    const said = `“${bad.slice(0, 40)}” is not a fault of this protocol.`;
    return { wrong: `${said} Write with=${kinds[0]}.1 (0 to ${MOST_FAULTS}); known: ${kinds.join(", ")}.` };
  }
  const allowed = Object.fromEntries(
    parts.map((part) => part.split(".")).map(([kind, most = "1"]) => [kind, Number(most)]),
  );
  return { challenge: { goal: goal.replace(/^(\w+)=violated$/, "$1"), allowed, locked: fields.has("locked") } };
}
