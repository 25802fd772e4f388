import assert from "node:assert/strict";
import { test } from "node:test";

import { keyEvents, markPaths, sortOf } from "../../../static/js/run/key-events.js";
import { EVENTS } from "../stage.js";

test("key events are faults, decisions, violations and new rounds", () => {
  assert.deepEqual(EVENTS.map(sortOf).filter(Boolean),
    ["fault", "fault", "fault", "fault", "decision", "violation"]);
  assert.deepEqual(keyEvents(EVENTS), [1, 8, 10, 11, 12, 13, 14]);
});

test("the slider marks the end of each storyboard tick, or the violation in it", () => {
  const events = [{ at: 0 }, { at: 2 }, { at: 2 }, { at: 5, kind: "property-violated" }, { at: 5 }];
  assert.deepEqual(markPaths(events, [2, 5]), { storyboard: "M600 4V12", violation: "M800 0V12" });
});
