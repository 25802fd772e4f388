// A diagram while it is edited: where its events stand, and which of them are joined by messages.
// Every function returns a new sketch. Clocks and verdicts come from Python, with the next figure.
import { nodeOf } from "./names.js";

/** @typedef {{process: number, row: number}} Place a row may be fractional until the sketch is arranged */
/** @typedef {Place & {id: string, text?: string, fault?: "crash" | "restart"}} SketchEvent */
/** @typedef {{send: string, receiver: number, receipt: string | null, text?: string}} SketchMessage */
/**
 * @typedef {object} Sketch
 * @property {number} processes
 * @property {string[]} [names] of the processes; empty for one that has only its letter
 * @property {SketchEvent[]} events
 * @property {SketchMessage[]} messages
 * @property {number[] | null} cut the row at which it crosses each lifeline
 * @property {string | null} selected
 * @property {Record<string, string>} options the other parameters, as a link writes them
 */
/** @typedef {Place & {id?: string}} Target a place, with the id of the event that stands there */

/** An id stays valid while a change is on its way, unless that change moves the event. @param {Place} place */
export const idOf = ({ process, row }) => `${process}:${row}`;

/** A parameter's value as a link writes it. @param {unknown} value */
export const written = (value) => String(typeof value === "boolean" ? Number(value) : value);

/** @param {import("../wire.js").Figure} figure @param {Record<string, unknown>} parameters
 * @param {import("./names.js").Names} names @returns {Sketch} */
export function sketchOf({ processes, events, messages, cut, cut_rows }, parameters, names) {
  const selected = events.find(({ order }) => order === "selected");
  return {
    processes: processes.length,
    names: processes.map((_, process) => names.get(nodeOf(process)) ?? ""),
    events: events.map(({ process, row, key, kind }) => ({
      id: idOf({ process, row }),
      process,
      row,
      text: names.get(key),
      ...((kind === "crash" || kind === "restart") && { fault: kind }),
    })),
    messages: messages.map(({ send, receiver, receipt, key }) => ({
      text: names.get(key),
      send: idOf(events[send]),
      receiver,
      receipt: receipt === null ? null : idOf(events[receipt]),
    })),
    cut: cut && cut_rows,
    selected: selected ? idOf(selected) : null,
    options: Object.fromEntries(Object.entries(parameters).map(([name, value]) => [name, written(value)])),
  };
}

/** The events of a process from top to bottom. @param {Sketch} sketch @param {number} process */
export const eventsAt = ({ events }, process) =>
  events.filter((one) => one.process === process).sort((one, other) => one.row - other.row);

/** @param {{events: Place[]}} sketch */
export const lastRow = ({ events }) => Math.max(0, ...events.map(({ row }) => row));

/** @param {Sketch} sketch @param {Place} place @param {Pick<SketchEvent, "text" | "fault">} [more]
 * @returns {[Sketch, string]} with the new event's id */
function withEvent(sketch, { process, row }, more = {}) {
  const id = `new ${sketch.events.length}`;
  return [{ ...sketch, events: [...sketch.events, { id, process, row, ...more }] }, id];
}

/** @param {Sketch} sketch @param {Place} place */
export const addLocalEvent = (sketch, place, text = "") => withEvent(sketch, place, { text })[0];

/** Whether the process has crashed above this place, and not restarted. @param {Sketch} sketch @param {Place} place */
export const isDown = (sketch, { process, row }) =>
  eventsAt(sketch, process)
    .filter((one) => one.fault && one.row < row)
    .at(-1)?.fault === "crash";

/** A process that has later events restarts before them. @param {Sketch} sketch @param {Place} place */
export function addCrash(sketch, place, text = "") {
  const [crashed] = withEvent(sketch, place, { text, fault: "crash" });
  const next = eventsAt(sketch, place.process).find(({ row }) => row > place.row);
  return next ? addRestart(crashed, { ...place, row: Math.max(next.row - 1, (place.row + next.row) / 2) }) : crashed;
}

/** It replaces a later restart after the same crash. @param {Sketch} sketch @param {Place} place */
export function addRestart(sketch, place, text = "") {
  const next = eventsAt(sketch, place.process).find(({ row }) => row > place.row);
  if (next?.fault !== "restart") return withEvent(sketch, place, { text, fault: "restart" })[0];
  return labelEvent(moveEvent(sketch, next.id, place.row), next.id, text || (next.text ?? ""));
}

/** The selected local event becomes a crash. @param {Sketch} sketch @returns {Sketch} */
export function crashSelected(sketch) {
  const event = sketch.events.find(({ id }) => id === sketch.selected);
  if (!event) return sketch;
  const crashed = addCrash({ ...sketch, events: sketch.events.filter((one) => one !== event) }, event, event.text);
  return { ...crashed, selected: `new ${sketch.events.length - 1}` };
}

/** The first event that its process cannot have, because it is down or is not. @param {Sketch} sketch */
export const misplacedEvent = (sketch) =>
  sketch.events.find((one) => isDown(sketch, one) !== (one.fault === "restart"));

/** @param {Sketch} sketch @param {number} process @param {string} name @returns {Sketch} */
export const renameProcess = (sketch, process, name) => ({
  ...sketch,
  names: Array.from({ length: sketch.processes }, (_, other) =>
    other === process ? name : (sketch.names?.[other] ?? ""),
  ),
});

/** @param {Sketch} sketch @param {string} id @param {string} text @returns {Sketch} */
export const labelEvent = (sketch, id, text) => ({
  ...sketch,
  events: sketch.events.map((one) => (one.id === id ? { ...one, text } : one)),
});

/** @param {Sketch} sketch @param {string} send @param {number} receiver @param {string} text @returns {Sketch} */
export const labelMessage = (sketch, send, receiver, text) => ({
  ...sketch,
  messages: sketch.messages.map((one) => (one.send === send && one.receiver === receiver ? { ...one, text } : one)),
});

/** A send that it starts from becomes a multicast, and a local event at either end becomes that end.
 * A message to a process that is down is lost.
 * @param {Sketch} sketch @param {Target} from @param {Target} to @returns {Sketch} */
export function addMessage(sketch, from, to, arrives = true, text = "") {
  const isReceived = arrives && !isDown(sketch, to);
  const exists = (/** @type {Target} */ { id }) => sketch.events.some((one) => one.id === id && !one.fault);
  const receives = (/** @type {Target} */ { id }) => sketch.messages.some((one) => one.receipt === id);
  const sent = (/** @type {Target} */ { id }) => sketch.messages.filter((one) => one.send === id);
  const isSendReused = exists(from) && !receives(from) && !sent(from).some((one) => one.receiver === to.process);
  const [withSend, send] = isSendReused ? [sketch, String(from.id)] : withEvent(sketch, after(from));
  const isReceiptReused = exists(to) && !receives(to) && sent(to).length === 0;
  const [withBoth, receipt] = isReceiptReused ? [withSend, String(to.id)] : withEvent(withSend, to);
  const message = { send, receiver: to.process, receipt: isReceived ? receipt : null, text };
  return { ...(isReceived ? withBoth : withSend), messages: [...sketch.messages, message] };
}

/** A row between two others, which the event gets by moving the lower ones down. */
const BETWEEN_ROWS = 0.25;

/** @param {Target} target @returns {Place} */
export const after = ({ process, row, id }) => ({ process, row: id ? Math.round(row) + BETWEEN_ROWS : row });

/** @param {Sketch} sketch @param {string} id @param {number} row */
export const moveEvent = (sketch, id, row) => ({
  ...sketch,
  events: sketch.events.map((one) => (one.id === id ? { ...one, row } : one)),
});

/** Moves the selected event by one row, and past an event that stands there.
 * @param {Sketch} sketch @param {1 | -1} by */
export function moveSelected(sketch, by) {
  const event = sketch.events.find(({ id }) => id === sketch.selected);
  return event ? moveEvent(sketch, event.id, event.row + by * (1 + BETWEEN_ROWS)) : sketch;
}

/** Removes these messages with their receipts, and each send that has no other message.
 * @param {Sketch} sketch @param {(message: SketchMessage) => boolean} isRemoved */
function withoutMessages(sketch, isRemoved) {
  const messages = sketch.messages.filter((one) => !isRemoved(one));
  const ends = (/** @type {SketchMessage[]} */ some) => new Set(some.flatMap(({ send, receipt }) => [send, receipt]));
  const [before, kept] = [ends(sketch.messages), ends(messages)];
  return { ...sketch, messages, events: sketch.events.filter(({ id }) => kept.has(id) || !before.has(id)) };
}

/** With its messages; a crash with its restart. @param {Sketch} sketch */
export function deleteSelected(sketch) {
  const { selected } = sketch;
  if (selected === null) return sketch;
  const rest = withoutMessages(sketch, ({ send, receipt }) => send === selected || receipt === selected);
  const crash = sketch.events.find(({ id, fault }) => id === selected && fault === "crash");
  const restart = crash && eventsAt(sketch, crash.process).find(({ row }) => row > crash.row);
  return { ...rest, events: rest.events.filter(({ id }) => id !== selected && id !== restart?.id) };
}

/** The messages of the selected send or receipt are never received. @param {Sketch} sketch @returns {Sketch} */
export const dropSelected = (sketch) => dropMessagesAt(sketch, sketch.selected);

/** @param {Sketch} sketch @param {Sketch["selected"]} event a send or a receipt @returns {Sketch} */
export function dropMessagesAt(sketch, event) {
  const dropped = sketch.messages.filter(({ send, receipt }) => [send, receipt].includes(event));
  return {
    ...sketch,
    events: sketch.events.filter(({ id }) => !dropped.some(({ receipt }) => receipt === id)),
    messages: sketch.messages.map((one) => (dropped.includes(one) ? { ...one, receipt: null } : one)),
  };
}

/** The lost messages of the selected send are received in the next row, or after their receiver's restart.
 * @param {Sketch} sketch @returns {Sketch} */
export function deliverSelected(sketch) {
  const send = sketch.events.find(({ id }) => id === sketch.selected);
  let result = sketch;
  for (const lost of sketch.messages.filter((one) => one.send === send?.id && one.receipt === null)) {
    const place = { process: lost.receiver, row: (send?.row ?? 0) + 1 + BETWEEN_ROWS };
    const restart = isDown(sketch, place) && eventsAt(sketch, place.process).find(({ row }) => row > place.row);
    const [withReceipt, receipt] = withEvent(result, restart ? after(restart) : place);
    result = { ...withReceipt, messages: result.messages.map((one) => (one === lost ? { ...one, receipt } : one)) };
  }
  return result;
}

/** @param {Sketch} sketch @returns {Sketch} */
export const addProcess = (sketch) => ({
  ...sketch,
  processes: sketch.processes + 1,
  cut: sketch.cut && [...sketch.cut, 0],
});

/** The processes to its right move left. @param {Sketch} sketch @param {number} process @returns {Sketch} */
export function removeProcess(sketch, process) {
  const own = new Set(eventsAt(sketch, process).map(({ id }) => id));
  const { events, messages } = withoutMessages(sketch, ({ send, receiver }) => own.has(send) || receiver === process);
  const shifted = (/** @type {number} */ other) => (other > process ? other - 1 : other);
  return {
    ...sketch,
    processes: sketch.processes - 1,
    names: sketch.names?.filter((_, other) => other !== process),
    events: events.filter(({ id }) => !own.has(id)).map((one) => ({ ...one, process: shifted(one.process) })),
    messages: messages.map((one) => ({ ...one, receiver: shifted(one.receiver) })),
    cut: sketch.cut?.filter((_, other) => other !== process) ?? null,
  };
}

/** @param {Sketch} sketch @returns {Sketch} */
export const emptied = (sketch) => ({ ...sketch, events: [], messages: [], cut: null });

/** A new cut is a level line through the middle. @param {Sketch} sketch @param {boolean} isShown */
export const showCut = (sketch, isShown) => ({
  ...sketch,
  cut: isShown ? Array(sketch.processes).fill(Math.ceil(lastRow(sketch) / 2) + 0.5) : null,
});

/** @param {Sketch} sketch @param {Place} place */
export const moveCut = (sketch, { process, row }) => ({
  ...sketch,
  cut: sketch.cut?.map((old, other) => (other === process ? row : old)) ?? null,
});

/** How many events of each process lie above the cut. @param {Sketch} sketch */
export const cutCounts = (sketch) =>
  sketch.cut?.map((row, process) => eventsAt(sketch, process).filter((one) => one.row < row).length) ?? null;

/** @param {Sketch} sketch @param {number[] | null} counts as from `cutCounts` @returns {Sketch} */
export const withCutCounts = (sketch, counts) => ({
  ...sketch,
  cut: counts?.map((count, process) => (eventsAt(sketch, process).slice(0, count).at(-1)?.row ?? 0) + 0.5) ?? null,
});

/** Moves the cut past one event of a process. @param {Sketch} sketch @param {number} process @param {number} by */
export const stepCut = (sketch, process, by) =>
  withCutCounts(
    sketch,
    cutCounts(sketch)?.map((count, other) => (other === process ? Math.max(count + by, 0) : count)) ?? null,
  );

/** Gives each event a whole row below the previous event of its process and below its send. The order
 * on each lifeline stays. Null if no rows do that, because a message would arrive before it is sent.
 * @param {Sketch} sketch @returns {Sketch | null} */
export function arranged(sketch) {
  const sends = new Map(sketch.messages.map(({ send, receipt }) => [receipt, send]));
  const waiting = Array.from({ length: sketch.processes }, (_, process) => eventsAt(sketch, process));
  const lastRows = waiting.map(() => 0);
  /** By the old id. @type {Map<string | null | undefined, SketchEvent>} */
  const placed = new Map();
  while (placed.size < sketch.events.length) {
    const event = waiting.find(([next]) => next && (!sends.has(next.id) || placed.has(sends.get(next.id))))?.shift();
    if (!event) return null;
    const { process } = event;
    const row = Math.max(Math.round(event.row), lastRows[process] + 1, (placed.get(sends.get(event.id))?.row ?? 0) + 1);
    lastRows[process] = row;
    placed.set(event.id, { ...event, id: idOf({ process, row }), process, row });
  }
  const newId = (/** @type {string | null} */ id) => placed.get(id)?.id ?? null;
  const messages = sketch.messages.map((one) => ({ ...one, send: newId(one.send) ?? "", receipt: newId(one.receipt) }));
  const result = { ...sketch, events: [...placed.values()], messages, selected: newId(sketch.selected) };
  return withCutCounts(result, cutCounts(sketch));
}
