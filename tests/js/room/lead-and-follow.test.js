import assert from "node:assert/strict";
import { test } from "node:test";

import { createPlayback } from "../../../static/js/player/playback.js";
import { createFollower } from "../../../static/js/room/lead-and-follow.js";
import { createStore } from "../../../static/js/store.js";

const scenario = "raft/?n=3&seed=1&live=1";
const until = 40;

test("a follower goes to a playhead among events that have arrived but are not drawn yet", async () => {
  const events = [{ at: 0 }, { at: 1 }];
  const trace = { header: { text: scenario, live: true, until }, events, done: false };
  const store = createStore({ scenario, until, trace });
  const playback = createPlayback({ onMove() {}, onState() {} });
  const draw = () => playback.setTimes(events.map(({ at }) => at * 10));
  const stage = { store, playback, session: { seek: playback.seek }, setSpeed() {} };
  const follower = createFollower(stage, Date.now, assert.fail, () => {});
  draw();

  events.push({ at: 2 }, { at: 3 }, { at: 4 });
  follower.follow({ scenario, until, curtain: null, playhead: { count: 4, playing: false, speed: 1, at: 0 } });
  store.set({ trace: { ...trace } });
  draw();
  await Promise.resolve();
  assert.equal(playback.count, 4);
});
