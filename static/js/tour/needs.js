// What a step needs of the stage: the actions of its task, and the properties that the tour has introduced.
import { namesIn, plainText } from "../lesson/spans.js";
import { hasNoSolution, paragraphsOf } from "../lesson/step-look.js";
import { explainedAt, latestAnnotation } from "../run/latest-annotation.js";
import { parseIntervention } from "../text/intervention-text.js";

/** @typedef {import("../wire.js").LessonTask} Task */

/** The kinds of actions for a fault or an intervention, where they are not just its name.
 * @type {Readonly<Record<string, string[]>>} */
const ACTIONS = {
  partition: ["cut", "heal"],
  hold: ["cut", "heal"],
  duplicate: ["copy"],
  lag: ["delay", "lag"],
  deliver: ["delay", "deliver"],
  overtake: ["delay", "deliver"],
  timer: ["fire"],
  traitor: ["traitor", "desk", "say", "stop"],
  say: ["traitor", "desk", "say"],
};
/** These need not be faults, so a search may use them in any task. */
const SCHEDULING = ["deliver", "fire", "choose"];
/** These are done at an arrow or between two lifelines. */
const WITHOUT_NODE = new Set(["drop", "delay", "deliver", "lag", "copy", "cut", "heal"]);
/** With more heads to select, a step could have over 15 controls. */
const SELECTABLE_MAX_NODES = 6;

/** The kinds of actions that the task allows or its solution uses. An action's kind is the first word of its id.
 * @param {Task} task */
export function actionsOfTask(task) {
  // `allowed` also has the faults that the run starts with.
  const named = new URLSearchParams(task.link.split("#")[1]).get("with")?.split(",") ?? [];
  const used = hasNoSolution(task)
    ? [...Object.keys(task.allowed), ...SCHEDULING]
    : task.interventions.map((text) => parseIntervention(text).kind);
  const kinds = [...named.map((bound) => bound.split(".")[0]), ...used];
  return [...new Set(kinds.flatMap((kind) => ACTIONS[kind] ?? kind))];
}

/** Of many nodes, those that the step neither names nor may need for its task.
 * @param {import("../wire.js").LessonStep} step @param {string[]} nodes */
export function unneededNodes(step, nodes) {
  const mayNeedAny = step.task && actionsOfTask(step.task).some((kind) => !WITHOUT_NODE.has(kind));
  const named = namesIn(paragraphsOf(step).flat());
  return mayNeedAny || nodes.length <= SELECTABLE_MAX_NODES ? [] : nodes.filter((node) => !named.includes(node));
}

/** The nodes that have a partition's button on their right. One link is cut at an arrow instead.
 * @param {Task} task @param {string[]} nodes from left to right */
export function gapsOfTask(task, nodes) {
  if (hasNoSolution(task)) return "partition" in task.allowed ? nodes : [];
  const partitions = task.interventions.map(parseIntervention).filter(({ kind }) => kind === "cut" || kind === "hold");
  const sides = partitions
    .filter(({ groups }) => groups.some((side) => side.length > 1))
    .map(({ groups }) => groups[0]);
  return nodes
    .slice(0, -1)
    .filter((node, at) => sides.some((side) => side.includes(node) !== side.includes(nodes[at + 1])));
}

/** Whether the step's text quotes a view's question, and its task, if any, is done without the diagram.
 * @param {import("../wire.js").LessonStep} step @param {{question: string}[]} views */
export function beginsWithView({ text, task }, views) {
  const words = text.map(plainText).join(" ");
  return task?.button !== "" && views.some(({ question }) => words.includes(question));
}

/** The names of the properties that a text or a task of these steps mentions.
 * @param {{name: string, title: string}[]} properties
 * @param {import("../wire.js").LessonStep[]} steps up to the current one */
export function introduced(properties, steps) {
  const text = steps.flatMap(paragraphsOf).map(plainText).join(" ").toLowerCase();
  const goals = steps.flatMap(({ task }) => task?.goal.split(/[,=]/) ?? []);
  const known = properties.filter(({ name, title }) => goals.includes(name) || text.includes(title.toLowerCase()));
  return known.map(({ name }) => name);
}

/** The situation for a reader who knows only these properties. If none of them is violated, it stays with
 * what has gone wrong, which it tells without a property's name.
 * @param {string[]} known @param {Parameters<typeof explainedAt>[0] & {report?: object | null}} trace
 * @param {number} count @returns {ReturnType<typeof explainedAt>} */
export function situationKnowing(known, { events, accounts = [], report }, count) {
  const situation = explainedAt({ events, accounts }, count);
  if (!situation) return situation;
  const { word, broken = [] } = situation;
  if (word) {
    const first = broken.find((name) => known.includes(name));
    if (!first || first === broken[0]) return situation;
    const violation = events.find(({ kind, property }) => kind === "property-violated" && property === first);
    return { ...situation, text: violation?.reason ?? situation.text, causes: "", causeParts: [] };
  }
  // The closing event's sentence names the first property that the run has not reached.
  const properties = /** @type {import("../wire.js").Report | null} */ (report)?.properties;
  const unreached = properties?.find(({ status }) => status === "pending");
  if (!unreached || known.includes(unreached.name) || events.at(-1)?.kind !== "run-ended") return situation;
  return { ...situation, ...latestAnnotation(events, "situation", Math.min(count, events.length - 1)) };
}
