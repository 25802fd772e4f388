// What the server has measured for the page of two costs, and which part of it the link chooses.
import { readValue } from "./address.js";

/** @typedef {[sender: string, receiver: string, sent: number, arrives: number, kind: string]} Arrow */
/** @typedef {{name: string, from: number, to: number, counts: [kind: string, count: number][]}} Phase */
/**
 * @typedef {object} Run times are message delays since its first counted tick
 * @property {string} link
 * @property {number} size how many nodes run the protocol
 * @property {number} delays
 * @property {number} messages
 * @property {{id: string, title: string}[]} nodes
 * @property {string | null} crashed
 * @property {string[]} reached the nodes that commit first, or the new leader
 * @property {string} ending the sentence for a run that ends at a client, or ""
 * @property {Arrow[]} arrows
 * @property {Phase[]} phases
 */
/** @typedef {{pattern: string, note: string, runs: Record<string, Run | null>}} Workload `runs`: by f */
/** @typedef {{title: string, node: string, lacks: string, delaysNote: string, streamShare: string,
 *   workloads: Record<string, Workload>}} Row
 *   `lacks`: what a protocol that replaces no leader does not have, such as "view change" */
/** @typedef {{workload: string, f: string}} Choice */

/** Null if the protocol replaces no leader. @param {Row} row @param {Choice} choice */
export const runOf = (row, { workload, f }) => row.workloads[workload].runs[f];

/** @param {Row} row @returns {Record<keyof Choice, string[]>} */
export const valuesOf = ({ workloads }) => ({
  workload: Object.keys(workloads),
  f: Object.keys(workloads.command.runs),
});

/** A missing or bad value becomes the first valid one. @param {string} query @param {Row} row */
export function readChoice(query, row) {
  const workload = readValue(query, "workload", valuesOf(row).workload);
  const f = readValue(query, "f", valuesOf(row).f);
  return { choice: { workload: workload.value, f: f.value }, problem: `${workload.problem} ${f.problem}`.trim() };
}

/** @param {Choice} choice */
export const queryOf = ({ workload, f }) => `?workload=${workload}&f=${f}`;
