import assert from "node:assert/strict";
import { test } from "node:test";

import { chooseViews } from "../../../static/js/state-view/choose-views.js";
import { differingCells, viewsAtSameTick } from "../../../static/js/state-view/differences.js";
import { viewsAt } from "../../../static/js/state-view/views-at.js";

const cell = (text) => ({ at: [0, 0], shapes: {}, name: text, size: [9, 9], cell: [text, 0, null] });
const event = (groups, at = 0) => ({ at, views: { log: { groups } } });
const logAt = (events, count) => viewsAt(events, count).get("log");

test("a view is right at any position, while the run grows and after it changes", () => {
  const events = [];
  for (let count = 1; count <= 300; count += 1) {
    events.push(event({ [count]: cell("a"), [count - 1]: null }));
    viewsAt(events, count + 200);
  }
  for (const count of [300, 129, 128, 1, 256, 127])
    assert.deepEqual([...logAt(events, count).groups.keys()], [`${count}`]);
  const changed = [...events.slice(0, 127), event({ 127: { at: [5, 6] } })];
  assert.deepEqual([...logAt(changed, 128).groups.values()], [{ ...cell("a"), at: [5, 6] }]);
});

test("the table adds up its changes, and a row that has not changed stays the same object", () => {
  const events = [
    { a: { 1: [["x", ""]], 2: [["y", ""]] }, b: {}, c: {} },
    { a: { 1: null, 2: [["z", ""], 0] }, b: null },
  ].map((cells) => ({ at: 0, views: { log: { cells } } }));
  const [before, after] = [1, 2].map((count) => logAt(events, count).cells);
  assert.deepEqual([...after.keys()], ["a", "c"]);
  assert.deepEqual([...after.get("a")].flat(3), ["2", "z", "", "y", ""]);
  assert.equal(before.get("a").size, 2);
  assert.equal(after.get("c"), before.get("c"));
});

function differences(events, count, other) {
  const versions = viewsAtSameTick(events, count, other).map((views) => views.get("log"));
  return [...differingCells(logAt(events, count), versions)];
}

test("changed, added and absent cells differ from the other run at the same tick", () => {
  const other = [event({ same: cell("a"), changed: cell("a"), absent: cell("a") }), event({ same: cell("later") }, 1)];
  assert.deepEqual(differences([event({ same: cell("a"), changed: cell("b"), added: cell("a") })], 1, other), [
    "changed",
    "added",
    "absent",
  ]);
});

test("another order within a tick, and a cell that is folded away, are no differences", () => {
  const events = [event({ a: cell("a") }), event({ b: cell("b") })];
  assert.deepEqual(differences(events, 1, events.toReversed()), []);
  assert.deepEqual(differences([event({ fold: { ...cell("…"), cell: undefined } })], 1, events), []);
});

test("the selection, then a violation, decides which view is shown", () => {
  const chosen = (page, marked) => {
    const views = ["log", "tree:1", "tree:2", "tree:3"].map((id) => [
      id,
      { id, size: [290, 200], groups: new Map(id === marked ? [["marks", {}]] : []) },
    ]);
    return chooseViews(new Map(views), [{ name: "log" }, { name: "tree" }], page).shown.id;
  };
  assert.equal(chosen({}), "log");
  assert.equal(chosen({ wanted: "tree" }, "log"), "tree:1");
  assert.equal(chosen({ only: "tree", wanted: "log" }, "log"), "tree:1");
  assert.equal(chosen({}, "tree:2"), "tree:2");
  assert.equal(chosen({ node: "3" }, "tree:2"), "tree:3");
  assert.equal(chosen({ inUse: "tree:3" }, "log"), "tree:3");
});
