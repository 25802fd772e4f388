// The lies that a protocol declares: which one a node tells, and how one message becomes a lie.
import { inForce, undoAction } from "../intervention.js";
import { saysOf, strategyOf, tickOfTurn, turnsOf } from "./switch.js";
import { identity, secondCopy } from "../../run/twins.js";
import { PERSON } from "../../text/intervention-text.js";

/** @typedef {import("../intervention.js").Action} Action */
/** @typedef {import("../intervention.js").View} View */
/** @typedef {import("../../types.js").StoryMessage} StoryMessage */

/** @param {Pick<View, "description"> & {hidesLies?: boolean}} view */
export const offersLies = ({ description, hidesLies }) => Boolean(description.lies) && !hidesLies;

/** @param {string} id @param {Pick<View, "trace">} view */
const roleOf = (id, { trace }) => trace.header?.nodes.find((one) => one.id === id)?.role ?? "";

/** Whether the node has a lie for any status. @param {string} id @param {View} view */
export const hasLies = (id, view) =>
  offersLies(view) && Boolean(view.description.lies?.some(({ roles }) => roles.includes(roleOf(id, view))));

/** What the protocol says of a role without a switch. @param {string} id @param {Pick<View, "trace" | "description">} view */
export const noLieOf = (id, view) => view.description.no_lies?.find(({ roles }) => roles.includes(roleOf(id, view)));

/** Whether the protocol says which roles lie. Otherwise the switch applies a strategy or makes twins.
 * @param {Pick<View, "description">} view */
export const declaresLies = ({ description }) => Boolean(description.lies ?? description.no_lies);

/** “As a traitor, this node sends the opposite vote.” @param {{title: string}} lie */
export const lieHint = ({ title }) => `As a traitor, this node ${title[0].toLowerCase()}${title.slice(1)}.`;

/** Its sender becomes a traitor that is otherwise honest. @param {StoryMessage} message @param {View} view @returns {Action[]} */
export function singleLie(message, view) {
  const { trace, story, description } = view;
  const sent = trace.events[(story.byName.get(message.base) ?? message).sent];
  const [id, honest] = [identity(message.from), sent.replaces ?? sent.follows ?? message.base];
  const [held, turns] = [inForce(trace, { kind: "say", message: honest }), turnsOf(id, trace)];
  const idleTurns = turns.every((one) => strategyOf(one) === PERSON) ? turns : [];
  if (held.length > 0) {
    const isLast = saysOf(id, trace).length + saysOf(secondCopy(id), trace).length === 1;
    return [undoAction("say", "Undo this lie", [...held, ...(isLast ? idleTurns : [])])];
  }
  const lie = description.lies?.find(({ name }) => name === sent.could_lie);
  if (!lie) return [];
  const isTraitor = turns.some((one) => tickOfTurn(one) <= message.sentAt);
  const turn = `traitor:${id}:${PERSON}${message.sentAt > 0 ? `@${message.sentAt}` : ""}`;
  const change = {
    add: `say:${honest}:${lie.name}`,
    also: isTraitor ? [] : [turn],
    remove: isTraitor ? [] : idleTurns,
  };
  return [{ id: "say", label: "Lie in this message only", key: "T", help: lie.title, change: () => change }];
}
