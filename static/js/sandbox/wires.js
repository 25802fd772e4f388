// Connections to the sandbox with the interface of a WebSocket and the frames of /ws/ and /ws/lab/.
import { emptyTrace } from "../run/trace.js";
import { JOB_SECONDS, RUN_SECONDS, TOTAL_MAX_BYTES, outOfTime, stoppedFor } from "./limits.js";
import { continuedTrace } from "./replies.js";

/** @typedef {import("../connection/reconnecting-socket.js").Wire} Wire */
/** @typedef {import("../connection/reconnecting-socket.js").Command} Command */
/** @typedef {import("./interpreter.js").Call} Call */

const [CONNECTING, OPEN, CLOSED] = /** @type {const} */ ([0, 1, 3]);
const EVENTS_PER_FRAME = 250;

/** Answers pings itself, so a busy worker does not look like a lost connection.
 * @param {(command: Command) => void} onCommand @param {() => void} onClose */
function createWire(onCommand, onClose) {
  const wire = Object.assign(new EventTarget(), {
    readyState: /** @type {Wire["readyState"]} */ (CONNECTING),
    send: (/** @type {string} */ text) => queueMicrotask(() => {
      const command = JSON.parse(text);
      if (command.ping) emit({ pong: { id: command.id } });
      else if (wire.readyState === OPEN) onCommand(command);
    }),
    close: () => {
      wire.readyState = CLOSED;
      onClose();
    },
  });

  /** @param {object} frame */
  function emit(frame) {
    if (wire.readyState === OPEN) wire.dispatchEvent(new MessageEvent("message", { data: JSON.stringify(frame) }));
  }

  queueMicrotask(() => {
    if (wire.readyState === CLOSED) return;
    wire.readyState = OPEN;
    wire.dispatchEvent(new Event("open"));
  });
  return { wire, emit };
}

/** @param {string} id @param {any} error of a Call */
const refusal = (id, error) => ({ refusal: { code: "Refused", sentence: error.message, hint: "", ...error.cause?.refusal, id } });

/** The page asks for each frame of a run, so frames never come faster than it takes them.
 * @param {Call} call @param {number} connection unique in this sandbox @returns {Wire} */
export function stageWire(call, connection) {
  /** @type {Command[]} */
  const commands = [];
  let shown = { revision: 0, scenario: "" };
  let received = emptyTrace();
  let used = { since: 0, bytes: 0 };
  let [running, working] = [false, false];
  const { wire, emit } = createWire(work, () => call("close", { connection }).catch(() => {}));

  /** @param {Command} command */
  async function work(command) {
    commands.push(command);
    if (working) return;
    working = true;
    while (wire.readyState === OPEN && (commands.length || running)) {
      const next = commands.shift();
      await (next ? perform(next) : turn());
    }
    working = false;
  }

  /** @param {Command} asked */
  async function perform(asked) {
    try {
      const { revision, scenario } = await call("command", { connection, asked, ...shown });
      shown = { revision, scenario };
      running = true;
      used = { since: performance.now(), bytes: "extend" in asked ? used.bytes : 0 };
      emit({ ack: { id: asked.id, revision } });
    } catch (error) {
      emit(refusal(asked.id, error));
    }
  }

  /** @param {import("../types.js").FrameTrace} frame @param {number} bytes */
  function check(frame, bytes) {
    used.bytes += bytes;
    if (used.bytes > TOTAL_MAX_BYTES) throw stoppedFor("size");
    if (performance.now() - used.since > RUN_SECONDS * 1000) throw outOfTime(RUN_SECONDS);
    received = continuedTrace(received, frame, shown.revision);
  }

  async function turn() {
    try {
      const trace = await call("turn", { connection, count: EVENTS_PER_FRAME }, { check });
      running = trace !== null && !trace.done;
      if (trace) emit({ trace });
    } catch (error) {
      running = false;
      emit({ error: { ...shown, sentence: /** @type {Error} */ (error).message } });
    }
  }

  return wire;
}

/** One job at a time: a newer one, or `cancel`, ends it. @param {Call} call @returns {Wire} */
export function labWire(call) {
  let job = new AbortController();
  const { wire, emit } = createWire(perform, () => job.abort());

  /** @param {Command} command */
  async function perform(command) {
    const { id } = command;
    job.abort();
    if (command.cancel) return emit({ done: { id, cancelled: true } });
    job = new AbortController();
    const { signal } = job;
    emit({ begun: { id, waiting: 0 } });
    try {
      await call("lab", { command }, { signal, seconds: JOB_SECONDS, onLine: (line) => emit({ line }) });
      emit({ done: { id, cancelled: false } });
    } catch (error) {
      if (!signal.aborted) emit(refusal(id, error));
    }
  }

  return wire;
}
