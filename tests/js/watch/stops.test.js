import assert from "node:assert/strict";
import { test } from "node:test";
import { positionAfter } from "../../../static/js/watch/move.js";
import { currentIndex, decisiveCount, endOf, stopsOf } from "../../../static/js/watch/stops.js";

/** Two events in each of the ticks 0 to 9. */
const EVENTS = Array.from({ length: 20 }, (_, seq) => ({ kind: "timer-fired", at: seq >> 1 }));
const moment = (sort, seq) => ({ key: `${seq >> 1}${sort[0]}`, sort, seq, tick: seq >> 1, count: (seq | 1) + 1 });
const state = (more) => ({ count: 8, spoilers: false, notes: new Map(), trace: { events: EVENTS }, ...more });

test("an outcome stops with its tick, and a fault one tick later", () => {
  assert.deepEqual(stopsOf([moment("outcome", 2), moment("fault", 8)], EVENTS, 20), [4, 12]);
});

test("no stop shows the next moment, or passes the end", () => {
  const moments = [moment("fault", 4), moment("fault", 5), moment("violation", 7), moment("request", 10)];
  const stops = stopsOf(moments, EVENTS, 11);
  assert.deepEqual(stops, [5, 7, 8, 11]);
  assert.deepEqual(
    stops.map((stop) => currentIndex(moments, stop)),
    [0, 1, 2, 3],
  );
});

test("Watch ends at the playhead, unless the reader would miss a moment", () => {
  const later = [moment("outcome", 12)];
  assert.equal(endOf(state(), later), 8);
  assert.equal(endOf(state({ spoilers: true }), later), 20);
  assert.equal(endOf(state({ notes: new Map([["6o", "Look"]]) }), later), 20);
  assert.equal(endOf(state(), [moment("fault", 12)]), 20);
});

test("a long move arrives as early as one that is ten times shorter, and never passes its stop", () => {
  const times = Array.from({ length: 1000 }, (_, seq) => 100 * (seq + 1));
  for (const to of [90, 900]) {
    assert.equal(positionAfter(times, 0, to, 1_500).count, to / 2);
    assert.deepEqual(positionAfter(times, 0, to, 3_001), { count: to, fraction: 0 });
  }
  assert.deepEqual(positionAfter([5, 5, 5], 1, 2, 0), { count: 2, fraction: 0 });
});

test("the decisive ticks end with the result or soon after the newest fault, but never after the playhead", () => {
  const fault = moment("fault", 4);
  assert.equal(decisiveCount([fault, moment("note", 16)], EVENTS, 20), 10);
  assert.equal(decisiveCount([fault, moment("outcome", 12)], EVENTS, 20), 14);
  assert.equal(decisiveCount([fault, moment("violation", 6), moment("fault", 14)], EVENTS, 20), 8);
  assert.equal(decisiveCount([fault, moment("outcome", 12)], EVENTS, 7), 7);
});
