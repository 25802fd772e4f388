import assert from "node:assert/strict";
import { test } from "node:test";

import { explainingEvent, propertiesTitle } from "../../../static/js/panels/explanation/overview.js";

test("the summary of the properties has no count of zero", () => {
  assert.equal(propertiesTitle(5, 1, false), "5 properties hold, 1 not yet");
  assert.equal(propertiesTitle(5, 1, false, true), "5 properties hold, 1 not reached");
  assert.equal(propertiesTitle(1, 0, true), "1 other property holds");
  assert.equal(propertiesTitle(0, 2, false), "2 properties do not hold yet");
  assert.equal(propertiesTitle(0, 0, true), "Possible situations");
});

test("a reason from before the last crash does not explain a violation", () => {
  const vote = { at: 1, why: "It has a majority." };
  const crash = { at: 2, kind: "node-crashed" };
  const timeout = { at: 3, why: "No reply has arrived." };
  const violation = { at: 4 };
  assert.equal(explainingEvent([vote, violation], 1, [0]), vote);
  assert.equal(explainingEvent([vote, crash, violation], 2, [0]), undefined);
  assert.equal(explainingEvent([vote, crash, timeout, violation], 3, [0, 2]), timeout);
});
