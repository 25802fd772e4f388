// What protocols/exams/history/answer.py sends. An operation is known by its index in the history.

/**
 * @typedef {"read" | "write" | "cas"} Kind
 * @typedef {{client: string, kind: Kind, key: string, value: string, expected: string, failed: boolean,
 *   aborted: boolean, pending: boolean, start: number | null, end: number | null, brackets: string,
 *   remark?: string}} Operation
 *   `failed` is a compare-and-set that found another value, and `aborted` an operation without effect or result;
 *   `brackets` says which of the two times belong to the interval: "[]", "[)" or "(]";
 *   `remark` has the comment after it, and after line breaks those on the lines below
 * @typedef {{clients: string[], operations: Operation[], otherLines: string[]}} History
 * @typedef {{model: string, outcome: "yes" | "no" | "undecided" | "no times", title: string, sentence: string,
 *   steps: string[], edges: [number, number][], conflict: number[], notes: string[], condition: string,
 *   orders: {client: string, order: number[]}[]}} Verdict each edge belongs to the step with its index;
 *   `condition` names the unstated initial values on which the outcome depends, and ends the title
 * @typedef {{history: History, initial: Record<string, string>, verdicts: Verdict[], doubts: Mistake[],
 *   columnTimes: [number, number][], assumedLine: string}} Checked
 *   `doubts` are lines that may mean something else than was read;
 *   `assumedLine` states the initial values, if a verdict has a condition;
 *   `columnTimes` has a start and an end for each operation, or is empty if the text only lists the operations
 * @typedef {{line: number, sentence: string}} Mistake
 * @typedef {Checked | {mistake: Mistake} | {failure: string}} Answer a failure is the connection's or the server's
 */

export {};
