import assert from "node:assert/strict";
import { test } from "node:test";

import { layout } from "../../../static/js/diagram/layout/layout.js";
import { readStory } from "../../../static/js/run/messages-and-faults.js";
import { delivered, sent, traceOf } from "../runs.js";

function liveRun() {
  const trace = traceOf([sent("1~2.Ping", 0), delivered("1~2.Ping", 1), sent("2~3.Ping", 1)]);
  trace.header.live = true;
  return { trace, story: readStory(trace) };
}

test("an extension keeps the layout and completes the arrow that was in flight", () => {
  const { trace, story } = liveRun();
  const before = layout(trace, story, { width: 800 });
  trace.events.push(delivered("2~3.Ping", 3));
  const after = layout(trace, readStory(trace, story), { width: 800 }, before);
  assert.equal(after.byKey.get("message 1~2.Ping"), before.byKey.get("message 1~2.Ping"));
  assert.equal(after.byKey.get("message 2~3.Ping").y1, after.scale.y[3]);
});

test("the past that was left out is laid out when it is needed, at the same heights", () => {
  const { trace, story } = liveRun();
  const recent = layout(trace, story, { width: 800, first: 3 });
  assert.deepEqual([...recent.byKey.keys()], ["message 2~3.Ping"]);
  const whole = layout(trace, story, { width: 800, first: 0 }, recent);
  assert.ok(whole.byKey.has("message 1~2.Ping"));
  assert.deepEqual(whole.scale.times, recent.scale.times);
});

test("scrolling up in a long run does not compute its heights again", () => {
  const ping = (_, tick) => [sent(`1~2.Ping.${tick}`, tick), delivered(`1~2.Ping.${tick}`, tick + 1)];
  const trace = traceOf(Array.from({ length: 300 }, ping).flat());
  trace.header.live = true;
  const story = readStory(trace);
  const recent = layout(trace, story, { width: 800, first: 580 });
  const more = layout(trace, story, { width: 800, first: 500 }, recent);
  assert.equal(more.scale.ticks[0], recent.scale.ticks[0]);
  assert.deepEqual(more.scale.times, layout(trace, story, { width: 800 }).scale.times);
});
