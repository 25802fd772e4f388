// A WebSocket that reconnects by itself. It keeps each command until the server acknowledges it,
// and sends it again after a reconnect. Commands are idempotent, so a server that crashes costs
// time and nothing else.
//
// A connection can be dead without closing. So it is pinged when the page wakes, when an answer is late, and when it
// has been quiet. If the ping stays unanswered, a second connection starts, and the first one to answer is kept.
import { onWake } from "../ui/page-visibility.js";
import { CLOSE_CODES } from "../wire.js";

/** @typedef {{id: string, [command: string]: any}} Command */
/** @typedef {Pick<WebSocket, "close" | "readyState"> & {send: (frame: string) => void} & EventTarget} Wire */
/** @typedef {{[command: string]: any}} What */
/**
 * @typedef {object} LineOptions
 * @property {() => Wire} connect
 * @property {string} [name] before the numbers of its commands
 * @property {(pending: Command[], number: typeof numbered) => Command[]} greet what is to be said
 *   at once over a new connection, and what is kept; the first of it opens the door
 * @property {boolean} [idle] no connection is made until the first `retry`
 * @property {boolean} [door] the rest waits until the first was answered: see `enter`
 * @property {(frame: any, chars: number) => void} onFrame with the length of its text
 * @property {(link: "connecting" | "open" | "lost", loss?: {wait: number, code: number}) => void}
 *   onLink how it stands; a loss with how long until the next try, in ms, and the code of the close
 * @property {(silent: boolean) => void} [onSilence] an answer is overdue; false: it has come on the same connection.
 *   Without it, no second connection is made, and the first is closed when a ping stays unanswered for `PONG_MS`
 * @property {(checking: boolean) => void} [onChecking] the page has woken; false: the same connection still works
 * @property {number} [pongMs] how long a ping may take while a command waits; `PONG_MS` by default
 * @property {(frame: any) => boolean} [isFollowed] whether another frame is expected after this one
 * @property {(code: number) => boolean} [final] closed so, nobody is to knock again
 * @property {() => number} [random]
 */
/**
 * @typedef {object} Client
 * @property {LineOptions} options
 * @property {Wire | null} wire
 * @property {Command[]} pending
 * @property {number} sent
 * @property {number} attempt
 * @property {number} heard when the server last said anything
 * @property {string} wakePing the id of the ping that was sent on waking, until it is answered
 * @property {number} replaced how many connections in a row were replaced before they had answered everything
 * @property {ReturnType<typeof setTimeout> | undefined} timer of the next attempt to connect
 * @property {ReturnType<typeof setTimeout> | undefined} deadline of the answer that is expected
 * @property {boolean} silent the deadline has passed
 * @property {Wire | null} spare the second connection
 */

const OPEN = 1;
const BEAT_MS = 4_000;
const BASE_MS = 400;
const MOST_MS = 15_000;
const FULL_MS = 5_000;
const RESTART_MS = 1_000;
const QUIET_MS = 12_000;
const PONG_MS = 8_000;
/** A command that is unanswered for so long is followed by a ping. */
const ANSWER_MS = 1_000;
const WAKE_PONG_MS = 500;
/** The network may return later than the page, so the first new connection after waking gets little time. */
const WAKE_SPARE_MS = 1_500;
const SPARE_MS = 15_000;
const SPARE_PAUSE_MS = 2_000;
const PING_PREFIX = "ping:";

/** How long to wait before the n-th try: doubling, with jitter so that a class does not stampede.
 * @param {number} attempt @param {number} random in [0, 1) @param {number} code of the close */
export function backoff(attempt, random, code) {
  if (code === CLOSE_CODES.restart && attempt < 3) return RESTART_MS * random;
  const least = code === CLOSE_CODES.flood || code === CLOSE_CODES.full ? FULL_MS : 0;
  const most = Math.min(MOST_MS, BASE_MS * 2 ** attempt);
  return least + most / 2 + (most / 2) * random;
}

/** Unacknowledged commands that still matter: an open replaces all that came before it.
 * @param {Command[]} pending @param {Command} next @returns {Command[]} */
export function withCommand(pending, next) {
  return "open" in next ? [next] : [...pending, next];
}

/** @typedef {ReturnType<typeof createReconnectingSocket>} Line */

/** A connection that comes back. @param {LineOptions} options */
export function createReconnectingSocket(options) {
  /** @type {Client} */
  const client = {
    options, wire: null, pending: [], sent: 0, attempt: 0, heard: Date.now(), wakePing: "", timer: undefined,
    deadline: undefined, silent: false, spare: null, replaced: 0,
  };
  const heartbeat = setInterval(() => watch(client), BEAT_MS);
  const listening = new AbortController();
  onWake(() => wake(client), listening.signal);
  if (!options.idle) connect(client);
  return {
    client,
    /** `keepsEarlier`: an open does not replace the commands before it. */
    command: (/** @type {What} */ what, keepsEarlier = false) => command(client, what, keepsEarlier),
    /** As `command`, but it is sent only by `say` or over a new connection. */
    keep: (/** @type {What} */ what) => keep(client, what).id,
    say: (/** @type {What} */ what) => transmit(client, /** @type {Command} */ (what)),
    settle: (/** @type {string} */ id) => settle(client, id),
    enter: () => {
      client.attempt = 0;
      for (const one of client.pending) transmit(client, one);
    },
    retry: () => (client.silent ? overdue(client) : connect(client)),
    /** Comes back at once: something is wrong with what was heard. */
    again: () => lose(client),
    /** Until the next `retry` there is nothing to say, so nothing is missing either. */
    rest: () => {
      client.pending = [];
      hangUp(client);
      options.onLink("open");
    },
    close: () => {
      clearInterval(heartbeat);
      listening.abort();
      hangUp(client);
    },
  };
}

/** @param {Client} client @param {What} what @returns {Command} */
function numbered(client, what) {
  client.sent += 1;
  return { id: `${client.options.name ?? "c"}${client.sent}`, ...what };
}

/** @param {Client} client @param {What} what */
function keep(client, what, keepsEarlier = false) {
  const next = numbered(client, what);
  client.pending = keepsEarlier ? [...client.pending, next] : withCommand(client.pending, next);
  return next;
}

/** Sends it, now and until it is answered; its id.
 * @param {Client} client @param {What} what @param {boolean} keepsEarlier */
function command(client, what, keepsEarlier) {
  const next = keep(client, what, keepsEarlier);
  const waits = client.options.door && "join" in (client.pending[0] ?? {});
  if (!waits) transmit(client, next);
  return next.id;
}

/** @param {Client} client @param {Command} next */
function transmit(client, next) {
  const { wire } = client;
  if (wire?.readyState !== OPEN) return;
  wire.send(JSON.stringify(next));
  if (next.id) expectAnswer(client);
}

/** Returns the ping's id. @param {Client} client */
function ping(client, wire = client.wire) {
  client.sent += 1;
  const id = PING_PREFIX + client.sent;
  if (wire?.readyState === OPEN) wire.send(JSON.stringify({ id, ping: true }));
  return id;
}

/** @param {Client} client @param {number} ms @param {(client: Client) => void} act */
function setDeadline(client, ms, act) {
  clearTimeout(client.deadline);
  client.deadline = setTimeout(() => act(client), ms);
}

/** The ping tells a dead connection from a command that only takes long. On a slow network its answer may wait behind
 * a large frame. So the deadline doubles with each replaced connection, until that frame fits. @param {Client} client */
function expectAnswer(client) {
  const { onSilence, pongMs = PONG_MS } = client.options;
  if (!onSilence || client.deadline !== undefined || client.wire?.readyState !== OPEN) return;
  setDeadline(client, ANSWER_MS, () => {
    setDeadline(client, pongMs * 2 ** client.replaced, overdue);
    ping(client);
  });
}

/** A connection that rests, or was closed for good, stays closed. @param {Client} client */
function wake(client) {
  client.attempt = 0;
  if (client.wire?.readyState === OPEN) {
    stopExpecting(client);
    client.wakePing = ping(client);
    expectWakePong(client);
    client.options.onChecking?.(true);
  } else if (client.wire) {
    // A second handshake with the same server would wait for this one (RFC 6455, 4.1).
    setDeadline(client, WAKE_PONG_MS, () => {
      hangUp(client);
      connect(client);
    });
  } else if (client.timer !== undefined) connect(client);
}

/** @param {Client} client */
function expectWakePong(client) {
  if (client.options.onSilence) setDeadline(client, WAKE_PONG_MS, () => connectSpare(client, WAKE_SPARE_MS));
  else setDeadline(client, PONG_MS, overdue);
}

/** @param {Client} client */
function overdue(client) {
  const { options, silent } = client;
  if (!options.onSilence) return lose(client);
  client.silent = true;
  connectSpare(client, SPARE_MS);
  if (!silent) options.onSilence(true);
}

/** The connection on which the server speaks first is kept. A slow server answers on the old one, and so
 * does not have to simulate the run again. @param {Client} client @param {number} ms until the next one is tried */
function connectSpare(client, ms) {
  stopExpecting(client);
  const spare = client.options.connect();
  client.spare = spare;
  setDeadline(client, ms, overdue);
  // A room sends nothing unasked. Opening proves too little, because a full server opens and then closes.
  if (client.options.door) spare.addEventListener("open", () => ping(client, spare));
  spare.addEventListener("message", () => {
    if (client.spare !== spare) return;
    client.spare = null;
    client.replaced += 1;
    hangUp(client);
    adopt(client, spare);
    opened(client);
  });
  spare.addEventListener("close", () => {
    if (client.spare === spare) setDeadline(client, client.silent ? SPARE_PAUSE_MS : WAKE_PONG_MS, overdue);
  });
}

/** @param {Client} client */
function stopExpecting(client) {
  const { spare } = client;
  clearTimeout(client.deadline);
  Object.assign(client, { deadline: undefined, spare: null });
  spare?.close();
}

/** @param {Client} client */
function connect(client) {
  const { options } = client;
  clearTimeout(client.timer);
  if (client.wire) return;
  options.onLink("connecting");
  adopt(client, options.connect());
}

/** @param {Client} client @param {Wire} wire */
function adopt(client, wire) {
  const mine = (/** @type {(event: any) => void} */ act) => (/** @type {Event} */ event) => {
    if (client.wire === wire) act(event);
  };
  client.wire = wire;
  wire.addEventListener("open", mine(() => opened(client)));
  wire.addEventListener("message", mine(({ data }) => hear(client, data)));
  wire.addEventListener("close", mine(({ code }) => closed(client, code)));
}

/** A new connection knows nothing: first what to open, then whatever was not acknowledged.
 * @param {Client} client */
function opened(client) {
  const { options } = client;
  client.heard = Date.now();
  stopExpecting(client);
  options.onLink("open");
  client.pending = options.greet(client.pending, numbered);
  const first = options.door ? client.pending.slice(0, 1) : client.pending;
  for (const one of first) transmit(client, one);
}

/** @param {Client} client @param {number} code */
function closed(client, code) {
  const { options } = client;
  hangUp(client);
  const wait = backoff(client.attempt, (options.random ?? Math.random)(), code);
  options.onLink("lost", { wait, code });
  if (options.final?.(code)) return;
  client.timer = setTimeout(() => connect(client), wait);
  client.attempt += 1;
}

/** @param {Client} client @param {string} data */
function hear(client, data) {
  const { options, silent } = client;
  const frame = JSON.parse(data);
  const answered = (frame.pong ?? frame.refusal)?.id;
  Object.assign(client, { heard: Date.now(), silent: false });
  stopExpecting(client);
  if (silent) options.onSilence?.(false);
  // A room refuses a ping that comes before the join. That is an answer too, and no error to show.
  if (!(frame.refusal && answered?.startsWith(PING_PREFIX))) options.onFrame(frame, data.length);
  if (answered && answered === client.wakePing) {
    client.wakePing = "";
    options.onChecking?.(false);
  }
  // Any other frame may have arrived before the page was suspended.
  if (client.wakePing) expectWakePong(client);
  else if (client.pending.length > 0 || options.isFollowed?.(frame)) expectAnswer(client);
  else client.replaced = 0;
}

/** @param {Client} client @param {string} id */
function settle(client, id) {
  const found = client.pending.find((one) => one.id === id);
  client.pending = client.pending.filter((one) => one !== found);
  return found;
}

/** Pings a quiet connection. Silence alone proves nothing: a hidden page may run this only once a minute.
 * @param {Client} client */
function watch(client) {
  const isQuiet = client.wire?.readyState === OPEN && Date.now() - client.heard > QUIET_MS;
  if (!isQuiet || client.deadline !== undefined) return;
  setDeadline(client, PONG_MS, overdue);
  ping(client);
}

/** @param {Client} client */
const lose = (client) => closed(client, 1006);

/** @param {Client} client */
function hangUp(client) {
  const { wire } = client;
  clearTimeout(client.timer);
  stopExpecting(client);
  Object.assign(client, { wire: null, timer: undefined, silent: false, wakePing: "" });
  wire?.close();
}
