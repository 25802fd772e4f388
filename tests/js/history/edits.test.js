// Changes to a drawn history, its axis, and undo.
import assert from "node:assert/strict";
import { test } from "node:test";

import { axisOf, ticksOf } from "../../../static/js/history/axis.js";
import {
  added,
  nextSpan,
  placedAt,
  removed,
  replaced,
  shifted,
  withClient,
  withLines,
  withTimes,
} from "../../../static/js/history/edits.js";
import { textOf } from "../../../static/js/history/text.js";
import { createUndo } from "../../../static/js/history/undo.js";

const EMPTY = { clients: [], operations: [], otherLines: [] };
const timesOf = ({ operations }) => operations.map(({ client, start, end }) => `${client} ${start}-${end}`);

function twoWrites() {
  const { history } = added(withLines(EMPTY), "P2", { start: 1, end: 3 }, null);
  return added(history, "P1", { start: 2, end: 6 }, null).history;
}

test("a new client gets the first free name", () => {
  assert.deepEqual(withLines(EMPTY).clients, ["P1", "P2", "P3"]);
  assert.deepEqual(withClient({ ...EMPTY, clients: ["p 2"] }).clients, ["p 2", "P3"]);
});

test("a new write stores a new number, and a new read finds the highest", () => {
  const { history, selected } = added(twoWrites(), "P3", { start: 7, end: 8 }, { key: "x", kind: "read" });
  assert.deepEqual(
    history.operations.map(({ kind, value }) => `${kind} ${value}`),
    ["write 2", "write 1", "read 2"],
  );
  assert.equal(selected, 2);
});

test("an operation is moved, given to another client and removed", () => {
  const history = twoWrites();
  const [first] = history.operations;
  assert.deepEqual(timesOf(placedAt(history, 0, first, { start: 0.1 + 0.2, end: 4 }).history), ["P1 0.3-4", "P2 1-3"]);
  assert.deepEqual(timesOf(replaced(history, 0, { ...first, client: "P3" }).history), ["P2 1-3", "P3 2-6"]);
  assert.deepEqual(timesOf(removed(history, 0).history), ["P2 1-3"]);
  assert.deepEqual(nextSpan(history, "P1"), { start: 7, end: 9 });
});

test("operations without times get those at which they are drawn", () => {
  const operations = twoWrites().operations.map((one) => ({ ...one, client: "P1", start: null, end: null }));
  const { history } = withTimes({ history: { ...withLines(EMPTY), operations }, columnTimes: [] });
  assert.deepEqual(timesOf(history), ["P1 1-3", "P1 4-6"]);
});

test("nothing moves before time 0 or past the other end", () => {
  const span = { start: 2, end: 5 };
  assert.deepEqual(shifted(span, "whole", -9), { start: 0, end: 3 });
  assert.deepEqual(shifted(span, "start", 9), { start: 5, end: 5 });
  assert.deepEqual(shifted(span, "end", -9), { start: 2, end: 2 });
});

test("a narrow axis has fewer numbers", () => {
  assert.deepEqual(ticksOf(axisOf(twoWrites()), 10), [0, 5, 10]);
  assert.equal(ticksOf(axisOf(twoWrites()), 50).length, 13);
});

test("undo takes back a group of changes at once, and a new change ends redo", () => {
  const undo = createUndo("");
  undo.record("a", "typing");
  undo.record("ab", "typing");
  assert.deepEqual([undo.move(-1), undo.move(-1), undo.move(1), undo.move(-1)], ["", null, "ab", ""]);
  undo.record("c");
  assert.deepEqual([undo.canMove(-1), undo.canMove(1)], [true, false]);
});

test("a remark moves with its operation, and outlives it", () => {
  const plain = twoWrites();
  const { history } = replaced(plain, 0, { ...plain.operations[0], client: "P3", remark: "# late\n# why?" });
  assert.equal(textOf(history), "P1:\nP2: W(x)1 [1,3]\nP3: W(x)2 [2,6]  # late\n# why?");
  assert.deepEqual(removed(history, 1).history.otherLines, ["# late", "# why?"]);
});
