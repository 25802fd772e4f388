// The socket of the stage. After a reconnect it opens the scenario again, on whichever server
// answers, and says how many events the page already has.
import { createReconnectingSocket } from "./reconnecting-socket.js";
import { openConnection } from "./transport.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {{code: string, sentence: string, hint: string, full?: boolean}} Refusal */
/** @typedef {{revision: number, sentence: string, scenario: string, mayRetry?: boolean}} ServerFault
 *   `mayRetry`: Python in this browser was stopped, and the device may be the cause */
/** @typedef {{scenario: string, have: number, digest: string, near?: number, tick?: number}} Opening */
/** @typedef {import("./reconnecting-socket.js").Command} Command */
/** @typedef {import("./reconnecting-socket.js").Line} Line */
/** @typedef {import("./reconnecting-socket.js").Wire} Wire */

/**
 * @typedef {object} SocketOptions
 * @property {string} origin of the page
 * @property {(origin: string) => Wire} [connect]
 * @property {() => Opening} opening what to open after a reconnect
 * @property {boolean} [idle] it connects only when it is told to
 * @property {(trace: FrameTrace) => void} onTrace
 * @property {(ack: {id: string, revision: number}) => void} [onAck]
 * @property {(refusal: Refusal, command: Command | undefined) => void} onRefusal
 * @property {(fault: ServerFault) => void} onFault
 * @property {(link: "connecting" | "open" | "lost", loss?: {wait: number, code: number}) => void}
 *   onLink how it stands; a loss with how long until the next try, in ms, and the code of the close
 * @property {(silent: boolean) => void} [onSilence] an answer is overdue; false: it has come on the same connection
 * @property {() => number} [random]
 */

export { backoff, withCommand as queued } from "./reconnecting-socket.js";

/** Short, because the server answers pings while it simulates. A room answers them only between commands. */
const PONG_MS = 1_000;

/** @param {string} origin */
const stageWire = (origin) => openConnection(origin, "");

/** @param {Opening} opening */
const openCommand = ({ near, ...open }) => ({ open, near });

/** @param {SocketOptions} options */
export function createStageSocket(options) {
  // No action has an effect that must be drawn first, so the answer need not stop at the playhead.
  const reopening = () => openCommand({ ...options.opening(), tick: undefined });
  const withdrawn = new Set();
  const line = createReconnectingSocket({
    connect: () => (options.connect ?? stageWire)(options.origin),
    onFrame: (frame) => withdrawn.delete(frame.refusal?.id) || hearStage(options, line, frame),
    onLink: options.onLink,
    onSilence: options.onSilence, isFollowed: ({ ack, trace }) => Boolean(ack || (trace && !trace.done)),
    random: options.random, idle: options.idle, pongMs: PONG_MS,
    greet: (pending, number) => (pending[0] && "open" in pending[0] ? pending
      : [number(line.client, reopening()), ...pending]),
  });
  return {
    open: (/** @type {Opening} */ open, keepsEarlier = false) => line.command(openCommand(open), keepsEarlier),
    reopen: () => line.command(reopening()),
    /** @param {string} add @param {number} [near] */
    add: (add, near) => line.command({ add, near }),
    /** @param {string} remove @param {number} [near] */
    remove: (remove, near) => line.command({ remove, near }),
    extend: (/** @type {number} */ extend) => line.command({ extend }),
    move: (/** @type {number} */ move) => line.command({ move }),
    views: (/** @type {number} */ views) => line.command({ views }),
    short: (/** @type {number} */ short) => line.command({ short }),
    steps: (/** @type {{asked: number, notes: object[]}} */ steps) => line.command({ steps }),
    /** The command is not sent again, and its refusal is not reported. */
    withdraw: (/** @type {string} */ id) => {
      withdrawn.add(id);
      line.settle(id);
    },
    retry: line.retry,
    rest: line.rest,
    pending: () => line.client.pending.length,
    close: line.close,
  };
}

/** @param {SocketOptions} options @param {Line} line @param {any} frame */
function hearStage(options, { client, settle }, frame) {
  if (frame.trace) client.attempt = 0;
  if (frame.trace) options.onTrace(frame.trace);
  if (frame.ack) settle(frame.ack.id);
  if (frame.ack) options.onAck?.(frame.ack);
  if (frame.refusal) options.onRefusal(frame.refusal, settle(frame.refusal.id));
  if (frame.error) options.onFault(frame.error);
}
