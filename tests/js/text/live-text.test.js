import assert from "node:assert/strict";
import { test } from "node:test";

import { takeFrame } from "../../../static/js/player/frame-buffer.js";
import { emptyTrace } from "../../../static/js/run/trace.js";
import { joinUntil, runOf, splitUntil } from "../../../static/js/text/live-text.js";

test("only a live run's text loses its until, and joining gives the same text again", () => {
  const live = "a/?seed=1&live=1&until=40&do=heal@1&do=heal@2";
  assert.deepEqual(splitUntil(live), { scenario: "a/?seed=1&live=1&do=heal@1&do=heal@2", until: 40 });
  const others = ["a/?seed=1&until=40", "a/?n=3&live=1&seed=1&until=40", "a/?seed=1"];
  for (const text of others) assert.deepEqual(splitUntil(text), { scenario: text, until: 0 });
  for (const text of [live, "a/?seed=1&live=1&until=7", ...others]) assert.equal(joinUntil(splitUntil(text)), text);
});

test("joining replaces the until of a run that is not live", () => {
  assert.equal(joinUntil({ scenario: "a/?seed=1&until=4&do=heal@1", until: 9 }), "a/?seed=1&until=9&do=heal@1");
});

test("an extension keeps the run's text, and is drawn even if it brings no event", () => {
  const intake = { trace: emptyTrace(), cost: 0 };
  const drawn = [];
  const hands = { gap: assert.fail, began() {}, draw: () => drawn.push(runOf(intake.trace)) };
  const frame = { revision: 1, keep: 0, events: [], digest: "d", done: true };
  const header = { text: "a/?seed=1&live=1&until=40", live: true, until: 40 };
  takeFrame(intake, { ...frame, header, until: 40 }, hands);
  takeFrame(intake, { ...frame, until: 60 }, hands);
  const scenario = "a/?seed=1&live=1";
  assert.deepEqual(drawn, [
    { scenario, until: 40 },
    { scenario, until: 60 },
  ]);
});
