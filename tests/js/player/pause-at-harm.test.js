import assert from "node:assert/strict";
import { test } from "node:test";

import { createPauseAtHarm } from "../../../static/js/player/pause-at-harm.js";
import { createStore } from "../../../static/js/store.js";

const FINE = { word: "" };
const WAITING = { word: "Waiting", kind: [""], broken: [] };
const broken = (...names) => ({ word: "Broken", kind: [""], broken: names });
const lost = (...kind) => ({ word: "Lost", kind, broken: [] });

/** A run of 20 ticks with two events each. `situations` has those of the first event, or of both, by tick. */
function runWith(situations) {
  const events = [];
  for (let at = 0; at < 20; at += 1) {
    const [first, second] = [situations[at] ?? []].flat();
    events.push({ at, situation: first }, { at, situation: second });
  }
  const store = createStore({ trace: { events, done: true }, count: 0, tick: 0, scenario: "a", hidesSituation: false });
  let isPaused = false;
  const harm = createPauseAtHarm(store, { isShown: () => true, pause: () => (isPaused = true) });
  const seek = (tick) => store.set({ count: 2 * tick + 2, tick });

  function act({ isFault = true, goesBackTo = store.get().tick } = {}) {
    harm.expect({ isFault });
    seek(goesBackTo);
    harm.update();
  }

  /** Returns the tick at which the run pauses, or null. */
  async function play() {
    isPaused = false;
    await null;
    while (!isPaused && store.get().tick < 19) {
      seek(store.get().tick + 1);
      await null;
    }
    return isPaused ? store.get().tick : null;
  }

  return { store, harm, seek, act, play };
}

test("only an action makes the run pause, and only at the first harm", async () => {
  const situations = { 3: WAITING, 5: broken("agreement"), 8: broken("agreement", "validity") };
  assert.equal(await runWith(situations).play(), null);
  const run = runWith(situations);
  run.act();
  assert.equal(await run.play(), 5);
  assert.equal(await run.play(), null);
});

test("a harm that is over within its tick does not pause the run", async () => {
  const run = runWith({ 3: [lost("write"), FINE], 6: lost("write") });
  run.act();
  assert.equal(await run.play(), 6);
});

test("a harm that is on the screen at the action is not new, also at more nodes", async () => {
  const run = runWith({ 1: lost("write", "s1"), 4: lost("write", "s1", "s2"), 9: broken("agreement") });
  run.seek(2);
  run.act();
  assert.equal(await run.play(), 9);
});

test("a harm that returns is new after a fault, but not after a request", async () => {
  for (const isFault of [false, true]) {
    const run = runWith({ 2: broken("accuracy"), 4: FINE, 7: broken("accuracy") });
    run.act();
    await run.play();
    run.seek(5);
    run.act({ isFault });
    assert.equal(await run.play(), isFault ? 7 : null);
  }
});

test("after a change of the past, the run pauses at the harm that was on the screen", async () => {
  const run = runWith({ 6: broken("agreement") });
  run.seek(10);
  run.act({ goesBackTo: 3 });
  assert.equal(await run.play(), 6);
});

test("another run and a question end the watch, but a request that Parley adds does not", async () => {
  const pausesAfter = (change) => {
    const run = runWith({ 6: broken("agreement") });
    run.act();
    change(run);
    run.harm.update();
    return run.play();
  };
  assert.equal(await pausesAfter(({ store }) => store.set({ scenario: "b" })), null);
  assert.equal(await pausesAfter(({ store }) => store.set({ hidesSituation: true })), null);
  const withRequest = ({ store, harm }) => {
    harm.expectRequest();
    store.set({ scenario: "b" });
  };
  assert.equal(await pausesAfter(withRequest), 6);
});
