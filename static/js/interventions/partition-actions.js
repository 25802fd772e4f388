// What can be done to the network: partition it, heal it, or change a partition.
import { faultTick, inForce, lateHelp, parsedInForce, undoAction, whyNoSuchFault, withUndo } from "./intervention.js";
import { heal } from "./one-click-actions.js";
import { identity, realNodes } from "../run/twins.js";
import { nodeTitle } from "../text/format.js";
import { listed } from "../text/twins.js";

/** @typedef {import("./intervention.js").Action} Action */
/** @typedef {import("./intervention.js").Change} Change */
/** @typedef {import("./intervention.js").View} View */
/** @typedef {import("./intervention.js").Values} Values */
/** @typedef {import("../types.js").Partition} Partition */

/** The partition that separates some nodes from all others. @param {string[]} side @param {View} view @returns {Action[]} */
export const sideActions = (side, view) => [partition([...new Set(side.map(identity))], "", faultTick(view), view), ...heal(view)];

/** The partition that cuts the link of a message, so that this message is already lost.
 * @param {import("../types.js").StoryMessage} message @param {View} view @returns {Action[]} */
export function cutLink({ from, to, sentAt, by }, view) {
  if (whyNoSuchFault(view.description, "partition") || from === to || by === "partition") return [];
  // A cut in the tick of the send could drop the message that caused this one.
  return [partition([identity(from)], identity(to), sentAt + 1, view)];
}

/** @param {string[]} side @param {string} other one node; empty: all other nodes
 * @param {number} at @param {View} view @returns {Action} */
function partition(side, other, at, view) {
  const nodes = realNodes(view.trace.header);
  const choices = nodes.map((node) => ({ value: node.id, label: node.title }));
  const ids = nodes.map((node) => node.id);
  const others = [{ value: "", label: "all other nodes" }, ...choices.map(({ value, label }) => ({ value, label: `only ${label}` }))];
  return {
    id: "cut", label: "Partition", key: "P", quick: true,
    reason: whyNoSuchFault(view.description, "partition"),
    help: other ? `cuts the link between ${namesOf([side[0], other], view)}, from tick ${at} on`
      : [`isolates ${namesOf(smallerSide(side, ids), view)}`, lateHelp(view)].filter(Boolean).join(" "),
    fields: [
      { name: "side", label: "Separate", type: "nodes", value: side.join(","), choices },
      { name: "other", label: "From", type: "choice", value: other, choices: others },
      { name: "kind", label: "Messages across it are", type: "choice", value: "cut", choices: KINDS },
      { name: "way", label: "Direction", type: "choice", value: "/", choices: WAYS },
      { name: "until", label: "Heals at tick (optional)", type: "ticks", value: "", least: at + 1, optional: true },
    ],
    problem: (values) => (parting(values, ids, at).add ? undefined : "Each side of a partition needs a node."),
    change: (values) => parting(values, ids, at),
  };
}

/** @param {string[]} side @param {string[]} ids */
const smallerSide = (side, ids) => (2 * side.length <= ids.length ? side : ids.filter((id) => !side.includes(id)));

/** More nodes are counted. */
const NAMED_NODES_MAX = 4;

/** “S1, S2 and S3”. @param {string[]} ids @param {View} view */
function namesOf(ids, { trace }) {
  const titles = ids.map((id) => nodeTitle(trace, id));
  if (titles.length > NAMED_NODES_MAX) return `${titles[0]} and ${titles.length - 1} other nodes`;
  return listed(titles);
}

const KINDS = [
  { value: "cut", label: "dropped" }, { value: "hold", label: "delayed until healed" }];
const WAYS = [
  { value: "/", label: "both ways" }, { value: "~", label: "only from the checked nodes" }];

/** Nothing while one of the sides is empty.
 * @param {Values} values @param {string[]} ids @param {number} at @returns {Change} */
function parting({ side, other: only, kind, way, until }, ids, at) {
  const one = (side ?? "").split(",").filter(Boolean);
  const other = ids.filter((id) => !one.includes(id) && (!only || id === only));
  if (one.length === 0 || other.length === 0) return { add: null, remove: [] };
  const add = `${kind}:${one.join(",")}${way}${other.join(",")}@${at}`;
  return until ? { add, also: [`heal@${until}`], remove: [] } : { add, remove: [] };
}

/** A partition by the event at which it began. @param {View} view @param {number} seq */
export const partitionAt = ({ story }, seq) =>
  story.partitions.find(({ fromSeq }) => fromSeq === seq);

/** What can be done to a partition: the tick of its healing, and that it never was.
 * @param {Partition} band @param {View} view @returns {Action[]} */
export function bandActions(band, view) {
  const { fromAt, toAt, fromSeq } = band;
  const healed = inForce(view.trace, { kind: "heal", tick: toAt });
  const began = textOf(view, fromSeq);
  /** @type {Action} */
  const move = {
    id: "heal-at", label: toAt === null ? "Heal at" : "Heal earlier or later",
    reason: whyNoSuchFault(view.description, "partition"),
    fields: [{ name: "at", label: "Heals at tick", type: "ticks", least: fromAt + 1,
      value: String(toAt ?? fromAt + 5) }],
    change: ({ at }) => (Number(at) === toAt ? { add: null, remove: [] }
      : { add: `heal@${at}`, remove: healed }),
  };
  return [
    ...withUndo(move, "Never heal", healed),
    ...(began ? [undoAction("cut", "Undo partition", [began])] : []),
  ];
}

/** The intervention that parted the network at an event. @param {View} view @param {number} seq */
function textOf({ trace }, seq) {
  const { kind, at, groups = [] } = trace.events[seq] ?? {};
  const sign = (/** @type {string[]} */ ids) => [...ids].sort().join();
  const wanted = groups.map(sign).sort().join("/");
  const partitions = parsedInForce(trace, { kind: kind === "network-held" ? "hold" : "cut", tick: at });
  return partitions.find((partition) => partition.groups.map(sign).sort().join("/") === wanted)?.text;
}
