import assert from "node:assert/strict";
import { test } from "node:test";

import { untilNeeded } from "../../../static/js/player/live.js";
import { createHostWatch, extensionNeeded } from "../../../static/js/room/projector/extend-run.js";

const scenario = "x/?seed=1&live=1&do=crash:1@3";
/** One event in each tick, so a count is a tick. @type {any} */
const trace = {
  header: { text: scenario, live: true, until: 40 },
  events: Array.from({ length: 40 }, (_, seq) => ({ at: seq + 1 })),
  done: true,
  report: { end: { reason: "horizon" } },
};
/** @returns {any} */
const room = (until = 40, playing = true) => ({ scenario, until, playhead: { playing } });

test("a projector asks for the same extension as a host, but later", () => {
  assert.equal(untilNeeded(trace, 31, 1), 60);
  assert.equal(extensionNeeded({ trace, count: 35, speed: 1 }, room()), null);
  assert.equal(extensionNeeded({ trace, count: 36, speed: 1 }, room()), "x/?seed=1&live=1&until=60&do=crash:1@3");
});

test("a projector does not extend a room that is paused or has been extended", () => {
  assert.equal(extensionNeeded({ trace, count: 40, speed: 1 }, room(40, false)), null);
  assert.equal(extensionNeeded({ trace, count: 40, speed: 1 }, room(60)), null);
});

test("a projector extends a run for five minutes after the host's page has last changed it", () => {
  const host = createHostWatch();
  const isAwayAfterChange = (minute) => host.isAway({ at: minute }, minute * 60_000);
  const extend = (minute) => {
    host.asked();
    return isAwayAfterChange(minute);
  };
  assert.equal(isAwayAfterChange(10), false);
  assert.deepEqual([11, 14, 15].map(extend), [false, false, true]);
  assert.equal(isAwayAfterChange(20), false);
  assert.deepEqual([24, 25].map(extend), [false, true]);
});
