import assert from "node:assert/strict";
import { test } from "node:test";

import { propertiesTitle } from "../../../static/js/panels/explanation/overview.js";

test("the summary of the properties has no count of zero", () => {
  assert.equal(propertiesTitle(5, 1, false), "5 properties hold, 1 not yet");
  assert.equal(propertiesTitle(1, 0, true), "1 other property holds");
  assert.equal(propertiesTitle(0, 2, false), "2 properties do not hold yet");
  assert.equal(propertiesTitle(0, 0, true), "Possible situations");
});
