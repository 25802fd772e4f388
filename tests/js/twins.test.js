import assert from "node:assert/strict";
import { test } from "node:test";

import { actionView } from "../../static/js/diagram/controls/quick-actions.js";
import { meet } from "../../static/js/diagram/layout/boxes.js";
import { layout } from "../../static/js/diagram/layout/layout.js";
import { partitionLines, placeLanes, xAt } from "../../static/js/diagram/layout/lifelines.js";
import { bandsIn } from "../../static/js/diagram/layout/rounds-and-faults.js";
import { repliesLabels } from "../../static/js/diagram/layout/shared-labels.js";
import { blankView } from "../../static/js/diagram/layout/view.js";
import { actionsFor } from "../../static/js/interventions/actions.js";
import { firstValues } from "../../static/js/interventions/intervention.js";
import { traitorSwitch } from "../../static/js/interventions/traitor/switch-action.js";
import { withoutFaults } from "../../static/js/player/without-faults.js";
import { causalChain } from "../../static/js/run/causal-chain.js";
import { clocksOf, vectorOf } from "../../static/js/run/clocks.js";
import { readStory, stateAt } from "../../static/js/run/messages-and-faults.js";
import { nodesAt } from "../../static/js/run/twins.js";
import { delivered, load, sent, traceOf } from "./runs.js";

const { description } = load("bully");
const turned = (node, sides, at = 0) => ({
  kind: "node-turned",
  node,
  at,
  strategy: "twins",
  sides: sides.split("/").map((side) => side.split(",")),
});

/** The diagram at the end of the events. The letter of an id is its role. */
function viewOf(ids, events = [], changes = []) {
  const nodes = ids.split(" ").map((id) => ({ id, role: id[0], title: id.replace("_b", "′").toUpperCase() }));
  const trace = traceOf(events, 0, { header: { nodes, do: changes.map((text) => ({ text })) } });
  return { ...blankView(), description, trace, story: readStory(trace), count: events.length };
}

const switched = (id, view) => traitorSwitch(id, actionView(view))?.change({});
const LATE = viewOf(
  "s1 s2 s2_b s3",
  [
    sent("s1~s2.A", 0),
    delivered("s1~s2.A", 1),
    turned("s2", "s1/s3", 2),
    { kind: "node-started", node: "s2_b", copy_of: "s2", at: 2 },
    sent("s2~s1.B", 3),
    sent("s2_b~s3.B", 3),
  ],
  ["twin:s2:s1/s3@2"],
);

test("the switch splits each role in halves, and leaves the second side not empty", () => {
  assert.equal(switched("a2", viewOf("p1 p2 a1 a2 a3")).add, "twin:a2:p1,a1/p2,a3@0");
  assert.equal(switched("b", viewOf("a b c")).add, "twin:b:a/c@0");
  assert.equal(switched("a", viewOf("a b")).add, "twin:a:/b@0");
});

test("the switch silences a node that only relays what others have signed", () => {
  const order = (name, chain) => ({ ...sent(name, 0), body: { kind: "Signed", value: "x", chain } });
  const messages = [{ kind: "Signed", fields: [{ name: "value", domain: ["x", "y"], sealed: "chain" }] }];
  const view = viewOf("a b c", [order("a~b.Signed", ["a"]), order("b~c.Signed", ["a", "b"])]);
  view.description = { ...description, menu: ["traitor"], default_strategy: "split", messages };
  assert.equal(switched("a", view).add, "traitor:a:split");
  assert.equal(switched("b", view).add, "traitor:b:silent");
});

test("a further twin takes the sides of the first", () => {
  assert.equal(switched("s2", viewOf("s1 s1_b s2 s3 s4", [], ["twin:s1:s2,s4/s3@0"])).add, "twin:s2:s4/s3@0");
});

test("no twins are offered where a challenge, a game or the drawn diagram rules them out", () => {
  const view = viewOf("a b c");
  for (const more of [{ faults: ["crash"] }, { hidesTwins: true }, { description: { ...description, drawn: true } }]) {
    assert.equal(switched("a", { ...view, ...more }), undefined);
  }
  assert.equal(traitorSwitch("a", actionView({ ...view, faults: ["twin"] })).checked, false);
});

test("what names the second copy goes with the twin", () => {
  const gone = ["twin:s2:s1/s3@0", "request:s2_b:go@1", "fire:s2_b.t@2", "drop:s3~s2_b.A", "crash:s2@s2_b~s3.A"];
  const all = [...gone, "request:s2:go:value=s2_b@1"];
  assert.deepEqual(switched("s2", viewOf("s1 s2 s2_b s3", [], all)).remove, gone);
  assert.equal(withoutFaults(["x?n=3", ...all].join("&do="), "x?n=3", null).text, `x?n=3&do=${all.at(-1)}`);
});

test("the switch says that turning it off replays the run", () => {
  assert.match(traitorSwitch("s2", actionView(LATE)).help, /replays the run/);
  assert.match(switched("s2", LATE).notice, /replays the run/);
});

test("a fault of the second copy or of its link names the node", () => {
  const added = (held, id) => {
    const action = actionsFor(held, actionView(LATE)).find((one) => one.id === id);
    return action.change({ ...firstValues(action), what: "link" }).add;
  };
  assert.equal(added({ type: "node", id: "s2_b" }, "crash"), "crash:s2@4");
  assert.equal(added({ type: "node", id: "s2_b" }, "cut"), "cut:s2/s1,s3@4");
  assert.equal(added({ type: "message", name: "s2_b~s3.B" }, "delay"), "lag:s2~s3:3");
});

test("the second copy and the switch appear with the twin's event", () => {
  const shown = (count) => [
    nodesAt(LATE.trace.header, stateAt(LATE.trace, count)).length,
    traitorSwitch("s2", actionView({ ...LATE, count })).checked,
  ];
  assert.deepEqual([2, 3].map(shown), [
    [3, false],
    [4, true],
  ]);
});

test("a copy inherits the past of its node, and nothing later", () => {
  assert.deepEqual(vectorOf(clocksOf(LATE.trace.events, ["s1", "s2", "s2_b", "s3"], true), 5), [1, 1, 1, 0]);
  assert.deepEqual(
    causalChain(LATE.story, 5).map(({ seq }) => seq),
    [5, 3, 1],
  );
});

test("the copies of two twins talk on the same side, however the sides are ordered", () => {
  for (const [sides, partner] of [
    ["a,c/d", "b_b"],
    ["a,d/c", "b"],
  ]) {
    const { trace } = viewOf("a a_b b b_b c d", [turned("a", "b,c/d"), turned("b", sides)]);
    assert.deepEqual(stateAt(trace, 2).nodes.a_b.talksTo, [partner, "d"]);
  }
});

test("where the sides of two twins differ, most nodes decide which copies talk", () => {
  const { trace } = viewOf("a a_b b b_b c d e", [turned("a", "b,c,d/e"), turned("b", "a,d,e/c")]);
  assert.deepEqual(stateAt(trace, 2).nodes.a_b.talksTo, ["b", "e"]);
});

test("a wall stands beyond both copies", () => {
  const lanes = placeLanes(["a", "a_b", "c"], 900);
  assert.deepEqual(partitionLines(lanes, [["a"], ["c"]]), [(lanes.column.get("a") + lanes.x.get("c")) / 2]);
});

test("a twin moves no lifeline, until its own forks within its column", () => {
  const honest = viewOf("s1 s2 s3");
  const { x, gap } = layout(honest.trace, honest.story, { width: 900 }).lanes;
  const { lanes } = layout(LATE.trace, LATE.story, { width: 900 });
  for (const [id, before] of x) assert.equal(xAt(lanes, id, 1), before);
  const [left, right] = ["s2", "s2_b"].map((id) => xAt(lanes, id, 2) - x.get("s2"));
  assert.ok(left === -right && right > 0 && right < gap / 2);
});

test("a shared label counts a twin once", () => {
  const replies = ["s1", "s2_b"].map((from) => ({ from, to: "s3" }));
  assert.deepEqual(repliesLabels(LATE.trace.header.nodes, "yes", replies), ["yes from both"]);
});

test("the captions of the sides stay on the paper and apart", () => {
  const { trace, story } = viewOf("a a_b b c", [turned("a", "b/c"), turned("a", "c/b", 1)]);
  for (const width of [390, 1000]) {
    const marks = layout(trace, story, { width });
    const captions = bandsIn(marks, story, 0, Infinity).filter(({ kind }) => kind === "twin-side");
    assert.deepEqual(
      captions.map(({ text }) => text),
      ["A talks only to B", "A′ talks only to C", "A talks only to C", "A′ talks only to B"],
    );
    for (const { words } of captions) {
      assert.ok(words.x - words.w / 2 >= marks.lanes.axis && words.x + words.w / 2 <= width);
      assert.equal(captions.filter((other) => meet(other.words, words)).length, 1);
    }
  }
});
