import assert from "node:assert/strict";
import { test } from "node:test";

import { countdownsOf, timeLeft } from "../../../static/js/run/countdowns.js";
import { stateAt } from "../../../static/js/run/state.js";
import { traceOf } from "../runs.js";

test("a node shows its earliest deadline, whatever firing is scripted", () => {
  const set = (timer, deadline, due = deadline) => ({
    kind: "timer-set",
    node: timer[0],
    timer,
    due,
    countdown: { deadline, longest: 20 },
  });
  const trace = traceOf([
    set("1.a", 15),
    set("1.b", 12),
    set("2.a", 18, 1),
    { ...set("3.a", 2), countdown: undefined },
  ]);
  const countdowns = countdownsOf(stateAt(trace, 4));
  assert.deepEqual(
    countdowns.map(({ timer }) => timer),
    ["1.b", "2.a"],
  );
  assert.deepEqual(timeLeft(countdowns[0], 9.5), { ticks: 3, share: 0.125 });
  assert.deepEqual(timeLeft(countdowns[0], 13), { ticks: 0, share: 0 });
});

test("a slow clock moves the deadline and keeps the share of the ring", () => {
  const events = [
    { at: 2, kind: "timer-set", node: "s", timer: "s.flush", due: 12, countdown: { deadline: 12, longest: 10 } },
    { at: 6, kind: "clock-changed", node: "s", speed: 25, dues: { "s.flush": 30 } },
  ];
  const ringAfter = (count) => countdownsOf(stateAt({ events }, count))[0];
  assert.deepEqual(timeLeft(ringAfter(1), 6), { ticks: 6, share: 0.6 });
  assert.deepEqual(timeLeft(ringAfter(2), 6), { ticks: 24, share: 0.6 });
});
