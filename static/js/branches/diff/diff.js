/**
 * Compares a run with the run before the change: what is different in messages and properties.
 *
 * @typedef {import("../../types.js").Past} Past
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {{title: string, value: string, was: string}} PropertyChange
 * @typedef {object} WhatIf
 * @property {import("./divergence.js").Divergence | null} divergence
 * @property {StoryMessage[]} ghosts
 * @property {PropertyChange[]} properties those whose verdicts differ at the end
 * @property {import("./indistinguishability.js").SameView[]} views how far each honest node sees the same in both
 * @typedef {object} Comparison
 * @property {string | null} other the text of the run that is compared with
 * @property {Past | null} past that run, once it is here
 * @property {WhatIf | null} result
 * @property {boolean} ghosts whether they are shown
 */

import { changedMessages } from "./align.js";
import { divergenceOf } from "./divergence.js";
import { sameViews } from "./indistinguishability.js";
import { realNodes } from "../../run/twins.js";
import { shownProperties } from "../../run/unreached-liveness.js";
import { NOT_JUDGED, verdictOf } from "../../text/verdict.js";

/** @param {Past} now @param {Past} before @returns {WhatIf} */
export const compareRuns = (now, before) => ({
  divergence: divergenceOf(now, before),
  ghosts: changedMessages(now.story, before.story),
  properties: propertiesOf(now, before),
  views: sameViews(now.trace.events, before.trace.events, honestInBoth(now, before)),
});

/** A traitor may act differently although it sees the same. @param {Past} now @param {Past} before */
function honestInBoth(now, before) {
  const spans = [...now.story.spans, ...before.story.spans];
  const traitors = new Set(spans.filter(({ type }) => type === "traitor" || type === "twins").map(({ node }) => node));
  return realNodes(now.trace.header).map(({ id }) => id).filter((id) => !traitors.has(id));
}

/** @param {Past} now @param {Past} before @returns {PropertyChange[]} */
function propertiesOf(now, before) {
  const old = new Map(shownProperties(before.trace).map((one) => [one.name, one]));
  return shownProperties(now.trace).flatMap((line) => {
    const earlier = old.get(line.name);
    if (!earlier || (earlier.status === line.status && earlier.judged === line.judged)) return [];
    return [{ title: line.title, value: wordOf(line, now), was: wordOf(earlier, before) }];
  });
}

/** @param {{type: string, status: string, judged?: boolean}} line @param {Past} run */
const wordOf = ({ type, status, judged }, { trace }) =>
  judged === false ? NOT_JUDGED : verdictOf({ type }, { status, seq: null }, true, trace.header?.live).word;
