// The name of a run in the page's title.
import assert from "node:assert/strict";
import test from "node:test";
import { runTitle } from "../../../static/js/text/run-names.js";

const PLAIN = "x/?n=3&fast=0&seed=1";
const LOSSY = `${PLAIN}&loss=0.1`;
const description = {
  presets: [{ title: "Lossy", query: LOSSY }],
  parameters: [{ name: "n", default: 3 }, { name: "fast", default: false }],
};
const title = (/** @type {string} */ text, root = text) => runTitle(text, root, description);

test("the title names the preset and what was changed", () => {
  assert.equal(title(LOSSY), "Lossy");
  assert.equal(title(`${LOSSY}&do=crash:2@5`, LOSSY), "crash 2 at tick 5 · Lossy");
  assert.equal(title(PLAIN, LOSSY), "no loss=0.1 · Lossy");
});

test("without a preset it names what differs from the defaults", () => {
  assert.equal(title(PLAIN), "Default settings");
  assert.equal(title("x/?n=4&fast=1&seed=2&net=3&do=heal@1"), "n=4, fast=1, seed=2, net=3, 1 more change");
});
