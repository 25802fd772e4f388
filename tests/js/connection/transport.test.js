import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";
import { deflateRawSync } from "node:zlib";

import { openConnection } from "../../../static/js/connection/transport.js";
import { CLOSE_CODES } from "../../../static/js/wire.js";

/** A connection in a browser whose sockets and requests the test answers.
 * @param {"" | "room/" | "lab/"} [path] @param {() => boolean} [busy] */
function connect(path = "", busy = undefined) {
  /** @type {Record<"sockets" | "requests" | "events", any[]>} */
  const { sockets, requests, events } = { sockets: [], requests: [], events: [] };
  const note = { hidden: true, toggleAttribute: (_ = "", on = false) => Object.assign(note, { hidden: on }) };
  const page = { hidden: false, getElementById: () => note };
  Object.assign(globalThis, {
    document: page,
    addEventListener: () => undefined,
    WebSocket: class {
      static CONNECTING = 0;
      static OPEN = 1;
      static CLOSED = 3;
      constructor(url = "") { sockets.push(Object.assign(this, { url })); }
      close() {}
    },
    fetch: (/** @type {string} */ url, /** @type {RequestInit} */ { body }) =>
      new Promise((resolve) => requests.push({ action: url.split("action=")[1], body, resolve })),
  });
  const wire = openConnection("http://localhost", path, busy);
  for (const type of ["open", "message", "close"]) {
    wire.addEventListener(type, (/** @type {any} */ event) => events.push(event.data ?? event.code ?? type));
  }
  /** Answers the waiting request and returns its body. @param {string} action */
  async function answer(action, fields = {}, ok = true) {
    await new Promise(setImmediate);
    const index = requests.findIndex((one) => one.action === action);
    assert.notEqual(index, -1, action);
    const [request] = requests.splice(index, 1);
    request.resolve({ ok, json: () => ({ frames: [], closed: null, ...fields }) });
    await new Promise(setImmediate);
    return request.body;
  }
  const refuse = () => sockets.at(-1).onclose({ code: 1006 });
  async function fallBack() {
    refuse();
    await answer("open");
    refuse();
  }
  return { wire, sockets, requests, events, note, page, answer, refuse, fallBack };
}

beforeEach(() => mock.timers.enable({ apis: ["setTimeout"] }));
afterEach(() => mock.timers.reset());

test("a server that is down causes no fallback", async () => {
  const { events, note, answer, refuse } = connect();
  refuse();
  await answer("open", {}, false);
  assert.deepEqual([events, note.hidden], [[1006], true]);
});

test("a server that is slow and full causes no fallback", () => {
  const { sockets, requests, events, note } = connect();
  mock.timers.tick(3_000);
  sockets[0].onopen();
  sockets[0].onclose({ code: CLOSE_CODES.full });
  assert.deepEqual(requests.map((one) => one.action), ["open", "close"]);
  assert.deepEqual([events, note.hidden], [["open", CLOSE_CODES.full], true]);
});

test("frames keep their order, and a failed request closes the connection", async () => {
  const { wire, events, answer, fallBack } = connect();
  await fallBack();
  for (const frame of ["a", "b", "c", "d".repeat(9_000), "e"]) wire.send(frame);
  assert.equal(await answer("send&count=0"), "a");
  assert.equal(await answer("send&count=1"), "b\nc");
  await answer("receive&count=0&wait=1", { frames: ["x", "y"] });
  assert.equal(await answer("send&count=3", {}, false), "d".repeat(9_000));
  assert.deepEqual(events, ["open", "x", "y", 1006]);
});

test("a hidden room leaves the browser's connections to other tabs", async () => {
  const { page, requests, events, answer, fallBack } = connect("room/");
  await fallBack();
  page.hidden = true;
  await answer("receive&count=0&wait=20");
  assert.deepEqual(requests, []);
  mock.timers.tick(2_000);
  await answer("receive&count=0&wait=0", { frames: ["x"], closed: CLOSE_CODES.gone });
  assert.deepEqual(events, ["open", "x", CLOSE_CODES.gone]);
});

test("the return to WebSockets waits for the end of a search", async () => {
  let searching = true;
  const { sockets, events, fallBack } = connect("lab/", () => searching);
  await fallBack();
  for (const expected of [["open"], ["open", CLOSE_CODES.restart]]) {
    mock.timers.tick(30_000);
    sockets.at(-1).onopen();
    assert.deepEqual(events, expected);
    searching = false;
  }
});

test("WebKit asks for packed frames, which keep their order with texts and the close", async (context) => {
  context.mock.getter(globalThis, "navigator", () => ({ vendor: "Apple Computer, Inc." }));
  const closed = (/** @type {EventTarget} */ wire) => new Promise((done) => wire.addEventListener("close", done));
  const { wire, sockets, events } = connect("room/");
  assert.equal(sockets[0].url, "ws://localhost/ws/room/?packed=deflate-raw");
  sockets[0].onopen();
  const long = Array.from({ length: 9_000 }, (_, number) => `é${number}`).join();
  const repeated = deflateRawSync(long.slice(-9_000), { dictionary: Buffer.from(long) });
  for (const data of [deflateRawSync(long), "b", repeated]) sockets[0].onmessage({ data });
  sockets[0].onclose({ code: CLOSE_CODES.gone });
  await closed(wire);
  assert.deepEqual(events, ["open", long, "b", long.slice(-9_000), CLOSE_CODES.gone]);

  const damaged = connect();
  damaged.sockets[0].onopen();
  for (const data of [new Uint8Array([255]), "b"]) damaged.sockets[0].onmessage({ data });
  await closed(damaged.wire);
  assert.deepEqual(damaged.events, ["open", "close"]);
  assert.equal(connect().sockets[0].url, "ws://localhost/ws/", "the next connection does without");
});
