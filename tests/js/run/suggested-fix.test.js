import assert from "node:assert/strict";
import { test } from "node:test";

import { suggestedFix } from "../../../static/js/run/original.js";

/** @param {string} query of the opened scenario @param {{label: string, query: string}} action */
const fixOf = (query, action) =>
  suggestedFix(
    /** @type {any} */ ({ description: { presets: [{ query, action }] }, branches: { root: query, current: query } }),
  );

test("a suggested change is the fix if it takes the bug out, whatever its label says", () => {
  const repair = { label: "Count each vote once", query: "raft/?n=3" };
  assert.equal(fixOf("raft/?n=3&mutation=counts-twice", repair), repair);
  const keepsBug = { label: "Fix the bug", query: "raft/?n=5&mutation=counts-twice" };
  assert.equal(fixOf("raft/?n=3&mutation=counts-twice", keepsBug), null);
  assert.equal(fixOf("raft/?n=5", repair), null);
});
