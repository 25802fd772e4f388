import assert from "node:assert/strict";
import { test } from "node:test";

import { PAGE, pageOf } from "../../../static/js/panels/log.js";

test("the transcript is turned by pages", () => {
  assert.equal(pageOf(0, 500), 0);
  assert.equal(pageOf(PAGE, 500), 0);
  assert.equal(pageOf(PAGE + 1, 500), 1);
  assert.equal(pageOf(500, 500), 4);
  assert.equal(pageOf(0, 0), 0);
});
