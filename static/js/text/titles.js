// The names of properties and timers on the screen, as the protocol declares them.
import { FAULT_WORDS } from "./fault-words.js";
import { readOccurrence } from "./message-names.js";

/**
 * @typedef {import("../types.js").Description} Description
 * @typedef {{id: string, role: string}} NodeRole
 */

/** The textbook name of a property. @param {Description | null} description @param {string} name */
export const propertyTitle = (description, name) =>
  description?.properties?.find((one) => one.name === name)?.title ?? name.replaceAll("_", " ");

/** Without its quotation marks, “No lost addition” is broken would say the opposite.
 * @param {Description | null} description @param {string} name */
export function violationTitle(description, name) {
  const title = propertyTitle(description, name);
  return `${title.includes(" ") ? `“${title}”` : title} is broken`;
}

/** `s1.election.2` is the “election timeout”: what the role of its node calls it.
 * @param {Description | null} description @param {readonly NodeRole[]} nodes @param {string} timer */
export function timerTitle(description, nodes, timer) {
  const { node, name } = readOccurrence(timer);
  const role = nodes.find(({ id }) => id === node)?.role;
  const titles = description?.roles.find((one) => one.name === role)?.timer_titles ?? {};
  return titles[name] ?? `${name.replaceAll("_", " ")} timer`;
}

/** What a node is at a moment: “leader, term 2”, “down”.
 * @param {{up: boolean, paused: boolean, traitor: string | null, powerLost?: boolean, talksTo?: string[],
 *   stoppedLying?: boolean, fittingLie?: string, status?: import("../wire.js").Status | null} | undefined} node @returns {string} */
export function statusText(node) {
  if (!node) return "not started";
  if (!node.up) return node.powerLost ? "no power" : "down";
  if (node.talksTo) return `${statusText({ ...node, traitor: null, talksTo: undefined })} (copy of a traitor)`;
  if (node.traitor !== null) {
    const word = node.stoppedLying ? FAULT_WORDS.truthful.past : "traitor";
    return node.fittingLie !== undefined && node.status ? `${word}: ${statusText({ ...node, traitor: null })}` : word;
  }
  if (node.paused) return "paused";
  const { name = "up", detail = "" } = node.status ?? {};
  return detail ? `${name}, ${detail}` : name;
}
