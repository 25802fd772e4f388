// Decides whether a run solves a challenge.
import { reachesGoal } from "./goal.js";
import { isSecondCopy } from "../run/twins.js";
import { countFaults } from "../text/fault-counts.js";
import { isRequest, parseIntervention } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {import("./link.js").Challenge} Challenge */
/** @typedef {{reached: boolean, used: {[kind: string]: number}, faults: number, wrong: string[]}} Standing */

/** What each node is asked for, in its order, whenever that is. @param {string} text */
const asked = (text) => interventionsOf(text).filter(isRequest)
  .map(parseIntervention)
  .sort((a, b) => compare(a.node, b.node) || Number(a.tick) - Number(b.tick) || compare(a.text, b.text))
  .map(({ withoutTick }) => withoutTick);

/** @param {string} a @param {string} b */
const compare = (a, b) => (a < b ? -1 : Number(a > b));

/** @param {number} [most] */
const limit = (most) => (most ? `${most} ${most === 1 ? "is" : "are"}` : "none is");

/** The faults that a challenge counts. The budget counts a twin as a traitor, but a challenge must allow it by name.
 * @param {import("../wire.js").Report} report @returns {{[kind: string]: number}} */
export function countedFaults({ budget, nodes }) {
  const free = ["nodes", ...budget.at_will];
  const twin = Object.keys(nodes).filter(isSecondCopy).length;
  const used = { ...budget.used, traitor: (budget.used.traitor ?? 0) - twin, twin };
  return Object.fromEntries(Object.entries(used).filter(([kind, count]) => count > 0 && !free.includes(kind)));
}

/** How a run stands that has ended.
 * @param {Challenge} challenge @param {string} start the run that it began with
 * @param {string} text the run on the stage @param {import("../wire.js").Report} report
 * @returns {Standing} */
export function challengeResult({ goal, allowed }, start, text, report) {
  const used = countedFaults(report);
  const wrong = Object.entries(used).filter(([kind, count]) => count > (allowed[kind] ?? 0))
    .map(([kind, count]) => `${countFaults(kind, count)}, where ${limit(allowed[kind])} allowed`);
  const [before, now] = [asked(start), asked(text)];
  if (String(before) !== String(now)) {
    wrong.push("the requests to the nodes were changed");
  }
  return {
    used, wrong,
    reached: reachesGoal(goal, report),
    faults: Object.values(used).reduce((sum, count) => sum + count, 0),
  };
}
