// The host's main button in the cases that the browser test does not reach.
import assert from "node:assert/strict";
import { test } from "node:test";

import { nextAction } from "../../../static/js/room/lesson/next-action.js";

const page = (position, teaching = {}) =>
  ({ position: { step: 1, steps: 2, since: 5, explained: false, ...position }, task: null, teaching });

test("a question of the host's own is put away before the lesson goes on", () => {
  assert.deepEqual(nextAction(page(), { number: 8, phase: "reveal" }).command, { phase: { question: 8, to: "done" } });
  assert.deepEqual(nextAction(page(), { number: 5, phase: "reveal" }).command, { step: 2 });
});

test("the explanation of a withdrawn question is skipped", () => {
  assert.deepEqual(nextAction(page({}, { has_explanation: true, answer: "abort" }), null).command, { step: 2 });
});

test("an explanation is shown once, and the lesson closes after the results", () => {
  const teaching = { has_explanation: true };
  assert.deepEqual(nextAction(page({}, teaching), null).command, { disclose: { since: 5, explained: true } });
  assert.deepEqual(nextAction(page({ explained: true }, teaching), null).command, { step: 2 });
  assert.deepEqual(nextAction(page({ step: 3 }), null).command, { lesson: "" });
});
