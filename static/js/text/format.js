// Puts values, messages and nodes into words, for labels, panels and screen readers; and
// writes values as the link's grammar has them.

/** @typedef {import("../types.js").Trace} Trace */

/** What has commas inside is told apart by semicolons, and what has those by bars.
 * @param {string[]} parts */
const row = (parts) => parts.join([" | ", "; ", ", "][
  parts.some((one) => one.includes("; ")) ? 0 : parts.some((one) => one.includes(", ")) ? 1 : 2]);

/** A value of a state or a message, in a few characters. @param {any} value @returns {string} */
export function formatValue(value) {
  if (value === null || value === undefined) return "–";
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (Array.isArray(value)) return value.length ? row(value.map(formatValue)) : "none";
  if (typeof value !== "object") return String(value);
  const pairs = Object.entries(value);
  return pairs.length ? row(pairs.map(([key, item]) => `${key}: ${formatValue(item)}`)) : "none";
}

/** A value as the link's grammar writes it; empty where it cannot be written.
 * @param {any} value @returns {string} */
export function linkValue(value) {
  if (typeof value === "boolean") return value ? "yes" : "no";
  const text = Array.isArray(value) ? value.join(".") : String(value ?? "");
  return /^[A-Za-z0-9_.-]+$/.test(text) ? text : "";
}

/** @param {Trace} trace @param {string | null | undefined} id @returns {string} */
export function nodeTitle(trace, id) {
  const node = trace.header?.nodes.find((one) => one.id === id);
  return node?.title ?? `node ${id ?? "?"}`;
}

/** @param {number} n @param {string} one @param {string} [many] */
export function plural(n, one, many = `${one}s`) {
  return `${n} ${n === 1 ? one : many}`;
}

/** A whole number as in “12,345”. `toLocaleString` does the same, but a page waits about 15 ms for its first call.
 * @param {number} number */
export const withCommas = (number) => String(number).replace(/\B(?=(\d{3})+$)/g, ",");

/** Where the playhead is, for the scrubber. @param {Trace} trace @param {number} count */
export function positionText(trace, count) {
  const { text, at = 0 } = trace.events[count - 1] ?? {};
  const where = `event ${count} of ${trace.events.length}, tick ${at}`;
  return text ? `${where}: ${text}` : where;
}

/**
 * @typedef {import("../types.js").Description} Description
 * @typedef {import("../types.js").StoryMessage} StoryMessage
 */

export const NONE = "none";

/** Numbers in a row are a vector, `[1, 0, 2]`; anything else is a path, `0.2`.
 * @param {any} value @returns {string} */
export function labelValue(value) {
  if (value === null || value === undefined || value === "") return NONE;
  if (value === true) return "yes";
  if (value === false) return "no";
  if (Array.isArray(value)) {
    const numbers = value.length > 0 && value.every(Number.isInteger);
    return numbers ? `[${value.join(", ")}]` : value.map(labelValue).join(".");
  }
  if (typeof value === "object") {
    return Object.entries(value).map(([key, inner]) => `${key} ${labelValue(inner)}`).join(", ");
  }
  return String(value);
}

/** @param {string} template @param {{[field: string]: any}} body */
export const fillTemplate = (template, body) =>
  template.replace(/\{(\w+)\}/g, (_, field) => (field in body ? labelValue(body[field]) : ""));

/** Every label is measured, so thousands of very long ones would block the page. */
const LABEL_MAX_CHARS = 200;

/** @param {StoryMessage} message @param {Description|null} description */
export function labelOf(message, description) {
  const template = description?.messages.find(({ kind }) => kind === message.kind)?.label;
  const label = message.look?.label ?? fillTemplate(template || message.kind, message.body);
  const filled = label.slice(0, LABEL_MAX_CHARS).trim();
  const said = filled.replace(/[ :]+$/, "") || message.kind;
  const copy = message.copy ? ` (copy ${message.name.split("*")[1]})` : "";
  return said + (message.lie ? " (lie)" : "") + copy;
}

/** Why a message never came, in one word. @type {{[by: string]: string}} */
const LOST = {
  you: "dropped", partition: "cut", crash: "down", loss: "lost", late: "late", unseen: "",
};

/** The same for a reader who does not see where it stopped. @type {{[by: string]: string}} */
const LOST_TO = {
  you: "dropped", partition: "cut off by a partition", crash: "lost, receiver down",
  loss: "lost by the network", late: "too late for its round", unseen: "out of sight",
};

/** @param {StoryMessage} message */
export function fateWord(message) {
  if (message.fate === "withheld") return "withheld";
  return message.fate === "dropped" ? LOST[message.by ?? ""] ?? "lost" : "";
}

/** @param {StoryMessage} message @param {number} count events that have happened
 * @param {boolean} spoilers whether the future shows */
function stage(message, count, spoilers) {
  if (message.fate === "withheld") return `withheld by the traitor at tick ${message.sentAt}`;
  if (message.sent >= count) return `not sent yet, due at tick ${message.sentAt}`;
  const sent = `sent at tick ${message.sentAt}`;
  if (message.end === null) return `${sent}, in flight${spoilers ? " at the end" : ""}`;
  if (message.end >= count) return `${sent}, in flight${spoilers ? ` until tick ${message.endAt}` : ""}`;
  const fate = message.fate === "dropped" ? LOST_TO[message.by ?? ""] ?? "lost" : "delivered";
  return `${sent}, ${fate} at tick ${message.endAt}`;
}

/** Such as "Order “attack”, from Commander to Lieutenant 1, sent at tick 0, in flight".
 * @param {StoryMessage} message
 * @param {{trace: Trace, description: Description|null, count: number, spoilers: boolean}} view */
export function messageName(message, { trace, description, count, spoilers }) {
  const label = labelOf(message, description);
  const what = label.toLowerCase().includes(message.kind.toLowerCase()) ? label : `${message.kind} “${label}”`;
  const way = `from ${nodeTitle(trace, message.from)} to ${nodeTitle(trace, message.to)}`;
  return `${what}, ${way}, ${stage(message, count, spoilers)}`;
}

/** @param {string} text @param {number} width @param {(text: string) => number} measure */
export function shorten(text, width, measure) {
  if (text.length <= 2 || measure(text) <= width) return text;
  let [fits, tooLong] = [1, text.length - 1];
  while (tooLong - fits > 1) {
    const middle = (fits + tooLong) >> 1;
    if (measure(`${text.slice(0, middle)}…`) > width) tooLong = middle;
    else fits = middle;
  }
  return `${text.slice(0, fits)}…`;
}

/** Breaks a text between words; a word that is too long keeps its line.
 * @param {string} text @param {number} width @param {(text: string) => number} measure */
export function wrap(text, width, measure) {
  /** @type {string[]} */
  const lines = [];
  for (const word of text.split(" ").filter(Boolean)) {
    if (lines.length > 0 && measure(`${lines.at(-1)} ${word}`) <= width) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return lines;
}
