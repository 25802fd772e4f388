import assert from "node:assert/strict";
import { test } from "node:test";

import { compareRuns } from "../../../static/js/branches/diff/diff.js";
import { readStory } from "../../../static/js/run/messages-and-faults.js";
import { emptyTrace } from "../../../static/js/run/trace.js";
import { otherCount } from "../../../static/js/sees/other-playhead.js";
import { withHuesOf } from "../../../static/js/sees/same-hues.js";
import { seenRun } from "../../../static/js/sees/seen-run.js";
import { sentencesOfTwo, sightsOf } from "../../../static/js/sees/sentences.js";
import { fateWord } from "../../../static/js/text/format.js";

function run(events, ids = ["a", "b", "c"]) {
  const header = { nodes: ids.map((id) => ({ id, title: id.toUpperCase(), role: "Node" })), do: [] };
  const trace = { ...emptyTrace(), header, events, done: true };
  return { trace, story: readStory(trace) };
}

function vote(from, to, value, { at = 0, took = 1, kind = "message-delivered", hue = 0, ...more } = {}) {
  const common = { message: `${from}~${to}.Vote`, from, to, body: { value }, text: "secret", ...more };
  return [
    { ...common, at, kind: "message-sent", node: from, arrow: { label: value, colour: value, hue, weight: "request" } },
    { ...common, at: at + took, kind, node: to },
  ];
}

const seenByA = (whole) => seenRun(whole, { id: "a", title: "A", description: null });
const TURNED = { at: 0, kind: "node-turned", node: "b", strategy: "twins", sides: [["c"], ["a"]], text: "" };
const TWIN = run([TURNED, ...vote("b_b", "a", "x")], ["a", "b", "b_b", "c"]);
const HONEST = run(vote("b", "a", "x"));

test("lies, verdicts, annotations and the contents of other nodes' messages are left out", () => {
  const annotations = { honest: { value: "secret" }, guilt: { text: "secret" }, marks: [{ label: "secret" }] };
  const verdict = { at: 2, kind: "property-violated", reason: "secret" };
  const seen = seenByA(run([...vote("b", "a", "x", annotations), ...vote("b", "c", "secret", { at: 1 }), verdict]));
  assert.doesNotMatch(JSON.stringify(seen.trace), /secret|lie/);
  assert.deepEqual(
    seen.story.messages.map(({ look }) => look.label),
    ["x", "hidden from A"],
  );
});

test("a twin looks like an honest node", () => {
  const [twin, honest] = [TWIN, HONEST].map((one) => JSON.stringify(seenByA(one).trace).replaceAll("b_b~", "b~"));
  assert.equal(twin, honest);
});

test("a sent message looks the same whether it is fast, slow or lost", () => {
  const [fast, ...others] = [{}, { took: 9 }, { kind: "message-dropped", by: "you" }].map((fate) =>
    seenByA(run(vote("a", "b", "x", fate))),
  );
  for (const { trace } of others) assert.deepEqual(trace, fast.trace);
  assert.equal(fateWord(fast.story.messages[0]), "");
});

test("a comparison lists only nodes that are honest in both runs, and they cannot tell the copies apart", () => {
  for (const pair of [
    [TWIN, HONEST],
    [HONEST, TWIN],
  ]) {
    assert.deepEqual(
      compareRuns(...pair, null).views.map(({ node, whole }) => `${node} ${whole}`),
      ["a true", "c true"],
    );
  }
});

test("a difference is told only once the playhead has reached it", () => {
  const runs = [TWIN, run(vote("b", "a", "y"))];
  const after = (count) =>
    sentencesOfTwo(
      "A",
      runs.map((one) => ({ count, sights: sightsOf(one, "a", null) })),
      0,
    );
  assert.equal(after(1)[0], "So far, A sees exactly the same in both runs.");
  assert.deepEqual(after(3), [
    "A sees the first difference at tick 1.",
    "In run A, A receives “x” from B. In run B, A receives “y” from B.",
  ]);
});

test("within a tick, the other run's playhead keeps step with the node", () => {
  const timing = (ticks, seqs) => ({ ticks, sights: seqs.map((seq) => ({ seq, at: ticks[seq] })) });
  const [own, other] = [timing([0, 1, 1, 1], [2, 3]), timing([0, 0, 1, 1, 1, 2], [2, 4])];
  assert.deepEqual(
    [0, 1, 2, 3, 4].map((count) => otherCount(own, other, count)),
    [0, 2, 2, 4, 5],
  );
});

test("a value gets the hue that it has in the other run, and no two values share one", () => {
  const other = run([...vote("b", "a", "y"), ...vote("c", "a", "x", { hue: 1 })]);
  assert.deepEqual(
    withHuesOf(other, HONEST).story.messages.map(({ look }) => look.hue),
    [1, 0],
  );
});

test("a colour does not tell of an attacker or of a fork", () => {
  const [sent, delivered] = vote("b", "a", "x");
  const look = { colour: "branch of secret", hue: 2 };
  const whole = run([
    { ...sent, arrow: { ...sent.arrow, ...look } },
    { ...delivered, status: { name: "mines", ...look } },
  ]);
  assert.deepEqual(seenByA(whole).story.messages[0].look, { ...sent.arrow, colour: "", hue: 2 });
  const chain = seenRun(whole, { id: "a", title: "A", description: { messages: [], views: [{ wide: true }] } });
  assert.doesNotMatch(JSON.stringify(chain.trace), /secret|"hue":2/);
});
