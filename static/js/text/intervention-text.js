// Reads the text of an intervention, such as `crash:s1@5`. No other script takes that text apart.
// The grammar is in docs/links.md. The server refuses what breaks it, so nothing is checked here.
import { readName, readOccurrence } from "./message-names.js";

/**
 * A part that the text lacks is empty or null. Buttons and tasks name interventions without their tick.
 * @typedef {object} Intervention
 * @property {string} text
 * @property {string} kind the first word, such as `crash`
 * @property {string} withoutTick the text before its `@`
 * @property {number | null} tick as written; a traitor without one lies from the start
 * @property {number | null} until the end of a pause
 * @property {string} node the one that it happens to, or that has the timer or the random choice
 * @property {string} message the one that it changes, or after which the node crashes
 * @property {string} name of the request, the timer or the random choice
 * @property {string} occurrence the full name of the timer or the random choice, such as `s1.election.2`
 * @property {string} outcome of the random choice
 * @property {string} strategy of a traitor; of `say`, the named lie or `nothing`
 * @property {string[][]} args the name and the value of each argument of a request, or field of a lie
 * @property {string[][]} groups the sides of a partition, a slow link or a twin
 * @property {boolean} oneway whether it acts only from the first group to the second
 * @property {number | null} ticks of a delay or a slow link
 * @property {string} messageKind the only one that a slow link delays
 * @property {number | null} copies
 * @property {number | null} speed of a clock, in percent
 */

/** The strategy that tells no lie by itself. */
export const PERSON = "person";
/** The speed of a correct clock, in percent. */
export const REAL_SPEED = 100;

/** @param {string} text */
const readNumber = (text) => (text === "" ? null : Number(text));

/** @param {string} text `a=1,b=2` */
const readArgs = (text) => (text === "" ? [] : text.split(",").map((pair) => pair.split("=")));

/** @param {string} text `a,b/c` or `a,b~c` */
function readGroups(text) {
  const groups = text.split(/[~/]/).map((group) => (group === "" ? [] : group.split(",")));
  return { groups, oneway: text.includes("~") };
}

/** @param {string} occurrence */
function occurrenceFields(occurrence) {
  const { node, name } = readOccurrence(occurrence);
  return { occurrence, node, name };
}

/** Reads what stands between the kind and the `@`.
 * @param {string} kind @param {string[]} fields @returns {Partial<Intervention>} */
function readFields(kind, [first = "", second = "", third = ""]) {
  switch (kind) {
    case "drop":
    case "deliver":
      return { message: first };
    case "delay":
      return { message: first, ticks: readNumber(second) };
    case "copy":
      return { message: first, copies: readNumber(second) ?? 1 };
    case "say":
      return second.includes("=") ? { message: first, args: readArgs(second) } : { message: first, strategy: second };
    case "lag":
      return { ...readGroups(first), ticks: readNumber(second), messageKind: third };
    case "cut":
    case "hold":
      return readGroups(first);
    case "twin":
      return { node: first, ...readGroups(second) };
    case "traitor":
      return { node: first, strategy: second };
    case "clock":
      return { node: first, speed: readNumber(second) };
    case "fire":
    case "choose":
      return { ...occurrenceFields(first), outcome: second };
    case "request":
      return { node: first, name: second, args: readArgs(third) };
    default:
      return { node: first };
  }
}

/** Reads what follows the `@`: a tick, two ticks or a message.
 * @param {string} time @returns {Partial<Intervention>} */
function readTime(time) {
  if (time.includes("~")) return { message: time };
  const [tick, until = ""] = time.split("-");
  return { tick: readNumber(tick), until: readNumber(until) };
}

/** Turns the text of an intervention into its parts. @param {string} text @returns {Intervention} */
export function parseIntervention(text) {
  const [withoutTick, time = ""] = text.split("@");
  const [kind, ...fields] = withoutTick.split(":");
  const empty = {
    text,
    kind,
    withoutTick,
    tick: null,
    until: null,
    node: "",
    message: "",
    name: "",
    occurrence: "",
    outcome: "",
    strategy: "",
    args: [],
    groups: [],
    oneway: false,
    ticks: null,
    messageKind: "",
    copies: null,
    speed: null,
  };
  return Object.assign(empty, readFields(kind, fields), readTime(time));
}

/** Reads only the kind, for code that goes through all interventions at every redraw. @param {string} text */
export const kindOf = (text) => /^\w*/.exec(text)?.[0] ?? "";

/** Tells whether an intervention is a request. @param {string} text */
export const isRequest = (text) => kindOf(text) === "request";

/** Tells whether a traitor's change of strategy switches it off.
 * @param {string | null | undefined} before @param {string | undefined} after */
export const stopsLying = (before, after) => after === PERSON && Boolean(before) && before !== after;

/** Tells whether an intervention would end a fault that came before it. `roleOf` also looks for that fault.
 * @param {string} text */
export function canRepair(text) {
  const { kind, speed, strategy } = parseIntervention(text);
  if (kind === "clock") return speed === REAL_SPEED;
  if (kind === "traitor") return strategy === PERSON;
  return kind === "recover" || kind === "wipe" || kind === "heal";
}

/** Finds the node's last intervention of these kinds before the given one. One without a tick counts as the earliest.
 * @param {Intervention} given @param {string[]} kinds @param {string[]} all */
function lastBefore(given, kinds, all) {
  let last = null;
  for (const text of all) {
    const other = parseIntervention(text);
    const tick = other.tick ?? 0;
    if (other.node !== given.node || !kinds.includes(other.kind) || tick >= (given.tick ?? 0)) continue;
    if (last === null || tick >= (last.tick ?? 0)) last = other;
  }
  return last;
}

/** Tells what an intervention is in its run, as protocols/story/facts/faults.py does. The strategy `person` is a
 * repair only for a node that lies, and an empty disk only for one that is down. A moved timer counts as a fault.
 * @param {string} text @param {string[]} all the interventions of the run
 * @returns {"request" | "fault" | "repair"} */
export function roleOf(text, all) {
  const intervention = parseIntervention(text);
  if (intervention.kind === "request") return "request";
  if (!canRepair(text)) return "fault";
  if (intervention.kind === "traitor") {
    const before = lastBefore(intervention, ["traitor"], all);
    return stopsLying(before?.strategy, intervention.strategy) ? "repair" : "fault";
  }
  if (intervention.kind === "wipe") {
    const before = lastBefore(intervention, ["crash", "powerloss", "recover", "wipe"], all);
    return before && !canRepair(before.text) ? "repair" : "fault";
  }
  return "repair";
}

/** Tells whether an intervention only changes a fault that is there already: a traitor's next strategy or single
 * lie, a twin's new sides, or another wrong speed of a clock.
 * @param {string} text @param {string[]} all the interventions of the run */
export function continuesFault(text, all) {
  const intervention = parseIntervention(text);
  const { kind } = intervention;
  if (kind === "say") {
    const sender = readName(intervention.message).from.split("_")[0]; // `s2_b` is a copy of `s2`
    return all
      .map(parseIntervention)
      .some((other) => other.node === sender && ["traitor", "twin"].includes(other.kind));
  }
  if (!["traitor", "twin", "clock"].includes(kind) || roleOf(text, all) !== "fault") return false;
  const before = lastBefore(intervention, [kind], all);
  return before !== null && roleOf(before.text, all) === "fault";
}
