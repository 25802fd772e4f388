// A WebSocket that reconnects by itself. It keeps each command until the server acknowledges it,
// and sends it again after a reconnect. Commands are idempotent, so a server that crashes costs
// time and nothing else.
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
 * @property {(frame: any) => void} onFrame
 * @property {(link: "connecting" | "open" | "lost", loss?: {wait: number, code: number}) => void}
 *   onLink how it stands; a loss with how long until the next try, in ms, and the code of the close
 * @property {(silent: boolean) => void} [onSilence] with it, a command that is not answered in `ANSWER_MS` starts
 *   a second connection; told false if the first one answers after all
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
 * @property {number | null} pinged when a ping was sent, if nothing has been heard since
 * @property {ReturnType<typeof setTimeout> | undefined} timer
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
const ANSWER_MS = 2_000;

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
    options, wire: null, pending: [], sent: 0, attempt: 0, heard: Date.now(), pinged: null, timer: undefined,
    deadline: undefined, silent: false, spare: null,
  };
  const heartbeat = setInterval(() => watch(client), BEAT_MS);
  if (!options.idle) connect(client);
  return {
    client,
    command: (/** @type {What} */ what) => command(client, what),
    say: (/** @type {What} */ what) => transmit(client, /** @type {Command} */ (what)),
    settle: (/** @type {string} */ id) => settle(client, id),
    enter: () => {
      client.attempt = 0;
      for (const one of client.pending) transmit(client, one);
    },
    retry: () => (client.silent ? connectSpare(client) : connect(client)),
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
      hangUp(client);
    },
  };
}

/** @param {Client} client @param {What} what @returns {Command} */
function numbered(client, what) {
  client.sent += 1;
  return { id: `${client.options.name ?? "c"}${client.sent}`, ...what };
}

/** Sends it, now and until it is answered; its id. @param {Client} client @param {What} what */
function command(client, what) {
  const next = numbered(client, what);
  client.pending = withCommand(client.pending, next);
  const waits = client.options.door && "join" in (client.pending[0] ?? {});
  if (!waits) transmit(client, next);
  return next.id;
}

/** @param {Client} client @param {Command} next */
function transmit(client, next) {
  const { wire } = client;
  if (wire?.readyState !== OPEN) return;
  wire.send(JSON.stringify(next));
  if (!next.ping) expectAnswer(client);
}

/** After sleep or a change of network, a connection can be dead without closing. Half-way to the deadline a
 * ping tells that from a command that only takes long. @param {Client} client */
function expectAnswer(client) {
  if (!client.options.onSilence || client.deadline !== undefined || client.wire?.readyState !== OPEN) return;
  client.deadline = setTimeout(() => {
    client.deadline = setTimeout(() => connectSpare(client), ANSWER_MS / 2);
    transmit(client, numbered(client, { ping: true }));
  }, ANSWER_MS / 2);
}

/** The connection on which the server speaks first is kept. A slow server answers on the old one, and so
 * does not have to simulate the run again. @param {Client} client */
function connectSpare(client) {
  if (!client.silent) client.options.onSilence?.(true);
  stopExpecting(client);
  const spare = client.options.connect();
  Object.assign(client, { silent: true, spare });
  spare.addEventListener("message", () => {
    if (client.spare !== spare) return;
    client.spare = null;
    hangUp(client);
    adopt(client, spare);
    opened(client);
  });
  spare.addEventListener("close", () => {
    if (client.spare !== spare) return;
    client.spare = null;
    client.deadline = setTimeout(() => connectSpare(client), ANSWER_MS);
  });
}

/** @param {Client} client */
function stopExpecting(client) {
  const { spare } = client;
  clearTimeout(client.deadline);
  Object.assign(client, { deadline: undefined, silent: false, spare: null });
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
  client.pinged = null;
  options.onLink("open");
  client.pending = options.greet(client.pending, numbered);
  const first = options.door ? client.pending.slice(0, 1) : client.pending;
  for (const one of first) transmit(client, one);
}

/** @param {Client} client @param {number} code */
function closed(client, code) {
  const { options } = client;
  client.wire = null;
  stopExpecting(client);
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
  client.heard = Date.now();
  client.pinged = null;
  stopExpecting(client);
  if (silent) options.onSilence?.(false);
  options.onFrame(frame);
  if (client.pending.length > 0 || options.isFollowed?.(frame)) expectAnswer(client);
}

/** @param {Client} client @param {string} id */
function settle(client, id) {
  const found = client.pending.find((one) => one.id === id);
  client.pending = client.pending.filter((one) => one !== found);
  return found;
}

/** Pings a quiet connection, and closes it only if the ping stays unanswered. Silence alone proves
 * nothing: a hidden page may run this only once a minute.
 * @param {Client} client */
function watch(client) {
  if (client.wire?.readyState !== OPEN) return;
  const now = Date.now();
  if (client.pinged !== null) {
    if (now - client.pinged >= PONG_MS) lose(client);
  } else if (now - client.heard > QUIET_MS) {
    client.pinged = now;
    transmit(client, numbered(client, { ping: true }));
  }
}

/** @param {Client} client */
function lose(client) {
  const old = client.wire;
  closed(client, 1006);
  old?.close();
}

/** @param {Client} client */
function hangUp(client) {
  clearTimeout(client.timer);
  stopExpecting(client);
  const old = client.wire;
  client.wire = null;
  old?.close();
}
