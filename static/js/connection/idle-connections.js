// After sleep, the browser's idle HTTP connections can be as dead as a WebSocket. The script of a class's first
// question, or a request of long polling, would then wait on one of them.
import { send } from "./request.js";

/** As many as browsers keep to one host with HTTP/1.1. */
const CONNECTIONS = 6;
/** Less than the time after which a woken page opens its second connection. */
const ANSWER_MS = 400;

/** Puts a small request on each connection. A browser closes a connection whose request is aborted. */
export function closeDeadConnections() {
  const waiting = new AbortController();
  for (let count = 0; count < CONNECTIONS; count += 1) {
    send("/healthz", { cache: "no-store", signal: waiting.signal }).catch(() => undefined);
  }
  setTimeout(() => waiting.abort(), ANSWER_MS);
}
