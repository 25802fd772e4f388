import assert from "node:assert/strict";
import { test } from "node:test";

import { verdictAt } from "../../../static/js/panels/explanation/selected-texts.js";
import { sentenceOf } from "../../../static/js/panels/narration.js";
import { verdictOf } from "../../../static/js/text/verdict.js";

test("“not judged” replaces only “holds”, and only while the events say so", () => {
  const trace = { events: [{ unjudged: { p: "Why." } }, {}, { unjudged: {} }] };
  const word = (type, status, count) =>
    verdictAt({ type, name: "p" }, { trace, count, now: { properties: { p: { status } } } }, false).word;
  assert.deepEqual([0, 2, 3].map((count) => word("safety", "holds", count)), ["not judged", "not judged", "holds so far"]);
  assert.deepEqual(["holds", "pending", "violated"].map((status) => word("liveness", status, 2)), ["not judged", "not yet", "broken"]);
});

test("an event that satisfies a property with nothing to judge is not good news", () => {
  const event = { kind: "property-satisfied", property: "p", text: "Not judged: P. Why.", untagged: "P. Why.", unjudged: { p: "Why." } };
  assert.deepEqual(sentenceOf(event), { tone: "plain", word: "Not judged", text: "P. Why." });
  assert.equal(sentenceOf({ ...event, property: "q" }).word, "Satisfied");
});

test("a property is judged at the playhead", () => {
  const safety = { type: "safety" };
  const liveness = { type: "liveness" };
  const at = (/** @type {string} */ status) => ({ status, seq: 4 });
  assert.equal(verdictOf(safety, at("violated"), false).sort, "broken");
  assert.equal(verdictOf(safety, undefined, false).word, "holds so far");
  assert.equal(verdictOf(safety, undefined, true).word, "holds");
  assert.equal(verdictOf(liveness, at("pending"), false).word, "not yet");
  assert.equal(verdictOf(liveness, undefined, true).word, "not reached");
  assert.deepEqual(verdictOf(liveness, at("holds"), true), { sort: "holds", word: "holds", at: 4 });
  assert.equal(verdictOf({ type: "witness" }, at("witnessed"), true).sort, "occurred");
});

test("beside “Stuck”, a liveness property of a live run is not reached", () => {
  const wordBeside = (word, hidesSituation = false) => {
    const trace = { header: { live: true }, events: [{ situation: { word } }] };
    return verdictAt({ type: "liveness", name: "ends" }, { trace, count: 1, now: { properties: {} }, hidesSituation }, false).word;
  };
  assert.deepEqual([wordBeside("Stuck"), wordBeside("Waiting"), wordBeside("Stuck", true)], ["not reached", "not yet", "not yet"]);
});
