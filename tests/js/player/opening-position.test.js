import assert from "node:assert/strict";
import { test } from "node:test";

import {
  bestCount, countAfterChange, countToShow, countWhenUntouched, readFragment, writeFragment,
} from "../../../static/js/player/opening-position.js";
import { EVENTS } from "../stage.js";

test("a fragment says the event and the digest, or nothing", () => {
  assert.deepEqual(readFragment("#e=17&b=1a2b3c4d"), { wanted: 17, digest: "1a2b3c4d" });
  const older = readFragment("#e=17&d=1a2b3c4d");
  assert.deepEqual(older, { wanted: 17, digest: "" }, "the older digest is not compared");
  assert.deepEqual(readFragment(""), { wanted: "best", digest: "" });
  assert.deepEqual(readFragment("#e=-1&b=xyz"), { wanted: "best", digest: "" });
  assert.equal(writeFragment(3, "abcdef0123"), "#e=3&b=abcdef01");
  assert.equal(writeFragment(3, ""), "#e=3");
  assert.equal(writeFragment(null, "abc"), "");
});

test("a run opens at its first violation, else before its end is told", () => {
  assert.equal(bestCount(EVENTS), EVENTS.length - 1);
  const calm = EVENTS.filter((event) => event.kind !== "property-violated");
  assert.equal(bestCount(calm), calm.length - 1);
  const broken = { at: 1, kind: "property-violated", node: null };
  const twice = [...calm.slice(0, 3), broken, broken, ...calm.slice(3)];
  assert.equal(bestCount(twice), 5, "violations of one moment are seen together");
  assert.equal(bestCount([broken]), 1);
  assert.equal(bestCount(EVENTS, 3), EVENTS.findIndex(({ at }) => at > 3), "the tick that is asked for");
  assert.equal(bestCount(EVENTS, 1e6), EVENTS.length - 1, "there is no such tick in this run");
  assert.equal(bestCount([]), 0);
});

test("a place that has not arrived yet is the last that has", () => {
  assert.equal(countToShow(99, EVENTS.slice(0, 4)), 4);
  assert.equal(countToShow({ events: EVENTS, count: 6 }, EVENTS.slice(0, 4)), 4);
});

test("a changed run keeps the place, the end or the tick", () => {
  assert.equal(countAfterChange(EVENTS, 9, 6), 6);
  assert.equal(countAfterChange(EVENTS, 3, EVENTS.length), "best");
  const stood = countAfterChange(EVENTS, 3, 9);
  assert.equal(countToShow(stood, structuredClone(EVENTS)), 9, "sent again, but nothing changed");
  const changed = EVENTS.map((event) => ({ ...event, text: `${event.text}!` }));
  assert.equal(countToShow(stood, changed), 10, "the end of tick 3");
});

test("a first change keeps the tick that a preset had asked for, unless it breaks something", () => {
  const calm = EVENTS.filter(({ kind }) => kind !== "property-violated");
  assert.equal(countToShow(countWhenUntouched(EVENTS, 4, 0), calm), bestCount(calm));
  const stood = countWhenUntouched(EVENTS, 4, 1);
  assert.equal(countToShow(stood, calm), countToShow({ events: EVENTS, count: 4 }, calm));
  assert.notEqual(countToShow(stood, calm), bestCount(calm));
  assert.equal(countToShow(stood, EVENTS), bestCount(EVENTS));
});
