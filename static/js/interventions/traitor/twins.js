// Turns a node into twins, and back.
import { inForce, liesStartNow, parsedInForce } from "../intervention.js";
import { identity, realNodes, secondCopy } from "../../run/twins.js";
import { parseIntervention } from "../../text/intervention-text.js";
import { readName } from "../../text/message-names.js";

/** @typedef {import("../intervention.js").Change} Change */
/** @typedef {import("../intervention.js").View} View */
/** @typedef {[first: string[], second: string[]]} Sides the nodes that each copy talks to */

/** In so many of the latest events, a node's partners are looked for. */
const PARTNER_EVENTS = 1_000;

/** The earliest first. @param {View["trace"]} trace */
const allTwins = (trace) =>
  parsedInForce(trace, { kind: "twin" })
    .map(({ text, node, groups, tick }) => ({ text, node, second: groups[1], at: tick ?? 0 }))
    .sort((a, b) => a.at - b.at);

/** @param {string} id @param {View["trace"]} trace */
export const twinsOf = (id, trace) => allTwins(trace).filter(({ node }) => node === id);

/** Whether the node runs as two copies at the playhead. @param {string} id @param {View} view */
export const isTwin = (id, { trace, now }) => Boolean(now.nodes[id]?.talksTo) || twinsOf(id, trace)[0]?.at === 0;

/** @param {{description: View["description"] | null, trace: View["trace"], hidesTwins?: boolean}} view */
export const offersTwins = ({ description, trace, hidesTwins }) =>
  !hidesTwins && !description?.drawn && realNodes(trace.header).length > 1;

/** The nodes that can be put on a side. Other twins have a copy on each. @param {string} id @param {View} view */
export const nodesToDivide = (id, view) =>
  realNodes(view.trace.header).filter((one) => one.id !== id && !isTwin(one.id, view));

/** @param {string} id @param {string[]} second all others talk to the first copy @param {View} view @returns {Sides} */
export function sidesWith(id, second, view) {
  const ids = nodesToDivide(id, view).map((one) => one.id);
  return [ids.filter((one) => !second.includes(one)), ids.filter((one) => second.includes(one))];
}

/** The nodes with which it exchanges messages. @param {string} id @param {View} view */
function partnersOf(id, { trace }) {
  const links = trace.events.slice(-PARTNER_EVENTS).map(({ from, to }) => [identity(from ?? ""), identity(to ?? "")]);
  return new Set(links.filter((ends) => ends.includes(id)).flat());
}

/** @template T @param {T[]} list */
const secondHalf = (list) => list.slice(Math.floor(list.length / 2));

/** The sides that the node has, or else those of the first twin, so that the two work together. Otherwise
 * the nodes of each role are split in halves; if no role has two, all nodes are. If one copy then had all of
 * the node's partners, nothing would change, so the partners are split instead.
 * @param {string} id @param {View} view @returns {Sides} */
export function usualSides(id, view) {
  const begun = allTwins(view.trace).filter(({ at }) => at <= view.next);
  const model = begun.findLast(({ node }) => node === id) ?? begun.findLast(({ node }) => node === begun[0].node);
  if (model) return sidesWith(id, model.second, view);
  const nodes = nodesToDivide(id, view);
  const byRole = nodes.filter((node) => {
    const peers = nodes.filter(({ role }) => role === node.role);
    return peers.indexOf(node) >= peers.length / 2;
  });
  const half = byRole.length > 0 ? byRole : secondHalf(nodes);
  const partnerIds = partnersOf(id, view);
  const partners = nodes.filter((one) => partnerIds.has(one.id));
  const isOneSided = partners.length > 1 && new Set(partners.map((one) => half.includes(one))).size === 1;
  const second = isOneSided ? secondHalf(partners) : half;
  return sidesWith(
    id,
    second.map((one) => one.id),
    view,
  );
}

/** The node has these sides from a tick on.
 * @param {string} id @param {View} view @param {Sides} [sides] @param {number} [from] @returns {Change} */
export function makeTwin(id, view, sides = usualSides(id, view), from = liesStartNow(view, id) ? view.next : 0) {
  const later = twinsOf(id, view.trace).filter(({ at }) => at >= from);
  return { add: `twin:${id}:${sides.join("/")}@${from}`, remove: later.map(({ text }) => text) };
}

/** Whether an intervention is about a copy, or about one of its messages, timers or random choices.
 * @param {string} text @param {string} copy */
function names(text, copy) {
  const { node, message, groups, oneway } = parseIntervention(text);
  const { from, to } = readName(message);
  return [node, from, to].includes(copy) || (oneway && groups.flat().includes(copy));
}

/** Lists the nodes that these interventions double. @param {string[]} texts */
const doubledBy = (texts) => texts.map(parseIntervention).flatMap(({ kind, node }) => (kind === "twin" ? node : []));

/** The interventions that name a second copy which no longer exists after a removal.
 * @param {string[]} all @param {string[]} removed */
export function withoutTheirCopy(all, removed) {
  const kept = all.filter((text) => !removed.includes(text));
  const gone = doubledBy(removed).filter((node) => !doubledBy(kept).includes(node));
  return kept.filter((text) => gone.some((node) => names(text, secondCopy(node))));
}

export const UNDO_TWIN_HELP = "Switching it off replays the run without this traitor.";

/** The run in which the node has never been copied. A twin cannot just stop lying: whichever copy stayed would
 * contradict what the other one has sent.
 * @param {string} id @param {View} view @returns {Change} */
export function undoTwin(id, { trace }) {
  const own = inForce(trace, { kind: "twin", node: id });
  const notice = "Parley replays the run as if this node had never been a traitor.";
  return { add: null, remove: [...own, ...withoutTheirCopy(inForce(trace), own)], notice };
}
