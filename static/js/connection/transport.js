// Opens a connection with the interface of a WebSocket. It uses long polling if the upgrade fails or
// hangs while plain HTTP works, and asks its caller to reconnect once WebSockets work again.
import { recallInTab, rememberInTab } from "../ui/dom.js";
import { pollingNoteShown, showPollingNote } from "../ui/polling-note.js";
import { CLOSE_CODES } from "../wire.js";
import { localSource } from "./local-source.js";
import { openPolling } from "./long-polling.js";
import { createUnpacker, packingQuery } from "./packed-frames.js";

const UPGRADE_MS = 3_000;
const PROBE_MS = 30_000;
const PASS_KEY = "parley.pass";

let hasMetFullServer = false;

/** With the pass that a class gives its teacher, this tab's sockets get into a full server. @param {string} pass */
export const keepHostPass = (pass) => rememberInTab(PASS_KEY, `pass=${encodeURIComponent(pass)}`);

/** An argument of a query, or nothing. */
const hostPass = () => recallInTab(PASS_KEY, "");

/**
 * @param {string} origin @param {"" | "room/" | "lab/"} path below /ws/ and /poll/
 * @param {() => boolean} [busy] whether a reconnect would lose work now
 * @returns {import("./reconnecting-socket.js").Wire}
 */
export function openConnection(origin, path, busy) {
  const local = path !== "room/" && localSource()?.connect(path);
  if (local) return local;
  const pass = hasMetFullServer && path !== "room/" ? hostPass() : "";
  const query = [packingQuery(), pass].filter(Boolean).join("&");
  const url = `${origin.replace(/^http/, "ws")}/ws/${path}${query && `?${query}`}`;
  let socket = new WebSocket(url);
  /** @type {ReturnType<typeof openPolling> | undefined} */
  let polling;
  let upgraded = false;
  // Each lazily loaded script has its own copy of this module, so only the note tells what another
  // connection of the page has found.
  let timer = setTimeout(startPolling, pollingNoteShown() ? 0 : UPGRADE_MS);
  const wire = Object.assign(new EventTarget(), {
    readyState: /** @type {WebSocket["readyState"]} */ (WebSocket.CONNECTING),
    send,
    close,
  });
  const emit = (/** @type {string} */ type, fields = {}) => wire.dispatchEvent(Object.assign(new Event(type), fields));

  /** A socket that is closing would log an error. Its close event follows. @param {string} frame */
  function send(frame) {
    if (!upgraded) polling?.send(frame);
    else if (socket.readyState === WebSocket.OPEN) socket.send(frame);
  }

  function opened() {
    wire.readyState = WebSocket.OPEN;
    emit("open");
  }

  function dropSocket() {
    clearTimeout(timer);
    socket.onclose = null;
    socket.close();
  }

  /** @param {number} [code] */
  function close(code) {
    if (wire.readyState === WebSocket.CLOSED) return;
    wire.readyState = WebSocket.CLOSED;
    dropSocket();
    polling?.close();
    const isFull = code === CLOSE_CODES.full;
    hasMetFullServer ||= isFull;
    const canShowPass = isFull && !pass && path !== "room/" && hostPass();
    emit("close", { code: canShowPass ? CLOSE_CODES.restart : code });
  }

  /** A pending upgrade goes on meanwhile: a server that is only slow answers that first. */
  function startPolling() {
    polling ??= openPolling(`${origin}/poll/${path}`, {
      query: pass,
      onOpen: () => {
        probe();
        opened();
      },
      onFrame: (data) => emit("message", { data }),
      onClose: (code) => upgraded || close(code),
    });
  }

  /** Only a failed probe shows the note: at the first attempt the server may still have been down. */
  function probe() {
    dropSocket();
    socket = new WebSocket(url);
    socket.onopen = () => probed(true);
    socket.onclose = () => probed(false);
    timer = setTimeout(() => probed(false), UPGRADE_MS);
  }

  /** @param {boolean} works */
  function probed(works) {
    dropSocket();
    showPollingNote(!works);
    if (works && !busy?.()) close(CLOSE_CODES.restart);
    else timer = setTimeout(probe, PROBE_MS);
  }

  socket.onopen = () => {
    upgraded = true;
    clearTimeout(timer);
    polling?.close();
    showPollingNote(false);
    opened();
  };
  const unpacker = createUnpacker((data) => {
    if (wire.readyState !== WebSocket.CLOSED) emit("message", { data });
  }, close);
  socket.binaryType = "arraybuffer";
  socket.onmessage = ({ data }) => unpacker.take(data);
  socket.onclose = ({ code }) => (upgraded ? unpacker.afterFrames(() => close(code)) : startPolling());
  return wire;
}
