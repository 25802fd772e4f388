import assert from "node:assert/strict";
import { test } from "node:test";

import { readChoice } from "../../../static/js/compare/costs/measured.js";
import { costsOf, headline } from "../../../static/js/compare/costs/sentences.js";
import { rowAt, sharedStops } from "../../../static/js/compare/costs/time-scale.js";

/** With f = 2, a command needs twice the messages. Without `leader`, the protocol has none. */
function row(title, delays, messages, leader) {
  const change = leader ? { delays: 1, messages: leader } : null;
  const runs = { 1: { size: 3, delays, messages }, 2: { size: 5, delays, messages: 2 * messages } };
  return {
    title,
    lacks: leader ? "" : "leader",
    workloads: { command: { runs }, leader: { runs: { 1: change, 2: change } } },
  };
}
const A = row("A", 3, 24, 12);

test("the headline says why a protocol replaces no leader, also if neither does", () => {
  const inTurns = (title) => ({ ...row(title, 4, 24), lacks: "view change" });
  const beside = (other) => headline([inTurns("B"), other], { workload: "leader", f: "1" });
  assert.equal(beside(A), "B has no view change, A replaces a leader with 12 messages");
  assert.equal(beside(inTurns("C")), "Neither B nor C has a view change");
  assert.equal(beside(row("C", 180, 14)), "B has no view change, C no leader");
});

test("the headline follows from the numbers, whichever side a protocol is on", () => {
  for (const [workload, other, expected] of [
    ["command", row("B", 6, 18), "A needs fewer delays, B fewer messages"],
    ["command", row("B", 2, 4), "B needs fewer delays and messages than A"],
    ["command", row("B", 3, 27), "A is as fast as B, with fewer messages"],
    ["command", row("B", 4, 24), "A needs fewer delays than B, and as many messages"],
    ["leader", row("B", 6, 18, 2), "B replaces a leader with fewer messages than A"],
    ["leader", row("B", 180, 14), "B has no leader, A replaces one with 12 messages"],
  ]) {
    assert.equal(headline([A, other], { workload, f: "1" }), expected);
    assert.equal(headline([other, A], { workload, f: "1" }), expected);
  }
  const same = [A, row("B", 3, 24, 12)];
  assert.equal(headline(same, { workload: "command", f: "1" }), "A and B cost the same for one command");
  assert.equal(headline(same, { workload: "leader", f: "1" }), "A and B both replace a leader with 12 messages");
});

test("the bars show the chosen f, and the other one for comparison", () => {
  const costs = costsOf([A, { ...row("B", 180, 14), streamShare: "half" }], "2");
  assert.deepEqual(
    costs.map(({ values }) => values.join()),
    ["3,180", "48,28", "12,", "24,14"],
  );
  assert.deepEqual(
    [costs[3].title, costs[3].text],
    ["With f = 1 instead", "Messages for one command. Both have 3 nodes."],
  );
  assert.match(costs[1].text, /nodes\. Pipelined, B needs half of its messages\.$/);
});

test("a bad value is named, and the other key keeps its value", () => {
  assert.deepEqual(readChoice("", A), { choice: { workload: "command", f: "1" }, problem: "" });
  assert.deepEqual(readChoice("?workload=leader&f=3", A), {
    choice: { workload: "leader", f: "1" },
    problem: "In the link, f must be 1 or 2, not “3”. You see f=1.",
  });
  assert.match(readChoice("?workload=constructor&f=2", A).problem, /command or leader/);
});

test("a query that a chat program has changed makes the same choice", () => {
  for (const query of ["?workload=leader&f=2.", "?workload=leader&amp;f=2)", "?workload%3Dleader%26f%3D2"]) {
    assert.deepEqual(readChoice(query, A), { choice: { workload: "leader", f: "2" }, problem: "" }, query);
  }
});

test("the time scale shortens only waits in which neither run has a message in flight", () => {
  const run = (delays, ...flights) => ({ delays, arrows: flights.map((times) => ["a", "b", ...times, "Kind"]) });
  const stops = sharedStops([run(3, [0, 1], [1, 3]), run(180, [0, 1], [179, 180])]);
  assert.deepEqual(
    stops.map(({ delay, wait }) => `${delay}:${wait}`),
    ["0:0", "1:0", "3:0", "179:176", "180:0"],
  );
  assert.equal(rowAt(stops, 1.5), 2);
  assert.ok(rowAt(stops, 4) < 5);
});
