// Finds the shown run and the playhead in the adversary's report. See protocols/search/undecided/report.py.
import { parseIntervention } from "../text/intervention-text.js";
import { hasEnd } from "../text/live-text.js";
import { readOccurrence } from "../text/message-names.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {{count: number, text: string, intervenes: boolean, continuations: Record<string, number[]>}} Round */
/** @typedef {{scenario: string, summary: string, pieces: string[], rounds: Round[]}} Report */
/** @typedef {{round: number, value: string}} Continuation */

/** Whether it is worth asking Python about this run. The adversary's links have no mark of their own, so they are
 * recognised however they were shared. @param {string} scenario */
export function mayBeOfAdversary(scenario) {
  const all = interventionsOf(scenario).map(parseIntervention);
  const changes = all.filter(({ kind, tick }) => kind !== "request" || tick !== 0);
  const onlyReorders = changes.every(
    ({ kind, occurrence }) =>
      kind === "deliver" || (kind === "fire" && readOccurrence(occurrence).setting === "running"),
  );
  return changes.length > 0 && onlyReorders && hasEnd(scenario);
}

/** The protocol, its parameters and the seed: all that a report depends on. @param {string} scenario */
export const settingOf = (scenario) => scenario.replace(/(&seed=\d+).*/, "$1");

/** @param {Report} report @param {Continuation} continuation */
export const linkOf = ({ pieces, rounds }, { round, value }) =>
  rounds[round].continuations[value].map((number) => pieces[number]).join("&");

/** The round that is under way or has just ended. @param {Report} report @param {number} count of events */
export function roundAt({ rounds }, count) {
  const found = rounds.findIndex((round) => round.count >= count);
  return found < 0 ? rounds.length - 1 : found;
}

/** By link. A run that continues several rounds counts for the last of them.
 * @param {Report} report @returns {Map<string, Continuation>} */
export function continuationsIn(report) {
  const all = report.rounds.flatMap((one, round) => Object.keys(one.continuations).map((value) => ({ round, value })));
  return new Map(all.map((one) => [linkOf(report, one), one]));
}
