import assert from "node:assert/strict";
import { test } from "node:test";
import { changedLines } from "../../../static/js/own-protocol/changed-lines.js";

const ORIGINALS = { "a.py": '"""About a."""\nx = 1\n', "b.py": '"""About b."""\nif x:\n    y = 2\nz = 3\n' };
const afterEdit = (from, to) => changedLines({ ...ORIGINALS, "b.py": ORIGINALS["b.py"].replace(from, to) }, ORIGINALS);

test("a draft is known by the line that its edit has changed", () => {
  assert.deepEqual(afterEdit("y = 2", "y = 5"), ["y = 5"]);
  assert.deepEqual(afterEdit("y = 2", "x = 1"), ["x = 1"]);
  assert.deepEqual(afterEdit("z = 3", "    z = 3"), ["z = 3"]);
  assert.deepEqual(afterEdit("z = 3", ""), ["Removed: z = 3"]);
});

test("a draft without a changed line is known by its first line", () => {
  assert.equal(afterEdit("z", "\nz")[0], '"""About a."""');
});
