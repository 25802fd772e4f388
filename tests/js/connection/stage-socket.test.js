import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";

import { backoff, createStageSocket, queued } from "../../../static/js/connection/stage-socket.js";
import { wire } from "../peer.js";

const OPENING = { scenario: "x/?a", have: 2, digest: "d" };

/** @param {any} [more] */
function stand(more = {}) {
  const { peers, connect, told, note } = wire();
  const socket = createStageSocket({
    origin: "", random: () => 0, opening: () => OPENING, connect,
    onTrace: note("trace"), onFault: note("fault"), onLink: note("link"),
    onRefusal: (/** @type {any} */ refusal, /** @type {any} */ command) =>
      told.push(["refusal", refusal.code, command?.id]),
    ...more,
  });
  return { socket, peers, told };
}

beforeEach(() => mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] }));
afterEach(() => mock.timers.reset());

test("the first frame opens what the page shows", () => {
  const { socket, peers } = stand();
  peers[0]?.open();
  assert.deepEqual(peers[0]?.heard, [{ id: "c1", open: OPENING }]);
  socket.close();
});

test("commands are kept until they are acknowledged, and sent again after a reconnect", () => {
  const { socket, peers } = stand();
  peers[0]?.open();
  peers[0]?.say({ ack: { id: "c1", revision: 1 } });
  socket.add("heal@1");
  socket.add("heal@2");
  peers[0]?.say({ ack: { id: "c2", revision: 2 } });
  peers[0]?.drop();
  mock.timers.tick(20_000);
  peers[1]?.open();
  assert.deepEqual(peers[1]?.heard.map((one) => one.open ?? one.add), [OPENING, "heal@2"]);
  assert.equal(peers[1]?.heard[1].id, "c3", "under the same name, so that it is done once");
  socket.close();
});

test("commands given while the line is down wait for it", () => {
  const { socket, peers } = stand();
  socket.add("heal@1");
  peers[0]?.open();
  assert.deepEqual(peers[0]?.heard.map((one) => one.open ?? one.add), [OPENING, "heal@1"]);
  socket.close();
});

test("opening another run makes everything before it void", () => {
  const pending = [{ id: "c1", add: "heal@1" }];
  assert.deepEqual(queued(pending, { id: "c2", open: OPENING }), [{ id: "c2", open: OPENING }]);
  assert.equal(queued(pending, { id: "c2", add: "heal@2" }).length, 2);
});

test("a refusal names its command, which is not sent again", () => {
  const { socket, peers, told } = stand();
  peers[0]?.open();
  socket.add("bad");
  peers[0]?.say({ refusal: { id: "c2", code: "Malformed", sentence: "", hint: "" } });
  assert.deepEqual(told.at(-1), ["refusal", "Malformed", "c2"]);
  assert.equal(socket.pending(), 1);
  socket.close();
});

test("a line that says nothing is asked, then given up", () => {
  const { socket, peers, told } = stand();
  peers[0]?.open();
  mock.timers.tick(16_000);
  assert.equal(peers[0]?.heard.at(-1)?.ping, true);
  mock.timers.tick(8_000);
  mock.timers.tick(500);
  assert.deepEqual(told.at(-1), ["link", "connecting"]);
  assert.equal(peers.length, 2);
  peers[0]?.say({ trace: {} });
  assert.ok(!told.some(([what]) => what === "trace"), "the old line is not listened to");
  socket.close();
});

test("a hidden page, whose timers run once a minute, disconnects only after an unanswered ping", (t) => {
  const interval = t.mock.method(globalThis, "setInterval", () => undefined);
  const { socket, peers } = stand();
  const heartbeat = /** @type {() => void} */ (interval.mock.calls[0]?.arguments[0]);
  interval.mock.restore();
  peers[0]?.open();
  for (const answered of [true, true, false]) {
    mock.timers.tick(60_000);
    heartbeat();
    assert.equal(peers[0]?.readyState, 1);
    assert.equal(peers[0]?.heard.pop()?.ping, true);
    if (answered) peers[0]?.say({ pong: {} });
  }
  mock.timers.tick(60_000);
  heartbeat();
  assert.equal(peers[0]?.readyState, 3);
  socket.close();
});

test("waiting doubles, has jitter, and is longer where the server is full", () => {
  assert.equal(backoff(0, 0, 1006), 200);
  assert.ok(backoff(0, 0.99, 1006) < 400);
  assert.ok(backoff(30, 0.99, 1006) <= 15_000);
  assert.ok(backoff(0, 0, 4503) >= 5_000);
  assert.ok(backoff(0, 0, 4429) >= 5_000);
});

test("faults of the server and traces are handed on", () => {
  const { socket, peers, told } = stand();
  peers[0]?.open();
  peers[0]?.say({ hello: { wire: 1, limits: {} } });
  peers[0]?.say({ error: { revision: 1, sentence: "s", scenario: "x/" } });
  peers[0]?.say({ trace: { revision: 1 } });
  assert.deepEqual(told.slice(-2).map(([what]) => what), ["fault", "trace"]);
  socket.close();
});

/** A socket whose run has arrived, and which has just sent a change. */
function afterChange() {
  const silences = [];
  const { socket, peers } = stand({ onSilence: (silent) => silences.push(silent) });
  peers[0].open();
  peers[0].say({ ack: { id: "c1", revision: 1 } });
  peers[0].say({ trace: { done: true } });
  socket.add("heal@1");
  return { socket, peers, silences };
}

/** @param {number} ms */
function wait(ms) {
  for (let passed = 0; passed < ms; passed += 100) mock.timers.tick(100);
}

test("a change that is not answered in two seconds is sent on a new connection", () => {
  const { socket, peers, silences } = afterChange();
  wait(1_900);
  assert.deepEqual([peers.length, silences], [1, []]);
  wait(100);
  assert.deepEqual([peers.length, silences], [2, [true]]);
  peers[1].open();
  peers[1].say({ hello: {} });
  assert.deepEqual(peers[1].heard.map((one) => one.open ?? one.add), [OPENING, "heal@1"]);
  assert.equal(peers[0].readyState, 3);
  socket.close();
});

test("a run that stops arriving half-way is noticed too, and a failed second connection is tried again", () => {
  const { socket, peers, silences } = afterChange();
  peers[0].say({ ack: { id: "c2", revision: 2 } });
  peers[0].say({ trace: { done: false } });
  wait(2_000);
  peers[1].drop();
  wait(2_000);
  assert.deepEqual([peers.length, silences], [3, [true]]);
  socket.retry();
  assert.deepEqual(peers.map(({ readyState }) => readyState), [1, 3, 3, 0]);
  socket.close();
  assert.equal(peers[3].readyState, 3);
});

test("a slow server keeps its connection, and is not asked for the run again", () => {
  const { socket, peers, silences } = afterChange();
  wait(5_000);
  peers[1].open();
  peers[0].say({ ack: { id: "c2", revision: 2 } });
  peers[0].say({ trace: { done: true } });
  wait(5_000);
  assert.deepEqual(silences, [true, false]);
  assert.deepEqual(peers.map(({ readyState }) => readyState), [1, 3]);
  assert.deepEqual(peers[1].heard, []);
  socket.close();
});

test("a long command is no silence while pings are answered, here with a round trip of 0.8 s", () => {
  const { socket, peers, silences } = afterChange();
  for (let round = 0; round < 10; round += 1) {
    wait(1_800);
    assert.equal(peers[0].heard.pop().ping, true);
    peers[0].say({ pong: {} });
  }
  assert.deepEqual([peers.length, silences], [1, []]);
  socket.close();
});
