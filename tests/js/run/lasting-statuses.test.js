import assert from "node:assert/strict";
import { test } from "node:test";

import { periodAt, periodsOf } from "../../../static/js/run/lasting-statuses.js";

const becomes = (at, name, lasts, reason = "") => ({ at, node: "1", status: { name, lasts, reason } });
const EVENTS = [
  becomes(0, "follower", ""), becomes(2, "candidate", "waiting", "1 vote"), { at: 3, node: "2" },
  becomes(4, "candidate", "waiting", "2 votes"), becomes(7, "leader", "holding"), { at: 9, node: "1", status: null },
];

test("a period outlasts a new reason and ends with another status or none, also in a growing run", () => {
  const growing = EVENTS.slice(0, 3);
  const spans = () => periodsOf(growing).map(({ from, to }) => [from, to]);
  assert.deepEqual(spans(), [[1, null]]);
  growing.push(...EVENTS.slice(3));
  assert.deepEqual(spans(), [[1, 4], [4, 5]]);
});

test("at the playhead, a period tells neither its end nor a later reason", () => {
  const [period] = periodsOf(EVENTS);
  assert.deepEqual(periodAt(period, EVENTS, 3), { status: EVENTS[1].status, over: false, ticks: 1 });
  assert.deepEqual(periodAt(period, EVENTS, 6), { status: EVENTS[3].status, over: true, ticks: 5 });
});
