import assert from "node:assert/strict";
import { test } from "node:test";

import { faultsSince } from "../../../static/js/interventions/latest-faults.js";
import { viewAt } from "../stage.js";

const playhead = (count, changes) => {
  const { story, now } = viewAt(count);
  return { story, count, tick: now.at, scenario: `x/?n=3&do=${changes.join("&do=")}` };
};

test("faults and repairs count at their ticks, and requests stay", () => {
  const all = ["traitor:2:flip", "crash:3@2", "request:1:elect@3", "cut:1~2@3", "pause:1@4-9", "heal@8"];
  assert.deepEqual(faultsSince(playhead(14, all), 3), ["cut:1~2@3", "pause:1@4-9", "heal@8"]);
  assert.deepEqual(faultsSince(playhead(14, all), 8), ["heal@8"]);
});

test("a fault that names a message counts at the message's last event before the playhead", () => {
  const all = ["drop:1~3.Order", "crash:1@1~2.Order", "delay:2~1.Order:3"];
  assert.deepEqual(faultsSince(playhead(14, all), 4), ["drop:1~3.Order", "delay:2~1.Order:3"]);
  assert.deepEqual(faultsSince(playhead(8, all), 3), ["delay:2~1.Order:3"]);
});
