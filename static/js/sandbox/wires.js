// Connections to the sandbox with the interface of a WebSocket and the frames of /ws/ and /ws/lab/.
import { createLocalWire, refusalOf } from "../connection/local-wire.js";
import { emptyTrace } from "../run/trace.js";
import { JOB_SECONDS, LIVE_TOTAL_MAX_BYTES, RUN_SECONDS, TOTAL_MAX_BYTES, outOfTime, stoppedFor } from "./limits.js";
import { continuedTrace } from "./replies.js";

/** @typedef {import("../connection/reconnecting-socket.js").Wire} Wire */
/** @typedef {import("../connection/reconnecting-socket.js").Command} Command */
/** @typedef {import("./interpreter.js").Call} Call */

const EVENTS_PER_FRAME = 250;
/** In place of a frame; see protocols/frontends/browser/stage_commands.py. */
const DELAYED = "delayed";

/** The page asks for each frame of a run, so frames never come faster than it takes them.
 * @param {Call} call @param {number} connection unique in this sandbox
 * @param {() => boolean} isLimited whether the sandbox has got a source @returns {Wire} */
export function stageWire(call, connection, isLimited) {
  /** Each with what had been received when it came. @type {{asked: Command, had: {revision: number, digest: string}}[]} */
  const commands = [];
  let shown = { revision: 0, scenario: "" };
  /** The run of a visitor's code, against which its next frame is checked. */
  let received = emptyTrace();
  let used = { since: 0, bytes: 0 };
  let [running, working, awaitsSteps] = [false, false, false];
  const { wire, emit, isOpen } = createLocalWire(work, () => call("close", { connection }).catch(() => {}));

  /** @param {Command} command */
  async function work(command) {
    commands.push({ asked: command, had: { revision: received.revision, digest: received.digest } });
    if (working) return;
    working = true;
    while (isOpen() && (commands.length || running)) {
      const next = commands.shift();
      await (next ? perform(withCheckableClaim(next)) : turn());
    }
    working = false;
  }

  /** The frames of a visitor's code may reuse only events that were checked here. The run may have grown since the
   * page claimed them. @param {(typeof commands)[number]} next @returns {Command} */
  function withCheckableClaim({ asked, had }) {
    if (!asked.open || !isLimited()) return asked;
    const isReceived = asked.open.digest === had.digest && had.revision === received.revision;
    return isReceived ? asked : { ...asked, open: { ...asked.open, have: 0, digest: "" } };
  }

  /** @param {Command} asked */
  async function perform(asked) {
    try {
      const { revision, scenario } = await call("command", { connection, asked, ...shown });
      shown = { revision, scenario };
      running = true;
      awaitsSteps ||= "steps" in asked;
      used = { since: performance.now(), bytes: "extend" in asked ? used.bytes : 0 };
      emit({ ack: { id: asked.id, revision } });
    } catch (error) {
      emit(refusalOf(asked.id, error));
    }
  }

  /** @param {import("../types.js").FrameTrace | typeof DELAYED} frame @param {number} bytes */
  function check(frame, bytes) {
    used.bytes += bytes;
    if (used.bytes > (received.header?.live ? LIVE_TOTAL_MAX_BYTES : TOTAL_MAX_BYTES)) throw stoppedFor("size");
    if (performance.now() - used.since > RUN_SECONDS * 1000) throw outOfTime(RUN_SECONDS);
    if (frame !== DELAYED) received = continuedTrace(received, frame, shown.revision);
  }

  async function turn() {
    try {
      const trace = await call("turn", { connection, count: EVENTS_PER_FRAME }, { check });
      awaitsSteps &&= trace !== null && !trace.steps;
      running = trace !== null && (!trace.done || trace.explaining || awaitsSteps || !isLimited()); // views may follow
      if (trace && trace !== DELAYED) emit({ trace });
    } catch (/** @type {any} */ error) {
      running = false;
      const { mayRetry } = error.cause?.mistake ?? error.cause ?? {};
      emit({ error: { ...shown, sentence: error.message, mayRetry } });
    }
  }

  return wire;
}

/** One job at a time: a newer one, or `cancel`, ends it. @param {Call} call @returns {Wire} */
export function labWire(call) {
  let job = new AbortController();
  const { wire, emit } = createLocalWire(perform, () => job.abort());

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
      if (!signal.aborted) emit(refusalOf(id, error));
    }
  }

  return wire;
}
