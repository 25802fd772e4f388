import assert from "node:assert/strict";
import { test } from "node:test";

import { fieldsOf } from "../../../static/js/panels/node-state.js";

test("a field that has just changed shows its former value", () => {
  assert.deepEqual(fieldsOf({ a: 1, b: 2 }, { a: 1, b: 3 }),
    [{ field: "a", value: "1", was: null }, { field: "b", value: "2", was: "3" }]);
});
