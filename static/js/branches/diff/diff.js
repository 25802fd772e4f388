/**
 * Compares a run with the run before the change: what is different in messages, node states and
 * properties.
 *
 * @typedef {import("../../types.js").Past} Past
 * @typedef {import("../../types.js").Description} Description
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {{field: string, value: string, was: string}} FieldChange
 * @typedef {{id: string, title: string, status: [now: string, was: string] | null,
 *   fields: FieldChange[]}} NodeChange the status, if it differs at the end
 * @typedef {{title: string, sentence: string, value: string, was: string}} PropertyChange
 * @typedef {{word: string, value: number, was: number}} CountChange
 * @typedef {object} Changes
 * @property {NodeChange[]} nodes
 * @property {PropertyChange[]} properties
 * @property {CountChange[]} counts
 * @typedef {object} WhatIf
 * @property {import("./divergence.js").Divergence | null} divergence
 * @property {StoryMessage[]} ghosts
 * @property {Changes} changes
 * @property {import("./indistinguishability.js").SameView[]} views how far each honest node sees the same in both
 * @typedef {object} Comparison
 * @property {string | null} other the text of the run that is compared with
 * @property {Past | null} past that run, once it is here
 * @property {WhatIf | null} result
 * @property {boolean} ghosts whether they are shown
 */

import { changedMessages, sameValue } from "./align.js";
import { divergenceOf } from "./divergence.js";
import { sameViews } from "./indistinguishability.js";
import { shownChips } from "../../node-state/chips.js";
import { stateAt } from "../../run/state.js";
import { realNodes } from "../../run/twins.js";
import { formatValue } from "../../text/format.js";
import { statusText } from "../../text/titles.js";
import { shownProperties } from "../../run/unreached-liveness.js";
import { NOT_JUDGED, verdictOf } from "../../text/verdict.js";

/** @param {Past} now @param {Past} before @param {Description | null} description
 * @returns {WhatIf} */
export const compareRuns = (now, before, description) => ({
  divergence: divergenceOf(now, before),
  ghosts: changedMessages(now.story, before.story),
  changes: {
    nodes: nodesOf(now, before, description),
    properties: propertiesOf(now, before),
    counts: countsOf(now, before),
  },
  views: sameViews(now.trace.events, before.trace.events, honestInBoth(now, before)),
});

/** A traitor may act differently although it sees the same. @param {Past} now @param {Past} before */
function honestInBoth(now, before) {
  const spans = [...now.story.spans, ...before.story.spans];
  const traitors = new Set(spans.filter(({ type }) => type === "traitor" || type === "twins").map(({ node }) => node));
  return realNodes(now.trace.header).map(({ id }) => id).filter((id) => !traitors.has(id));
}

/** How the nodes stand at the end, with only the fields that the diagram writes at their lifelines.
 * @param {Past} now @param {Past} before @param {Description | null} description */
function nodesOf(now, before, description) {
  const chips = shownChips(description, now.trace.header);
  const mine = now.trace.report?.nodes ?? {};
  const theirs = before.trace.report?.nodes ?? {};
  return Object.keys(mine).flatMap((id) => {
    if (!theirs[id]) return [];
    const fields = fieldsOf(mine[id], theirs[id], (chips.get(id) ?? []).map(({ name }) => name));
    const [is, was] = [statusAtEnd(now.trace, id), statusAtEnd(before.trace, id)];
    const status = /** @type {[string, string] | null} */ (is === was ? null : [is, was]);
    return fields.length || status ? [{ id, title: mine[id].title || id, status, fields }] : [];
  });
}

/** @param {import("../../types.js").Trace} trace @param {string} id */
const statusAtEnd = (trace, id) => statusText(stateAt(trace, trace.events.length).nodes[id]);

/** @param {any} mine @param {any} theirs @param {string[]} names @returns {FieldChange[]} */
const fieldsOf = (mine, theirs, names) => names
  .map((name) => change(name.replaceAll("_", " "), ...apart(mine.state[name], theirs.state[name])))
  .filter(({ value, was }) => value !== was);

/** Of two tables only the entries that differ. @param {any} value @param {any} was
 * @returns {[value: any, was: any]} */
function apart(value, was) {
  if (!isTable(value) || !isTable(was)) return [value, was];
  const keys = Object.keys({ ...was, ...value }).filter((key) => !sameValue(value[key], was[key]));
  const pick = (/** @type {any} */ table) =>
    Object.fromEntries(keys.filter((key) => key in table).map((key) => [key, table[key]]));
  return [pick(value), pick(was)];
}

/** @param {any} value */
const isTable = (value) => value !== null && typeof value === "object" && !Array.isArray(value);

/** @param {string} field @param {any} value @param {any} was */
const change = (field, value, was) => ({ field, value: formatValue(value), was: formatValue(was) });

/** @param {Past} now @param {Past} before @returns {PropertyChange[]} */
function propertiesOf(now, before) {
  const old = new Map(shownProperties(before.trace).map((one) => [one.name, one]));
  return shownProperties(now.trace).flatMap((line) => {
    const earlier = old.get(line.name);
    if (!earlier || (earlier.status === line.status && earlier.judged === line.judged)) return [];
    return [{ title: line.title, sentence: line.sentence, value: wordOf(line, now), was: wordOf(earlier, before) }];
  });
}

/** @param {{type: string, status: string, judged?: boolean}} line @param {Past} run */
const wordOf = ({ type, status, judged }, { trace }) =>
  judged === false ? NOT_JUDGED : verdictOf({ type }, { status, seq: null }, true, trace.header?.live).word;

/** @param {Past} now @param {Past} before */
function countsOf(now, before) {
  const [mine, theirs] = [sumsOf(now), sumsOf(before)];
  return mine.map(([word, value], place) => ({ word, value, was: theirs[place][1] }))
    .filter(({ value, was }) => value !== was);
}

/** @param {Past} past @returns {[word: string, value: number][]} */
function sumsOf({ trace }) {
  const counts = trace.report?.counts;
  return [
    ["messages sent", counts?.sent ?? 0],
    ["delivered", counts?.delivered ?? 0],
    ["dropped", counts?.dropped ?? 0],
    ["ticks", trace.report?.end?.at ?? 0],
  ];
}
