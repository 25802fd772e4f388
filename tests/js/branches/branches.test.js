import assert from "node:assert/strict";
import { afterEach, beforeEach, mock, test } from "node:test";

import { presetToCompare } from "../../../static/js/branches/start.js";
import { loadRun } from "../../../static/js/branches/load-run.js";
import { createLongRun } from "../../../static/js/player/long-run.js";
import { addressOf } from "../../../static/js/player/undo-history.js";
import { readOther, sameMomentIn, writeFragment } from "../../../static/js/player/opening-position.js";
import { acknowledged, flip, refused } from "../../../static/js/player/session.js";
import { differences, shortIntervention } from "../../../static/js/text/run-names.js";
import { wire } from "../peer.js";
import { load } from "../runs.js";

const ROOT = "x/?n=4&seed=1";
const A = `${ROOT}&do=drop:1~3.Order`;
const B = `${ROOT}&do=crash:2@5&do=drop:1~3.Order`;

test("a run is named by what it has otherwise", () => {
  assert.deepEqual(differences(ROOT, A), ["no drop Order 1→3"]);
  assert.deepEqual(differences(B, ROOT), ["crash 2 at tick 5", "drop Order 1→3"]);
});

test("every intervention of the grammar has a few words", () => {
  const words = {
    "drop:1~3.Order.2*2": "drop Order 2 1→3",
    "delay:1~3.Order:5": "delay Order 1→3 by 5",
    "deliver:1~3.Order@9": "deliver Order 1→3 at tick 9",
    "copy:1~3.Order:2": "duplicate Order 1→3",
    "say:1~3.Order:value=retreat": "Order 1→3 says retreat",
    "say:1~3.Order:nothing": "Order 1→3 says nothing",
    "crash:5@5~2.Coordinator": "crash 5 after Coordinator 5→2",
    "pause:2@5-9": "pause 2 at tick 5-9",
    "traitor:2:flip": "traitor 2 flip",
    "traitor:2:flip@4": "traitor 2 flip at tick 4",
    "cut:1,2/3@4": "partition 1,2|3 at tick 4",
    "hold:1~2@4": "delay across 1→2 at tick 4",
    "heal@9": "heal at tick 9",
    "fire:2.answer.3@7": "fire 2 answer at tick 7",
    "choose:a.key:2": "choose a.key 2",
    "request:2:want@3": "ask 2 want at tick 3",
    "unheard:of": "unheard:of",
  };
  for (const [text, short] of Object.entries(words)) assert.equal(shortIntervention(text), short);
});

test("a run's name has the titles of strategies, requests and timers", () => {
  const titles = {
    strategies: [{ name: "flip", title: "Says the opposite" }],
    roles: [{ requests: [{ name: "want", label: "Request the lock" }], timer_titles: { answer: "answer timeout" } }],
  };
  const nameOf = (change) => shortIntervention(change, titles);
  assert.equal(nameOf("traitor:2:flip@4"), "traitor 2 “Says the opposite” at tick 4");
  assert.equal(nameOf("request:2:want:key=a@3"), "ask 2 “Request the lock” at tick 3");
  assert.equal(nameOf("fire:2.answer.3@7"), "fire 2 “answer timeout” at tick 7");
});

test("a link carries two runs", () => {
  const link = addressOf(A, 3, "0123456789", B);
  assert.equal(link, `/${A.replace("~", "%7E")}#e=3&b=01234567&vs=n=4%26seed=1%26do=crash:2@5%26do=drop:1%7E3.Order`);
  assert.equal(readOther(link.split("#")[1] ?? "", A), B);
  assert.equal(readOther(`#vs=${encodeURIComponent(B.split("?")[1] ?? "")}`, A), B);
  assert.equal(writeFragment(null, "abc", "n=4"), "#vs=n=4");
  for (const none of ["", "#e=3", "#vs=", `#vs=n=4%26seed=1`]) {
    assert.equal(readOther(none, ROOT), null);
  }
});

test("a preset names the one it wants to be seen beside", () => {
  const presets = [{ name: "a", query: "x/?a" }, { name: "b", query: "x/?b", beside: "a" }];
  assert.equal(presetToCompare(presets, "x/?b"), "x/?a");
  assert.equal(presetToCompare(presets, "x/?a"), null);
  assert.equal(presetToCompare(presets, "x/?c"), null);
});

test("the same moment of another run is as far into the same tick", () => {
  const run = (/** @type {number[]} */ ticks, kind = "k") =>
    ticks.map((at) => /** @type {any} */ ({ at, kind, node: "1", text: "" }));
  const before = run([0, 0, 3, 3, 3, 5]);
  assert.equal(sameMomentIn({ events: before, count: 4 }, run([0, 0, 3, 3, 4])), 4, "nothing differs");
  const other = run([0, 2, 3, 3, 5], "l");
  assert.equal(sameMomentIn({ events: before, count: 4 }, other), 4);
  assert.equal(sameMomentIn({ events: before, count: 5 }, other), 4, "no further than the tick");
  assert.equal(sameMomentIn({ events: before, count: 6 }, run([0, 1], "l")), 2);
  assert.equal(sameMomentIn({ events: before, count: 0 }, other), 0);
});

beforeEach(() => mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] }));
afterEach(() => mock.timers.reset());

function another() {
  const { peers, connect } = wire();
  const run = loadRun("", A, { connect });
  const [peer] = peers;
  peer.open();
  return { peer, run };
}

test("another run comes through a socket that closes after it", async () => {
  const { peer, run } = another();
  assert.deepEqual(peer.heard[0].open, { scenario: A, have: 0, digest: "" });
  peer.say({ trace: { ...load("bully").frame, revision: 1 } });
  const { trace, story } = await run;
  assert.equal(story.length, trace.events.length);
  assert.equal(peer.readyState, 3);
});

test("what cannot be had says why, and the socket closes", async () => {
  for (const fail of [
    (/** @type {import("../peer.js").Peer} */ peer) =>
      peer.say({ refusal: { id: "c1", code: "Malformed", sentence: "No.", hint: "" } }),
    (/** @type {import("../peer.js").Peer} */ peer) => peer.say({ error: { revision: 1, sentence: "No.", scenario: A } }),
    () => mock.timers.tick(31_000),
  ]) {
    const { peer, run } = another();
    fail(peer);
    await assert.rejects(run, /No\.|did not come/);
    assert.equal(peer.readyState, 3);
  }
});

/** A session with all that flipping touches. @param {boolean} remembered */
function stage(remembered) {
  const { trace, story } = load("bully");
  const past = load("generals");
  /** @type {any[]} */
  const told = [];
  const note = (/** @type {string} */ word) => (/** @type {any[]} */ ...more) => {
    told.push([word, ...more]);
    return "c7";
  };
  const session = /** @type {any} */ ({
    trace, written: {}, ignoresUntil: "", untouched: true, draw: note("draw"), consequence: { abandon: () => undefined, follow: () => undefined },
    sent: [], queue: { isEmpty: () => true },
    address: { write: () => undefined, writeSoon: () => undefined, outdate: () => undefined, placeAhead: () => ({}) },
    parts: {
      store: { get: () => ({ trace, story, count: 4, missingViews: null, missingShort: null, whatif: { other: null } }), set: note("set") },
      memory: { get: () => (remembered ? past : undefined) },
      history: { push: note("push"), write: note("write"), current: () => "", canUndo: () => true,
        canRedo: () => false, settle: () => undefined, endPreview: () => undefined },
      playback: { pause: note("pause") },
      socket: { open: note("open"), reopen: note("reopen") },
    },
  });
  session.long = createLongRun(session.parts, () => session);
  return { session, past, told, words: () => told.map(([word]) => word).filter((word) => word !== "set") };
}

test("a remembered run is drawn before the server is asked", () => {
  const { session, past, told, words } = stage(true);
  flip(session, A);
  assert.deepEqual(words(), ["pause", "push", "draw", "open"]);
  assert.deepEqual(told.find(([word]) => word === "open")?.[1],
    { scenario: A, have: past.trace.events.length, digest: past.trace.digest });
  assert.equal(session.ignoresUntil, "c7");
  acknowledged(session, { id: "c6", revision: 3 });
  assert.equal(session.ignoresUntil, "c7", "another command's answer");
  acknowledged(session, { id: "c7", revision: 4 });
  assert.equal(session.ignoresUntil, "");
  assert.ok(session.trace.revision > 3 && session.trace.revision < 4, "older frames are not heard");
});

test("a run that is forgotten comes from the server", () => {
  const { session, told, words } = stage(false);
  flip(session, A);
  assert.deepEqual(words(), ["pause", "push", "open"]);
  assert.ok(told.some(([, patch]) => patch?.latestActions === null), "actions in another run share no tick");
  assert.equal(session.ignoresUntil, "");
});

test("a flip that came too fast is asked again", () => {
  const { session, words } = stage(true);
  flip(session, A);
  refused(session);
  mock.timers.tick(1_100);
  assert.equal(words().at(-1), "reopen");
});

test("a traitor that is switched off stops lying", () => {
  const root = "a/?do=traitor:2:split@3";
  assert.equal(differences(`${root}&do=traitor:2:person@9`, root).join(), "2 stops lying at tick 9");
});
