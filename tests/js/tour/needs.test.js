import assert from "node:assert/strict";
import { test } from "node:test";
import { buttonSettings, hasSettings, withSettings } from "../../../static/js/lesson/settings.js";
import {
  actionsOfTask,
  gapsOfTask,
  introduced,
  situationKnowing,
  unneededNodes,
} from "../../../static/js/tour/needs.js";

const TASK = {
  link: "/raft/?n=3#goal=agreement",
  goal: "agreement",
  button: "",
  allowed: {},
  parameters: {},
  interventions: [],
};

test("a task offers its solution and its further faults, but not the faults of its start", () => {
  const task = {
    ...TASK,
    link: `${TASK.link}&with=duplicate.2`,
    allowed: { crash: 1, duplicate: 2 },
    interventions: ["heal@9"],
  };
  assert.deepEqual(actionsOfTask(task), ["copy", "heal"]);
});

test("only the gap of a given partition has a button", () => {
  const gaps = (changes) => gapsOfTask({ ...TASK, ...changes }, ["a", "b", "c"]);
  assert.deepEqual(gaps({ interventions: ["cut:c/a,b@3"] }), ["b"]);
  assert.deepEqual(gaps({ interventions: ["cut:a/c@3"] }), []);
  assert.deepEqual(gaps({ allowed: { partition: 1 } }), ["a", "b", "c"]);
});

test("of many nodes, a step needs those that it names, or all for a crash", () => {
  const step = { text: [[{ text: "A", node: "a" }]], hints: [], explanation: [] };
  const unneeded = (solution) =>
    unneededNodes({ ...step, task: { ...TASK, interventions: [solution] } }, [..."abcdefg"]);
  assert.deepEqual(unneeded("drop:a~b.Ack"), [..."bcdefg"]);
  assert.deepEqual(unneeded("crash:b@3"), []);
});

test("a text or a goal introduces a property", () => {
  const properties = [
    { name: "stable", title: "Stability" },
    { name: "agreement", title: "Agreement" },
  ];
  const known = (text, task) => introduced(properties, [{ text: [[{ text }]], hints: [], explanation: [], task }]);
  assert.deepEqual(known("", TASK), ["agreement"]);
  assert.deepEqual(known("This is stability.", TASK), ["stable", "agreement"]);
  assert.deepEqual(known("", null), []);
});

test("the end of a run names an unreached property only if it is known", () => {
  const events = [
    { at: 1, situation: { word: "", text: "S1 leads." } },
    { at: 1, kind: "run-ended", situation: { word: "", text: "Progress is not reached." } },
  ];
  const trace = { events, report: { properties: [{ name: "settled", status: "pending" }] } };
  for (const count of [1, 2]) {
    assert.equal(situationKnowing([], trace, count).text, "S1 leads.");
    assert.equal(situationKnowing(["settled"], trace, count).text, "Progress is not reached.");
  }
});

test("of two violations, the known one is told", () => {
  const situation = { word: "Broken", text: "First.", broken: ["stable", "agreement"] };
  const events = [{ at: 1, kind: "property-violated", property: "agreement", reason: "Second.", situation }];
  assert.equal(situationKnowing(["agreement"], { events }, 1).text, "Second.");
  assert.equal(situationKnowing([], { events }, 1).text, "First.");
});

test("the button of a request keeps the run's other changes", () => {
  const settings = buttonSettings({ ...TASK, button: "Read", interventions: ["request:c:read@5"] });
  const start = "abd/?n=3&do=crash:s1@2";
  assert.equal(withSettings(start, settings), `${start}&do=request:c:read@5`);
  assert.deepEqual(
    [start, withSettings(start, settings)].map((run) => hasSettings(run, settings)),
    [false, true],
  );
});
