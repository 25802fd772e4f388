// What protocols/tools/history/answer.py sends. An operation is known by its index in the history.

/**
 * @typedef {"read" | "write" | "cas"} Kind
 * @typedef {{client: string, kind: Kind, key: string, value: string, expected: string, failed: boolean,
 *   pending: boolean, start: number | null, end: number | null}} Operation
 * @typedef {{clients: string[], operations: Operation[], otherLines: string[]}} History
 * @typedef {{model: string, outcome: "yes" | "no" | "undecided" | "no times", title: string, sentence: string,
 *   steps: string[], edges: [number, number][], conflict: number[], notes: string[],
 *   orders: {client: string, order: number[]}[]}} Verdict each edge belongs to the step with its index
 * @typedef {{history: History, initial: Record<string, string>, verdicts: Verdict[]}} Checked
 * @typedef {{line: number, sentence: string}} Mistake
 * @typedef {Checked | {mistake: Mistake} | {failure: string}} Answer a failure is the connection's or the server's
 */

export {};
