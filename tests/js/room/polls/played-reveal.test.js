import assert from "node:assert/strict";
import { test } from "node:test";

import { createPlayback } from "../../../../static/js/player/playback.js";
import { createRevealingFollower } from "../../../../static/js/room/polls/played-reveal.js";
import { createStore } from "../../../../static/js/store.js";

const scenario = "bully/?n=3";
const [ASKED, ANSWER] = [2, 20];
const revealedAt = (count) => ({
  scenario,
  until: 0,
  curtain: null,
  playhead: { count, playing: false, speed: 1, at: 0 },
  question: { number: 7, phase: "reveal", count: ASKED },
});

/** A page at this count that hears of the reveal. At speed 1, each event takes a second. */
async function hearingAt(count) {
  const events = Array.from({ length: 40 }, (_, at) => ({ at }));
  const times = () => events.map(({ at }) => at * 64);
  const store = createStore({ scenario, count, speed: 1, trace: { header: { text: scenario }, events, done: true } });
  const playback = createPlayback({
    onMove: (next) => store.set({ count: next }),
    onState: (playing) => store.set({ playing }),
    frame: () => () => {},
    clock: () => 0,
  });
  playback.setTimes(times());
  const seek = (next) => playback.step(next - playback.count);
  const stage = { store, playback, session: { seek }, diagram: { times }, setSpeed() {} };
  const told = [];
  const follower = createRevealingFollower(stage, Date.now, assert.fail, () => {}, told.push.bind(told));
  await follower.follow(revealedAt(ANSWER));
  return { follower, playback, told, shown: () => [playback.count, playback.playing, follower.settled()] };
}

test("a long reveal plays faster, and stops exactly at the answer", async () => {
  const { follower, playback, told, shown } = await hearingAt(ASKED);
  follower.follow(revealedAt(ANSWER));
  assert.deepEqual(shown(), [ASKED, true, false]);
  await playback.skip(10_000);
  assert.deepEqual([shown(), told, playback.speed], [[ANSWER, false, true], [true, false], 1]);
});

test("a reveal ends when the teacher pauses it or goes elsewhere", async () => {
  const [host, phone] = [await hearingAt(ASKED), await hearingAt(ASKED)];
  host.playback.pause();
  phone.follower.follow(revealedAt(5));
  assert.deepEqual(host.shown(), [ASKED, false, true]);
  assert.deepEqual(phone.shown(), [5, false, true]);
});

test("a latecomer sees the answer immediately", async () => {
  const { shown, told } = await hearingAt(0);
  assert.deepEqual([shown(), told], [[ANSWER, false, true], []]);
});
