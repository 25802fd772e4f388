import assert from "node:assert/strict";
import { test } from "node:test";

import { placeLanes } from "../../../static/js/diagram/layout/lifelines.js";
import { piecesOf } from "../../../static/js/diagram/layout/status-bars.js";

test("a change of colour that has arrived but has no height yet starts no piece", () => {
  const changes = ["term 1", "term 2", "term 3"].map((colour, seq) => ({ seq, status: { colour } }));
  const marks = { scale: { y: [10, 20] }, lanes: placeLanes([], 900) };
  const pieces = piecesOf(marks, { period: { changes, node: "a" }, y1: 50 }, Infinity);
  assert.deepEqual(
    pieces.map(({ y0, y1, last }) => [y0, y1, last]),
    [
      [10, 20, false],
      [20, 50, true],
    ],
  );
});
