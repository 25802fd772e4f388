import assert from "node:assert/strict";
import { test } from "node:test";

import { explainingEvent } from "../../../static/js/panels/explanation/overview.js";

test("a reason from before the last crash does not explain a violation", () => {
  const vote = { at: 1, why: "It has a majority." };
  const crash = { at: 2, kind: "node-crashed" };
  const timeout = { at: 3, why: "No reply has arrived." };
  const violation = { at: 4 };
  assert.equal(explainingEvent([vote, violation], 1, [0]), vote);
  assert.equal(explainingEvent([vote, crash, violation], 2, [0]), undefined);
  assert.equal(explainingEvent([vote, crash, timeout, violation], 3, [0, 2]), timeout);
});
