import assert from "node:assert/strict";
import { test } from "node:test";

import { valuesOf } from "../../../static/js/interventions/action-fields.js";

test("several chosen nodes are one value with commas", () => {
  const data = new FormData();
  data.append("side", "1");
  data.append("side", "2");
  const field = { name: "side", label: "", type: /** @type {const} */ ("nodes"), value: "" };
  assert.deepEqual(valuesOf(data, [field]), { side: "1,2" });
});
