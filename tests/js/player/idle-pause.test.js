import assert from "node:assert/strict";
import { test } from "node:test";

import { createIdlePause, IDLE_MAX_MS } from "../../../static/js/player/idle-pause.js";
import { createStore } from "../../../static/js/store.js";

function playing({ mock: { timers } }, mayPause = () => true) {
  timers.enable({ apis: ["setInterval"] });
  const store = createStore({ scenario: "a/?live=1", until: 40, count: 0, speed: 1, playing: true });
  const idle = createIdlePause(store, {
    mayPause,
    pause: () => store.set({ playing: false }),
    resume: () => store.set({ playing: true }),
  });
  const after = (ms) => {
    timers.tick(ms);
    const { playing, pausedIdle } = store.get();
    return [playing ? "plays" : "paused", ...(pausedIdle ? ["notice"] : [])].join(", ");
  };
  return { store, idle, after };
}

test("a run that only plays and grows pauses after five minutes", (context) => {
  const { store, after } = playing(context);
  assert.equal(after(5 * 60_000 - 1), "plays");
  store.set({ until: 60, count: 9 });
  assert.equal(after(1), "paused, notice");
});

test("Play and a change of the run continue it for another five minutes", (context) => {
  const { store, after } = playing(context);
  assert.equal(after(IDLE_MAX_MS), "paused, notice");
  for (const action of [{ playing: true }, { scenario: "a/?live=1&do=heal@9" }]) {
    store.set(action);
    assert.equal(after(IDLE_MAX_MS - 1), "plays");
    assert.equal(after(1), "paused, notice");
  }
});

test("an action while the run plays starts the five minutes anew", (context) => {
  const { store, idle, after } = playing(context);
  for (const act of [() => store.set({ scenario: "b/?live=1" }), () => store.set({ speed: 2 }), idle.restart]) {
    assert.equal(after(IDLE_MAX_MS - 1), "plays");
    act();
  }
  assert.equal(after(IDLE_MAX_MS - 1), "plays");
});

test("after seeking, the pause is the user's and a change does not end it", (context) => {
  const { store, after } = playing(context);
  after(IDLE_MAX_MS);
  store.set({ count: 3 });
  store.set({ scenario: "a/?live=1&do=heal@9" });
  assert.equal(after(IDLE_MAX_MS), "paused");
});

test("a run plays on for as long as it may not be paused", (context) => {
  let follows = true;
  const { after } = playing(context, () => !follows);
  assert.equal(after(3 * IDLE_MAX_MS), "plays");
  follows = false;
  assert.equal(after(IDLE_MAX_MS), "paused, notice");
});
