import assert from "node:assert/strict";
import { test } from "node:test";

import { placeLanes } from "../../../../static/js/diagram/layout/lifelines.js";
import { sidesOf, wallsOf, wallTexts } from "../../../../static/js/diagram/layout/walls.js";

const LANES = placeLanes(["a", "b", "c", "d"], 900);

/** @param {string} text such as "ab/cd" @param {object} [more] */
const cut = (text, more) => ({ kind: "cut", groups: text.split("/").map((ids) => [...ids]), oneway: false, ...more });
const looks = (partition) => wallsOf(LANES, partition).map(({ look }) => look);

test("a wall is solid only if no message passes it", () => {
  assert.deepEqual(looks(cut("ab/cd")), ["solid"]);
  assert.deepEqual(looks(cut("a/bc/d")), ["solid", "solid"]);
  assert.deepEqual(looks(cut("ac/bd")), ["leaky", "leaky", "leaky"]);
  assert.deepEqual(looks(cut("ab/cd", { oneway: true })), ["leaky"]);
  assert.deepEqual(looks(cut("ab/cd", { kind: "hold" })), ["holding"]);
});

test("a cut link is marked at each end at which messages are lost, and has no sides", () => {
  assert.deepEqual(looks(cut("a/c")), ["link", "link"]);
  assert.deepEqual(looks(cut("a/c", { oneway: true })), ["link"]);
  assert.deepEqual(sidesOf(LANES, cut("a/c")), []);
});

test("sides that are not in one piece have a tint each, and the label names their nodes", () => {
  assert.deepEqual(
    sidesOf(LANES, cut("ac/bd")).map(({ group }) => group),
    [0, 1, 0, 1],
  );
  assert.equal(wallTexts(LANES, cut("a/c"), String)[0], "Link cut: a–c");
  assert.deepEqual(wallTexts(LANES, cut("ab/cd"), String), ["partition"]);
});
