// Carries the frames of a WebSocket in POST requests, which long_polling/endpoint.py lists. A request
// that fails closes the connection, and the caller reconnects as it does with a WebSocket.
//
// All tabs of a browser share six connections to a host. So only a visible room, where frames come
// unasked, always has a request waiting. The others wait while frames flow, and else poll at intervals.
import { pageHidden } from "../ui/page-visibility.js";
import { CLOSE_CODES } from "../wire.js";

const ABNORMAL_CLOSURE = 1006;
const OPEN_TIMEOUT_MS = 20_000;
const ROOM_WAIT_S = 20;
const ACTIVE_WAIT_S = 1;
/** Well under the time in which a room expects a change to be acknowledged. */
const PAUSE_MS = 2_000;
/** Frames that are sent together stay under 16 KB in UTF-8. */
const BATCH_CHARS = 5_000;

/**
 * @param {string} url
 * @param {{onOpen: () => void, onFrame: (text: string) => void, onClose: (code: number) => void,
 *   query?: string}} options `query`: further arguments of each request
 */
export function openPolling(url, { onOpen, onFrame, onClose, query }) {
  const address = `${url}?${query ? `${query}&` : ""}c=${crypto.getRandomValues(new Uint32Array(4)).join("-")}&action=`;
  const controller = new AbortController();
  const { signal } = controller;
  const timer = setTimeout(close, OPEN_TIMEOUT_MS);
  /** @type {string[]} frames that the server has not confirmed */
  const queue = [];
  let sent = 0;
  let received = 0;
  let active = true;
  /** @type {((value?: unknown) => void) | undefined} ends a pause */
  let resume;

  /** @param {string} action @param {string} [body]
   * @returns {Promise<{frames: string[], closed: number | null}>} */
  async function post(action, body) {
    const response = await fetch(address + action, { method: "POST", body, signal });
    if (response.status === 503) close(CLOSE_CODES.full); // the server takes no further connection
    // Parley's own 403 has a close code; a refused WebSocket cannot tell the page why.
    if (!response.ok && response.status !== 403) throw new Error(response.statusText);
    return response.json();
  }

  async function receive() {
    let answer = await post("open");
    clearTimeout(timer);
    if (!answer.closed) onOpen();
    while (!answer.closed) {
      const inRoom = url.endsWith("/room/") && !pageHidden();
      if (!inRoom && !active) await new Promise((resolve) => setTimeout(resume = resolve, PAUSE_MS));
      const wait = inRoom ? ROOM_WAIT_S : active ? ACTIVE_WAIT_S : 0;
      active = false;
      answer = await post(`receive&count=${received}&wait=${wait}`);
      for (const frame of answer.frames) {
        received += 1;
        active = true;
        if (!signal.aborted) onFrame(frame);
      }
    }
    close(answer.closed);
  }

  /** One request at a time keeps the frames in order. */
  async function flush() {
    while (queue.length) {
      let size = 0;
      const frames = queue.filter((frame, index) => (size += frame.length) < BATCH_CHARS || index === 0);
      const answer = await post(`send&count=${sent}`, frames.join("\n"));
      if (answer.closed) close(answer.closed);
      sent += queue.splice(0, frames.length).length;
      active = true;
      resume?.();
    }
  }

  function close(code = ABNORMAL_CLOSURE) {
    if (signal.aborted) return;
    controller.abort();
    clearTimeout(timer);
    // If this request fails too, the connection expires on the server.
    fetch(`${address}close`, { method: "POST", keepalive: true }).catch(() => undefined);
    onClose(code);
  }

  addEventListener("pagehide", () => close(), { signal });
  receive().catch(() => close());
  return {
    send: (/** @type {string} */ frame) => {
      if (queue.push(frame) === 1) flush().catch(() => close());
    },
    close,
  };
}
