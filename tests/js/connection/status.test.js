import assert from "node:assert/strict";
import { test } from "node:test";

import { inSeconds, reasonOf } from "../../../static/js/connection/status.js";

test("the banner knows why, and counts down in words", () => {
  assert.match(reasonOf(4503)[0], /full/);
  assert.match(reasonOf(4429)[0], /too many requests/i);
  assert.match(reasonOf(1006)[0], /connection is lost/);
  assert.equal(inSeconds(400), "in a moment");
  assert.equal(inSeconds(4_600), "in 5 s");
});
