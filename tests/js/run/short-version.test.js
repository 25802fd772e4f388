import assert from "node:assert/strict";
import { test } from "node:test";

import { omittedShortAt } from "../../../static/js/run/short-version.js";

test("an omitted short version is asked for only once the account has reached the playhead", () => {
  const events = [5, 20].map((at) => ({ at, situation: { word: "Broken" } }));
  const trace = { events, accounts: [{ tick: 5, omits_short: true }], accountedTick: 10 };
  assert.equal(omittedShortAt(trace, 1), 5);
  assert.equal(omittedShortAt(trace, 2), null);
  assert.equal(omittedShortAt({ ...trace, accountedTick: 20 }, 2), 5);
});
