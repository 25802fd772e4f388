import assert from "node:assert/strict";
import { test } from "node:test";
import { spread } from "../../../static/js/diagram/draw/fault-numbers.js";

test("the numbers of one tick stand above the playhead's tag, as far as the paper reaches", () => {
  assert.deepEqual(spread([40, 200, 200, 200], 205), [40, 139, 161, 183]);
  assert.deepEqual(spread([30, 30], 35), [11, 57]);
});

test("numbers that crowd stand around their height", () => {
  assert.deepEqual(spread([100, 100, 100, 300], 500), [78, 100, 122, 300]);
});
