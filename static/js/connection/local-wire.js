// A connection with the interface of a WebSocket, whose other end is in this page.

/** @typedef {import("./reconnecting-socket.js").Wire} Wire */
/** @typedef {import("./reconnecting-socket.js").Command} Command */

const [CONNECTING, OPEN, CLOSED] = /** @type {const} */ ([0, 1, 3]);

/** Answers pings itself, so a busy worker does not look like a lost connection.
 * @param {(command: Command) => void} onCommand @param {() => void} onClose */
export function createLocalWire(onCommand, onClose) {
  const isOpen = () => wire.readyState === OPEN;
  const wire = Object.assign(new EventTarget(), {
    readyState: /** @type {Wire["readyState"]} */ (CONNECTING),
    send: (/** @type {string} */ text) =>
      queueMicrotask(() => {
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
    if (isOpen()) wire.dispatchEvent(new MessageEvent("message", { data: JSON.stringify(frame) }));
  }

  queueMicrotask(() => {
    if (wire.readyState === CLOSED) return;
    wire.readyState = OPEN;
    wire.dispatchEvent(new Event("open"));
  });
  return { wire, emit, isOpen };
}

/** The frame that refuses a command. @param {string} id @param {any} error its `cause` may have Python's `refusal` */
export const refusalOf = (id, error) => ({
  refusal: { code: "Refused", sentence: error.message, hint: "", ...error.cause?.refusal, id },
});
