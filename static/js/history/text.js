// Writes a history as text, and a text as the fragment of a link. Only the server reads histories.

/** @typedef {import("./types.js").Operation} Operation */

/** As the server's sentences write it. @param {Operation} operation */
export function labelOf({ kind, key, value, expected, failed, aborted, pending }) {
  if (kind === "cas") return `CAS(${key},${expected},${value})→${aborted ? "aborted" : pending ? "?" : !failed}`;
  if (aborted) return kind === "write" ? `W(${key})${value}→failed` : `R(${key})→failed`;
  return kind === "write" ? `W(${key})${value}` : `R(${key})${pending ? "?" : value}`;
}

/** The server reads no exponents, as in 1e-7. */
const TIME = new Intl.NumberFormat("en-US", { useGrouping: false, maximumSignificantDigits: 21 });

/** @param {Operation} operation @param {boolean} failedIsValue whether `R(x)→failed` may read that word */
function withTimes(operation, failedIsValue) {
  const { kind, key, aborted, pending, start, end, brackets } = operation;
  const label = failedIsValue && aborted && kind === "read" ? `R(${key})→no effect` : labelOf(operation);
  if (start === null) return pending && kind === "write" ? `${label} pending` : label;
  return `${label} ${brackets[0]}${TIME.format(start)},${end === null ? "" : TIME.format(end)}${brackets[1]}`;
}

/** @param {import("./types.js").History} history */
export function textOf({ clients, operations, otherLines }) {
  const failedIsValue = [...otherLines, ...operations.map((one) => one.value)].some((one) => one.includes("failed"));
  const lines = clients.map((client) => {
    const own = operations.filter((one) => one.client === client);
    const parts = own.map((one, at) => {
      // A comment ends its line, so the client goes on in the next one.
      const before = at === 0 ? " " : own[at - 1].remark ? `\n${client}: ` : "  ";
      return before + withTimes(one, failedIsValue) + (one.remark ?? "").replace(/^(?=.)/, "  ");
    });
    return `${client}:${parts.join("")}`;
  });
  return [...otherLines, ...lines].join("\n");
}

/** Brackets are escaped too, so that chats and Markdown keep the link whole. @param {string} text */
export const fragmentOf = (text) => `#${new URLSearchParams({ text })}`;

/** Null if the link has no history, not even an empty one. @param {string} fragment */
export const textInFragment = (fragment) => new URLSearchParams(fragment.slice(1)).get("text");

/** Where a line begins and ends. @param {string} text @param {number} line from 1 @returns {[number, number]} */
export function rangeOfLine(text, line) {
  const lines = text.split("\n");
  const start = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
  return [start, start + (lines[line - 1]?.length ?? 0)];
}
