// When a node begins and stops to lie.
import { inForce, liesStartNow, parsedInForce, whyFixed } from "../intervention.js";
import { secondCopy } from "../../run/twins.js";
import { parseIntervention, PERSON } from "../../text/intervention-text.js";
import { readName } from "../../text/message-names.js";

/** @typedef {import("../intervention.js").Change} Change */
/** @typedef {import("../intervention.js").View} View */

/** @param {string} text */
export const tickOfTurn = (text) => parseIntervention(text).tick ?? 0;
/** @param {string} text */
export const strategyOf = (text) => parseIntervention(text).strategy;

/** The interventions that give the node a strategy, the earliest first.
 * @param {string} id @param {View["trace"]} trace */
export const turnsOf = (id, trace) =>
  inForce(trace, { kind: "traitor", node: id }).sort((one, two) => tickOfTurn(one) - tickOfTurn(two));

/** Finds the lies that the user has put into single messages of this sender.
 * @param {string} sender a node or its second copy @param {View["trace"]} trace */
export const saysOf = (sender, trace) =>
  parsedInForce(trace, { kind: "say" })
    .filter(({ message }) => readName(message).from === sender)
    .map(({ text }) => text);

/** Whether the node is a traitor and has not stopped lying. @param {string} id @param {View} view */
export function isSwitchedOn(id, view) {
  const turns = turnsOf(id, view.trace);
  const current = liesStartNow(view, id) ? turns.filter((one) => tickOfTurn(one) <= view.next) : turns;
  const strategies = current.map(strategyOf);
  return strategies.length > 0 && (strategies.at(-1) !== PERSON || strategies.every((one) => one === PERSON));
}

/** The protocol's usual strategy. A node that only relays what others have signed cannot lie, so it keeps silent.
 * @param {string} id @param {View} view */
export function usualStrategy(id, { description, story }) {
  const sent = story.messages.filter(({ from }) => from === id);
  const onlyRelays = sent.every(({ kind, honest, body }) => {
    const fields = description.messages.find((one) => one.kind === kind)?.fields ?? [];
    return fields.some((one) => one.sealed && whyFixed(one, honest ?? body, id));
  });
  return sent.length > 0 && onlyRelays ? "silent" : description.default_strategy;
}

/** The node follows the strategy from the start, or from the next tick on; earlier lies then stay.
 * @param {string} id @param {string} strategy @param {boolean} fromNow @param {View} view @returns {Change} */
export function turnTo(id, strategy, fromNow, { trace, next }) {
  const remove = turnsOf(id, trace).filter((one) => !fromNow || tickOfTurn(one) >= next);
  return { add: `traitor:${id}:${strategy}${fromNow ? `@${next}` : ""}`, remove };
}

/** Stops the lies from now on. Null where the run replays, or has no strategy's lies before the playhead.
 * @param {string} id @param {View} view @returns {Change | null} */
export function stopLying(id, view) {
  const hasLied = turnsOf(id, view.trace).some((one) => tickOfTurn(one) < view.next && strategyOf(one) !== PERSON);
  return hasLied && liesStartNow(view, id) ? turnTo(id, PERSON, true, view) : null;
}

/** The run in which the node has never lied. @param {string} id @param {View} view @returns {Change} */
export const undoLies = (id, { trace }) => ({
  add: null,
  remove: [...turnsOf(id, trace), ...saysOf(id, trace), ...saysOf(secondCopy(id), trace)],
});
