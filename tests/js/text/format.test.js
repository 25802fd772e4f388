import assert from "node:assert/strict";
import { test } from "node:test";

import { initialsOf } from "../../../static/js/diagram/draw/lifeline-heads.js";
import { chipFields, chipOf, chipTexts, chipTitle } from "../../../static/js/node-state/chips.js";
import {
  fillTemplate, formatValue, labelOf, labelValue, linkValue, messageName, nodeTitle, plural,
  positionText, shorten, withCommas,
} from "../../../static/js/text/format.js";
import { load } from "../runs.js";
import { traceOf } from "../stage.js";

const message = (more) => ({
  name: "3~1.Order", kind: "Order", from: "3", to: "1", body: { value: "attack" }, sent: 4,
  sentAt: 7, end: 9, endAt: 12, fate: "delivered", by: null, copy: false, lie: false, ...more,
});
const description = { roles: [], menu: [], messages: [
  { kind: "Order", label: "{value}", tint: "value",
    fields: [{ name: "value", domain: ["attack", "retreat"] }] },
  { kind: "Ok", label: "", tint: null, fields: [] },
] };

test("values are said as people say them", () => {
  assert.deepEqual([null, true, false, 0, ["0", "2"], [0, 2], [], { a: 1 }].map(labelValue),
    ["none", "yes", "no", "0", "0.2", "[0, 2]", "", "a 1"]);
});

test("numbers have commas as in English", () => {
  for (const number of [0, 999, 1000, 12345, 100000, 1234567]) assert.equal(withCommas(number), number.toLocaleString("en"));
});

test("labels come from the template, else they are the kind", () => {
  assert.equal(fillTemplate("{path}: {value}{gone}", { path: ["0", "1"], value: "retreat" }), "0.1: retreat");
  assert.equal(labelOf(message({ lie: true }), description), "attack (lie)");
  assert.equal(labelOf(message({ kind: "Ok", body: {} }), description), "Ok");
  const copy = message({ name: "3~1.Order*3", copy: true });
  assert.equal(labelOf(copy, description), "attack (copy 3)");
});

test("an arrow is labelled as in the transcript", () => {
  // Twin of tests/story/test_sentences.py.
  const votes = { messages: [{ kind: "Votes", label: "Votes {ballot}: {given}" }] };
  const said = (/** @type {any} */ given) =>
    labelOf(message({ kind: "Votes", body: { ballot: 1, given } }), /** @type {any} */ (votes));
  assert.equal(said({ a: 5, b: 2 }), "Votes 1: a 5, b 2");
  assert.equal(said({}), "Votes 1");
});

test("the name of a message says where it stands at the playhead", () => {
  const trace = { header: { nodes: [{ id: "3", title: "Ann" }, { id: "1", title: "Bob" }] } };
  const at = (count, more, spoilers = true) =>
    messageName(message({ look: { label: "attack" }, ...more }), { trace, description: null, count, spoilers });
  assert.equal(at(6), "Order “attack”, from Ann to Bob, sent at tick 7, in flight until tick 12");
  assert.equal(at(6, {}, false), "Order “attack”, from Ann to Bob, sent at tick 7, in flight");
  assert.equal(at(2), "Order “attack”, from Ann to Bob, not sent yet, due at tick 7");
  assert.equal(at(20), "Order “attack”, from Ann to Bob, sent at tick 7, delivered at tick 12");
  assert.match(at(20, { fate: "dropped", by: "partition" }), /cut off by a partition at tick 12$/);
  assert.match(at(20, { fate: "dropped", by: "you" }), /dropped at tick 12$/);
  assert.match(at(20, { look: { label: "sealed order" } }), /^sealed order, from/);
  assert.match(at(20, { fate: "withheld" }), /withheld by the traitor at tick 7$/);
  assert.match(at(20, { fate: "flying", end: null }), /in flight at the end$/);
});

test("chips say the fields of their role, from long to short", () => {
  const fields = new Map([["1", [{ name: "decision", hint: "", columns: [] }]]]);
  const chip = (state) => chipTexts({ kind: "message-delivered", node: "1", state }, fields);
  assert.equal(chip({ decision: "attack", other: 1 })[0], "decision: attack");
  assert.equal(chip({ decision: null })[0], "no decision");
  assert.deepEqual(chip({ other: 1 }), []);
  assert.deepEqual(chipTexts({ kind: "node-started", node: "1", state: { decision: 1 } }, fields),
    []);
});

test("a node stands on the map with the first field that says anything", () => {
  const fields = new Map([["1", ["sums", "leader", "money"].map((name) =>
    ({ name, hint: "", columns: [] }))]]);
  assert.equal(chipOf("1", { sums: {}, leader: null, money: 90 }, fields), "money: 90");
  assert.equal(chipOf("1", { sums: { a: [20] }, money: 90 }, fields), "sums: a [20]");
  assert.equal(chipOf("1", { leader: "Node 0", money: 90 }, fields), "leader: Node 0");
  assert.equal(chipOf("1", { leader: 0, money: 90 }, fields), "money: 90");
  assert.equal(chipOf("1", undefined, fields), "");
});

test("a chip draws a grid in little while it can be told apart, and counts the rest", () => {
  const about = (display) => ({ messages: [], menu: [], roles: [
    { name: "Peer", chips: ["known"], fields: [{ name: "known", display }] }] });
  const header = (n) => ({ nodes: Array.from({ length: n }, (_, k) =>
    ({ id: String(k), role: "Peer", title: `Node ${k}` })) });
  const chip = (display, n, known) => {
    const event = { kind: "message-delivered", node: "0", state: { known } };
    const fields = chipFields(about(display), header(n));
    return [chipTexts(event, fields), chipTitle(event, fields)];
  };
  assert.deepEqual(chip("grid", 4, ["0", "2"]),
    [["known ■□■□", "known ■□■□", "■□■□", "2 of 4"], "known: 2 of 4 (0.2)"]);
  assert.equal(chip("grid", 64, ["0", "2"])[0][0], "known 2 of 64");
  assert.equal(chip("grid", 4, ["v1-0"])[0][0], "known 1");
  assert.equal(chip("history", 4, ["a", "b"])[0][0], "known: 2");
  assert.equal(chip("value", 4, ["0", "2"])[0][0], "known: 0.2");
  assert.equal(chip("value", 4, { c1: "failed", c2: "confirmed" })[0].at(-1), "… c2 confirmed");
  assert.deepEqual(chip("order", 4, ["b", "a", "c"]),
    [["known: b, a, c", "known: b, a, c", "b, a, c", "… a, c", "… c"], "known: b, a, c"]);
  assert.equal(chip("order", 4, { b: [1, 0] })[0][0], "known: b");
  assert.equal(chip("order", 4, [])[0][0], "no known");
});

test("too long a word ends in an ellipsis", () => {
  assert.equal(shorten("coordinator", 40, (text) => text.length * 7), "coor…");
  assert.equal(shorten("ok", 40, (text) => text.length * 7), "ok");
});

test("real messages have real labels", () => {
  const { story, description: real } = load("generals");
  assert.ok(story.messages.some((each) => labelOf(each, real) === "0.3: retreat (lie)"));
});

test("a disc holds a short id, or the first letter that tells a node from the others", () => {
  const nodes = [["c1", "Client 1"], ["gateway", "Gateway"], ["payment", "Payment"],
    ["product", "Product"]].map(([id, title]) => ({ id, title, role: "x" }));
  assert.deepEqual([...initialsOf(nodes).values()], ["c1", "G", "Pa", "Pr"]);
  const alike = ["Notes Service", "Notifier"].map((title) => ({ id: title.toLowerCase(), title, role: "x" }));
  assert.deepEqual([...initialsOf(alike).values()], ["Ne", "Ni"]);
});

test("values read as words, and are written as the link writes them", () => {
  assert.equal(formatValue(null), "–");
  assert.equal(formatValue(true), "yes");
  assert.equal(formatValue({ a: [1, 2], b: {} }), "a: 1, 2; b: none");
  assert.equal(formatValue({ 0: { a: [0], nil: [3, 1] }, 1: { b: [3] } }), "0: a: 0; nil: 3, 1 | 1: b: 3");
  assert.equal(formatValue([]), "none");
  assert.equal(linkValue([0, 2]), "0.2");
  assert.equal(linkValue(false), "no");
  assert.equal(linkValue("two words"), "");
  assert.equal(plural(1, "event"), "1 event");
  assert.equal(plural(2, "event"), "2 events");
  assert.equal(nodeTitle(traceOf(), "2"), "Node 2");
  assert.equal(nodeTitle(traceOf(), "9"), "node 9");
  assert.equal(positionText(traceOf(), 8), `event 8 of 15, tick ${traceOf().events[7].at}: Node 3 crashes.`);
  assert.equal(positionText(traceOf(), 0), "event 0 of 15, tick 0");
});
