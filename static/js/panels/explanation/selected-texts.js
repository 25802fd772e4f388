// What the side panel explains: the selected thing.
import { partitionSpan, partitionTitle } from "../../interventions/partition-names.js";
import { isAtEnd } from "../../player/session.js";
import { situationAt, whyUnjudged } from "../../run/latest-annotation.js";
import { stateAt } from "../../run/state.js";
import { isSecondCopy } from "../../run/twins.js";
import { nodeTitle } from "../../text/format.js";
import { statusText } from "../../text/titles.js";
import { sideText } from "../../text/twins.js";
import { unlessUnjudged, verdictOf } from "../../text/verdict.js";
import { withoutTag } from "../narration.js";

/** @typedef {import("../../store.js").State} State */
/** @typedef {import("../../types.js").StoryMessage} StoryMessage */
/** @typedef {import("../../types.js").WireEvent} WireEvent */
/**
 * @typedef {object} Subject
 * @property {string} kind such as “Message, tick 15 to 16”
 * @property {string} title what happened
 * @property {string} [text] more about what it is
 * @property {number} seq the event whose reason is given; -1: none
 * @property {string | null} node whose state matters
 */

/** @param {State} state @returns {Subject | null} null where nothing is selected */
export function subjectOf(state) {
  const { selection, trace, story, count } = state;
  if (selection === null) return null;
  switch (selection.type) {
    case "message": {
      const message = story.byName.get(selection.name);
      return message ? messageSubject(message, state) : null;
    }
    case "node": return isSecondCopy(selection.id) && !state.now.nodes[selection.id]?.talksTo ? null : {
      kind: `Node, tick ${state.tick}`, title: nodeTitle(trace, selection.id),
      text: statusSentence(state, selection.id),
      seq: trace.events.slice(0, count).findLastIndex((event) => event.node === selection.id && reasoned(event)),
      node: selection.id,
    };
    case "event": return eventSubject(state, selection.seq);
    case "band": {
      const band = story.partitions.find(({ fromSeq }) => fromSeq === selection.seq);
      return band ? { kind: "Network", title: partitionTitle(band, trace), text: `It lasts ${partitionSpan(band)}.`,
        seq: selection.seq, node: null } : null;
    }
    case "property": return propertySubject(state, selection.name);
    default: return { kind: `Network, tick ${state.tick}`, title: "Partition the network",
      text: "A partition divides the nodes into two groups that cannot reach each other.", seq: -1, node: null };
  }
}

/** @param {State} state @param {string} id */
function statusSentence({ now, trace }, id) {
  const node = now.nodes[id];
  const status = node?.up && !node.paused && node.traitor === null ? node.status : null;
  const since = status?.lasts ? `, since tick ${status.since}${status.reason && `: ${status.reason}`}` : "";
  const partners = node?.talksTo && trace.header?.nodes.filter((one) => node.talksTo?.includes(one.id)).map(({ title }) => title);
  return `Status: ${statusText(node)}${since}.${partners ? ` ${sideText(nodeTitle(trace, id), partners)}.` : ""}`;
}

/** @param {State} state @param {string} name @returns {Subject | null} */
function propertySubject(state, name) {
  const property = state.description.properties.find((one) => one.name === name);
  if (!property) return null;
  const { word, at, reason } = verdictAt(property, state, isAtEnd(state));
  return {
    kind: `${property.type === "witness" ? "Situation" : "Property"}: ${word}`,
    title: property.title, text: `${property.sentence}.${reason ? ` ${reason}` : ""}`, seq: at ?? -1, node: null,
  };
}

/** @param {StoryMessage} message @param {State} state @returns {Subject} */
function messageSubject(message, { trace, description }) {
  const { sentAt, endAt, sent, from, to, kind } = message;
  const doc = description.messages.find((one) => one.kind === kind)?.doc ?? "";
  return {
    kind: `Message, tick ${sentAt}${endAt === null || endAt === sentAt ? "" : ` to ${endAt}`}`,
    title: trace.events[sent].text, seq: sent, node: from,
    text: `${kind}, ${nodeTitle(trace, from)} → ${nodeTitle(trace, to)}. ${doc}`,
  };
}

/** @param {State} state @param {number} seq @returns {Subject | null} */
function eventSubject({ trace }, seq) {
  const event = trace.events[seq];
  if (!event) return null;
  const kind = `${event.node ? nodeTitle(trace, event.node) : "Event"}, tick ${event.at}`;
  return { kind, title: withoutTag(event), seq, node: event.node ?? null };
}

/** @param {WireEvent} event */
const reasoned = ({ why, kind }) => (Boolean(why) && !/^timer-(set|cancelled)/.test(kind)) || kind.startsWith("node-");

/** The run as it was when the subject happened; a node is shown at the playhead.
 * @param {State} state @param {Subject} subject @returns {State} */
export function stateOfSubject(state, { seq }) {
  const { selection, trace } = state;
  if (seq < 0 || selection?.type === "node") return state;
  return { ...state, count: seq + 1, tick: trace.events[seq].at, now: stateAt(trace, seq + 1) };
}

/** A property's verdict at the playhead. Beside “Stuck”, “not yet” would promise too much.
 * @param {{type: string, name: string}} property
 * @param {Pick<State, "trace" | "count" | "now" | "hidesSituation">} state @param {boolean} over */
export function verdictAt(property, { trace, count, now, hidesSituation }, over) {
  const isStuck = !hidesSituation && property.type === "liveness" && situationAt(trace.events, count)?.word === "Stuck";
  const verdict = verdictOf(property, now.properties[property.name], over || isStuck, !isStuck && trace.header?.live);
  return unlessUnjudged(verdict, whyUnjudged(trace.events, count, property.name));
}
