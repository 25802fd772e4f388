// Writes an arranged sketch as the canonical text of its scenario. A row is a tick.
import { nodeOf } from "./names.js";
import { cutCounts, eventsAt, written } from "./sketch.js";

/** @typedef {import("./sketch.js").Sketch} Sketch */

const NONE = "none";

/** @param {Sketch} sketch @param {Pick<import("../store.js").Description, "slug" | "parameters">} description */
export function scenarioText(sketch, { slug, parameters }) {
  /** @type {Record<string, string>} */
  const values = {
    ...sketch.options,
    n: String(sketch.processes),
    cut: cutCounts(sketch)?.join("-") ?? NONE,
    select: selection(sketch),
  };
  const named = parameters.filter((one) => !one.added || values[one.name] !== written(one.default));
  const changes = interventions(sketch).sort();
  const pairs = [...named.map(({ name }) => `${name}=${values[name]}`), "seed=1", ...changes.map((one) => `do=${one}`)];
  return `${slug}/?${pairs.join("&")}`;
}

/** @param {Sketch} sketch */
function selection(sketch) {
  const event = sketch.events.find(({ id }) => id === sketch.selected);
  return event ? keyOf(sketch, event) : NONE;
}

/** @param {Sketch} sketch @param {import("./sketch.js").SketchEvent} event */
const keyOf = (sketch, event) => `${nodeOf(event.process)}${eventsAt(sketch, event.process).indexOf(event) + 1}`;

/** What the link has after its `#`. @param {Sketch} sketch @returns {import("./names.js").Names} */
export function namesOf(sketch) {
  const keys = new Map(sketch.events.map((event) => [event.id, keyOf(sketch, event)]));
  const labels = [
    ...sketch.events.map(({ id, text = "" }) => [`${keys.get(id)}`, text]),
    ...sketch.messages.map(({ send, receiver, text = "" }) => [keys.get(send) + nodeOf(receiver), text]),
  ];
  const all = [...(sketch.names ?? []).map((name, process) => [nodeOf(process), name]), ...labels.sort()];
  return new Map(all.filter(([, text]) => text).map(([key, text]) => [key, text]));
}

/** Messages are named by their channel and their number on it. @param {Sketch} sketch */
function interventions({ events, messages }) {
  const rows = new Map(events.map(({ id, row }) => [id, row]));
  const receipts = new Set(messages.map(({ receipt }) => receipt));
  /** @type {Map<string, number>} */
  const counts = new Map();
  const inOrder = events.filter(({ id }) => !receipts.has(id)).sort((one, other) => one.row - other.row);
  return inOrder.flatMap(({ id, process, row, fault }) => {
    if (fault) return [`${fault === "crash" ? "crash" : "recover"}:${nodeOf(process)}@${row}`];
    const sent = messages.filter(({ send }) => send === id);
    if (sent.length === 0) return [`request:${nodeOf(process)}:local@${row}`];
    return sent.flatMap(({ receiver, receipt }) => {
      const channel = `${nodeOf(process)}~${nodeOf(receiver)}.Note`;
      const number = (counts.get(channel) ?? 0) + 1;
      counts.set(channel, number);
      const name = number === 1 ? channel : `${channel}.${number}`;
      const arrival = receipt === null ? `drop:${name}` : `deliver:${name}@${rows.get(receipt)}`;
      return [`request:${nodeOf(process)}:send:to=${nodeOf(receiver)}@${row}`, arrival];
    });
  });
}
