// The sentences of the page of two costs. They follow from the numbers, so no pair needs its own.
import { plural } from "../../text/format.js";
import { runOf, valuesOf } from "./measured.js";

/** @typedef {import("./measured.js").Row} Row */
/** @typedef {import("./measured.js").Run} Run */
/** @typedef {import("./measured.js").Choice} Choice */
/** @typedef {{title: string, text: string, unit: "delays" | "messages", workload: string, values: (number | null)[]}} Cost */

/** @param {Row[]} rows @param {Choice} choice */
export function headline(rows, choice) {
  const [left, right] = rows.map(({ title }) => title);
  const [one, two] = rows.map((row) => runOf(row, choice));
  if (!one || !two) return withoutLeaderChange(one ? [rows[1], rows[0]] : rows, one ?? two);
  /** The winner and the loser, unless they are equal. @param {"delays" | "messages"} unit */
  const ranked = (unit) => (one[unit] === two[unit] ? null : one[unit] < two[unit] ? [left, right] : [right, left]);
  const [faster, cheaper] = [ranked("delays"), ranked("messages")];
  if (choice.workload === "leader") {
    return cheaper
      ? `${cheaper[0]} replaces a leader with fewer messages than ${cheaper[1]}`
      : `${left} and ${right} both replace a leader with ${plural(one.messages, "message")}`;
  }
  return commandHeadline(faster, cheaper) ?? `${left} and ${right} cost the same for one command`;
}

/** @param {Row[]} rows the first replaces no leader @param {Run | null} run of the second */
function withoutLeaderChange([without, other], run) {
  const first = `${without.title} has no ${without.lacks}`;
  if (run) {
    const what = without.lacks === "leader" ? "one" : "a leader";
    return `${first}, ${other.title} replaces ${what} with ${plural(run.messages, "message")}`;
  }
  return without.lacks === other.lacks
    ? `Neither ${without.title} nor ${other.title} has a ${other.lacks}`
    : `${first}, ${other.title} no ${other.lacks}`;
}

/** @param {string[] | null} faster @param {string[] | null} cheaper */
function commandHeadline(faster, cheaper) {
  if (!faster) return cheaper && `${cheaper[0]} is as fast as ${cheaper[1]}, with fewer messages`;
  if (!cheaper) return `${faster[0]} needs fewer delays than ${faster[1]}, and as many messages`;
  return faster[0] === cheaper[0]
    ? `${faster[0]} needs fewer delays and messages than ${faster[1]}`
    : `${faster[0]} needs fewer delays, ${cheaper[0]} fewer messages`;
}

/** The groups of bars under “What does it cost?”. @param {Row[]} rows @param {string} f @returns {Cost[]} */
export function costsOf(rows, f) {
  const other = valuesOf(rows[0]).f.find((one) => one !== f) ?? f;
  /** @param {string} title @param {string} text @param {Cost["unit"]} unit @param {Choice} choice */
  const cost = (title, text, unit, choice) => {
    const values = rows.map((row) => runOf(row, choice)?.[unit] ?? null);
    return { title, text, unit, workload: choice.workload, values };
  };
  const [command, otherCommand] = [f, other].map((one) => ({ workload: "command", f: one }));
  const pipelined = rows.flatMap(({ title, streamShare }) =>
    streamShare ? `Pipelined, ${title} needs ${streamShare} of its messages.` : [],
  );
  return [
    cost("Message delays for one command", "From the proposal to the first commit.", "delays", command),
    cost("Messages for one command", [sizes(rows, command), ...pipelined].join(" "), "messages", command),
    cost(
      "Messages to replace a leader",
      "From the first timeout until the new leader may propose. The wait for that timeout is left out.",
      "messages",
      { workload: "leader", f },
    ),
    cost(
      `With f = ${other} instead`,
      `Messages for one command. ${sizes(rows, otherCommand)}`,
      "messages",
      otherCommand,
    ),
  ];
}

/** @param {Row[]} rows @param {Choice} choice */
function sizes(rows, choice) {
  const [one, two] = rows.map((row) => runOf(row, choice)?.size);
  return one === two ? `Both have ${one} nodes.` : `${rows[0].title} has ${one} nodes, ${rows[1].title} ${two}.`;
}

/** What the marks at the end of a run mean. @param {Row} row @param {Run} run @param {string} workload */
export function outcome(row, { nodes, reached, size, ending, delays }, workload) {
  if (ending) return ending;
  const who = nodes.find(({ id }) => id === reached[0])?.title;
  if (workload === "leader") return `${who} may propose from delay ${delays}.`;
  if (reached.length === 1) return `${who} commits first.`;
  return `${reached.length === size ? "All " : ""}${plural(reached.length, row.node)} commit.`;
}

/** For the line in the faster run's diagram. @param {Row} slower @param {string} workload */
export const laterOutcome = ({ title }, workload) =>
  workload === "leader" ? `${title} has its new leader here.` : `${title} first commits here.`;

/** The diagram for a screen reader. @param {Row} row @param {Run} run @param {string} workload */
export function diagramInWords(row, run, workload) {
  const phases = run.phases.map(({ name, from, counts }) => {
    const messages = counts.map(([kind, count]) => plural(count, `${kind} message`));
    return `${name}, from delay ${from}: ${messages.join(", ")}.`;
  });
  const end = `After ${plural(run.delays, "message delay")}: ${outcome(row, run, workload)}`;
  return [`Sequence diagram of ${row.title} with ${plural(run.size, row.node)}.`, ...phases, end].join(" ");
}
