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

/** Returns a function that extends the room by 20 ticks in a minute, with so many ticks left to play. */
function watchedRoom() {
  const isHostAway = createHostWatch();
  const events = Array.from({ length: 1000 }, (_, seq) => ({ at: seq + 1 }));
  let until = 40;
  return (minute, left, text = scenario) => {
    const playhead = { at: minute, count: until - left, speed: 1, playing: true };
    until += 20;
    return isHostAway({ scenario: text, until, playhead }, events, minute * 60_000);
  };
}
const [BY_HOST, BY_PROJECTOR] = [9, 4];

test("projectors extend a run for five minutes after the host's page, whichever of them asks", () => {
  const extend = watchedRoom();
  assert.equal(extend(10, BY_HOST), false);
  assert.deepEqual(
    [11, 14, 15].map((minute) => extend(minute, BY_PROJECTOR)),
    [false, false, true],
  );
  assert.equal(extend(20, BY_HOST), false);
  assert.deepEqual(
    [24, 25].map((minute) => extend(minute, BY_PROJECTOR)),
    [false, true],
  );
});

test("an action of the host at the end of the run starts the five minutes anew", () => {
  const extend = watchedRoom();
  extend(10, BY_HOST);
  assert.equal(extend(15, BY_PROJECTOR, `${scenario}&do=recover:1@60`), false);
});

test("a projector that has missed changes does not take the host for absent", () => {
  const extend = watchedRoom();
  extend(10, BY_HOST);
  assert.equal(extend(30, -200), false);
});
