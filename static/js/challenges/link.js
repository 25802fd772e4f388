/**
 * Reads and writes the link of a challenge, and decides whether a run solves it.
 *
 * The link has the run to begin with, and behind the # the property to violate and the faults
 * that may be used: `#goal=agreement&with=drop.1,crash.2&locked`.
 *
 * @typedef {object} Challenge
 * @property {string} goal name of a property to break, or of a witness to see
 * @property {{[kind: string]: number}} allowed how often each fault may happen; no other may
 * @property {boolean} locked neither parameters nor the search's help
 * @typedef {{reached: boolean, used: {[kind: string]: number}, faults: number, wrong: string[]}} Standing
 */

import { countFaults, plural } from "../text/format.js";
import { comparableStart, interventionsOf } from "../text/run-names.js";

/** A bound in a link is one digit. */
export const MOST_FAULTS = 9;

/** @param {string} aim as the address has it
 * @param {{properties: {name: string}[], menu: string[]}} known
 * @returns {{challenge: Challenge} | {wrong: string}} */
export function readChallenge(aim, { properties, menu }) {
  const fields = new URLSearchParams(aim);
  const goal = fields.get("goal") ?? "";
  const names = properties.map(({ name }) => name);
  const parts = (fields.get("with") ?? "").split(",").filter(Boolean);
  const bad = parts.find((part) => !menu.includes(part.replace(/\.[0-9]$/, "")));
  if (!names.includes(goal)) {
    return { wrong: `There is no property “${goal.slice(0, 40)}”. Known: ${names.join(", ")}.` };
  }
  if (bad !== undefined) {
    const said = `“${bad.slice(0, 40)}” is not a fault of this protocol.`;
    return { wrong: `${said} Write with=${menu[0]}.1 (0 to ${MOST_FAULTS}); known: ${menu.join(", ")}.` };
  }
  const allowed = Object.fromEntries(parts.map((part) => part.split("."))
    .map(([kind, most = "1"]) => [kind, Number(most)]));
  return { challenge: { goal, allowed, locked: fields.has("locked") } };
}

/** @param {Challenge} challenge */
export function writeChallenge({ goal, allowed, locked }) {
  const bounds = Object.entries(allowed).filter(([, most]) => most > 0);
  const many = bounds.map(([kind, most]) => `${kind}.${most}`).join(",");
  return [`goal=${goal}`, many && `with=${many}`, locked && "locked"].filter(Boolean).join("&");
}

/** The run before anything was done to it: what is asked of the nodes stays. @param {string} text */
export const withoutFaults = (text) => text.split("&")
  .filter((part) => !part.startsWith("do=") || isRequest(part.slice(3))).join("&");

/** @param {string} doing */
const isRequest = (doing) => doing.startsWith("request:");

/** What tells a challenge from others, whatever has been done to its run: by its link.
 * @param {string} link with or without the slash in front */
export function challengeKey(link) {
  const [text, aim = ""] = link.replace(/^\//, "").split("#");
  return `${comparableStart(text)}#${aim.replace(/&?locked\b/, "")}`;
}

/** What each node is asked for, in its order, whenever that is. @param {string} text */
const asked = (text) => interventionsOf(text).filter(isRequest)
  .map((one) => ({ one, node: one.split(":")[1], what: one.split("@")[0], at: Number(one.split("@")[1]) }))
  .sort((a, b) => compare(a.node, b.node) || a.at - b.at || compare(a.one, b.one))
  .map(({ what }) => what);

/** @param {string} a @param {string} b */
const compare = (a, b) => (a < b ? -1 : Number(a > b));

/** @param {number} [most] */
const limit = (most) => (most ? `${most} ${most === 1 ? "is" : "are"}` : "none is");

/** How a run stands that has ended.
 * @param {Challenge} challenge @param {string} start the run that it began with
 * @param {string} text the run on the stage @param {import("../wire.js").Report} report
 * @returns {Standing} */
export function challengeResult({ goal, allowed }, start, text, { properties, budget }) {
  const free = ["nodes", ...budget.at_will];
  const used = Object.fromEntries(Object.entries(budget.used).filter(([kind]) => !free.includes(kind)));
  const wrong = Object.entries(used).filter(([kind, count]) => count > (allowed[kind] ?? 0))
    .map(([kind, count]) => `${countFaults(kind, count)}, where ${limit(allowed[kind])} allowed`);
  const [before, now] = [asked(start), asked(text)];
  if (String(before) !== String(now)) {
    wrong.push("the requests to the nodes were changed");
  }
  const status = properties.find(({ name }) => name === goal)?.status;
  return {
    used, wrong,
    reached: status === "violated" || status === "witnessed",
    faults: Object.values(used).reduce((sum, count) => sum + count, 0),
  };
}

/** What is said of a run that solves nothing; null where it does.
 * @param {Standing} standing @param {{shown: boolean, fresh: boolean}} run the search's own, or one
 *   that was opened and not touched */
export function whyUnsolved({ reached, wrong }, { shown, fresh }) {
  if (wrong.length > 0) return `Not allowed here: ${wrong.join("; ")}. Press Undo, or remove it under “Faults and changes”.`;
  if (!reached) return "";
  if (shown) return "That is how the search does it. Press “Start again” and try it yourself.";
  return fresh ? "This run does it already. Press “Start again” and try it yourself." : null;
}

/** What is to be done, where nobody has put it into words.
 * @param {import("../wire.js").PropertyDescription} property */
export const taskText = ({ type, sentence }) =>
  (type === "witness" ? `Make this happen: “${sentence}”` : `Break “${sentence}”`);

/** What is said when it is done, and what the search knows of it.
 * @param {number} faults @param {{found: {faults: number} | null, clean: number} | null} answer */
export function solvedText(faults, answer) {
  if (faults === 0) return "Solved, and nothing had to go wrong.";
  const how = `Solved with ${plural(faults, "fault")}`;
  if (!answer) return `${how}.`;
  if (answer.found && answer.found.faults < faults) return `${how}. There is a solution with fewer.`;
  return answer.clean >= faults ? `${how}: no solution needs fewer.` : `${how}. The search found no solution with fewer.`;
}
