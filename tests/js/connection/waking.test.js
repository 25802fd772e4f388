import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";

import { createStageSocket } from "../../../static/js/connection/stage-socket.js";
import { createRoomSocket } from "../../../static/js/room/socket.js";
import { CLOSE_CODES } from "../../../static/js/wire.js";
import { wire } from "../peer.js";

const WAYS_TO_WAKE = {
  visible: () => document.dispatchEvent(new Event("visibilitychange")),
  restored: () => window.dispatchEvent(Object.assign(new Event("pageshow"), { persisted: true })),
  online: () => window.dispatchEvent(new Event("online")),
  "clock jump": () => {
    now += 120_000;
    wait(500);
  },
};
const wake = WAYS_TO_WAKE.visible;
const ignore = () => undefined;
let now = 0;

function wait(ms) {
  for (let passed = 0; passed < ms; passed += 100) {
    now += 100;
    mock.timers.tick(100);
  }
}

beforeEach(() => {
  Object.assign(globalThis, { window: new EventTarget(), document: new EventTarget() });
  mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  mock.method(Date, "now", () => now);
});
afterEach(() => mock.reset());

const lastId = (peer) => peer.heard.at(-1).id;
const welcome = (peer, more) => peer.say({ welcome: { id: lastId(peer), now, limits: {}, ...more } });

/** A phone that has joined a room. */
function phone() {
  const { peers, connect } = wire();
  const shown = {};
  const keep = (name) => (value) => Object.assign(shown, { [name]: value });
  const socket = createRoomSocket({
    connect,
    hello: () => ({ token: "mine" }),
    onLink: keep("link"),
    onChecking: keep("checking"),
    onGame: keep("game"),
    onWelcome: ignore,
    onState: ignore,
    onOut: ignore,
    onRefusal: keep("refusal"),
  });
  peers[0].open();
  welcome(peers[0], { revision: 1, state: { revision: 1, game: 1 } });
  return { socket, peers, shown };
}

function stage(more) {
  const { peers, connect } = wire();
  createStageSocket({ connect, opening: () => ({}), onLink: ignore, onSilence: ignore, onTrace: ignore, ...more });
  return peers;
}

for (const [way, wakeUp] of Object.entries(WAYS_TO_WAKE)) {
  test(`${way}: a dead connection is replaced, with the same seat and the vote`, () => {
    const { socket, peers, shown } = phone();
    wakeUp();
    peers[0].say({ game: { received: "before the sleep" } });
    assert.equal(shown.checking, true);
    const vote = socket.command({ vote: {} });
    wait(500);
    peers[1].open();
    peers[1].say({ refusal: { id: lastId(peers[1]) } });
    assert.equal(peers[1].heard.at(-1).join.token, "mine");
    welcome(peers[1], { revision: 2 });
    assert.deepEqual([lastId(peers[1]), shown.link], [vote, "connecting"]);
    peers[1].say({ changes: { changes: [{ revision: 2, kind: "endgame", body: {} }] } });
    assert.deepEqual([shown.link, shown.game, shown.refusal], ["open", null, undefined]);
  });
}

test("waking ends a back-off, and replaces a handshake that hangs only once", () => {
  const { peers } = phone();
  peers[0].drop(CLOSE_CODES.full);
  wake();
  assert.equal(peers.length, 2);
  wake();
  wait(500);
  assert.deepEqual([peers.length, peers[1].readyState], [3, 3]);
  wait(10_000);
  assert.equal(peers.length, 3);
});

test("a slow connection keeps its place on a full server", () => {
  const { peers, shown } = phone();
  wake();
  wait(600);
  peers[1].open();
  peers[1].drop(CLOSE_CODES.full);
  peers[0].say({ pong: { id: lastId(peers[0]), now } });
  wait(10_000);
  assert.deepEqual([peers.length, peers[0].readyState, shown], [2, 1, { link: "open", checking: false }]);
});

test("waking connects neither a removed student nor a stage that rests", () => {
  const { peers } = phone();
  const resting = stage({ idle: true });
  peers[0].drop(CLOSE_CODES.forbidden);
  wake();
  wait(5_000);
  assert.deepEqual([peers.length, resting.length], [1, 0]);
});

test("a frame that takes four seconds gets its time on the third connection", () => {
  const peers = stage();
  for (const peer of peers) {
    assert.ok(peers.length <= 3);
    peer.open();
    peer.say({ hello: {} });
    wait(4_000);
  }
  assert.equal(peers.length, 3);
});
