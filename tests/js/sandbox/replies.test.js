import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyTrace } from "../../../static/js/run/trace.js";
import { continuedTrace, readReply } from "../../../static/js/sandbox/replies.js";

const SHAPES = {
  "load result": { anyOf: [{ type: "null" }, { $ref: "Named" }] },
  Named: { type: "object", required: ["name"], properties: { name: { type: "string", pattern: "^\\w+$" } } },
};
const read = (text) => readReply(text, "load", SHAPES);
const withMore = (json) => `{"result": {"name": "a", "more": ${json}}}`;

test("a reply keeps only the key that was checked", () => {
  assert.deepEqual(read('{"result": {"name": "a"}, "mistake": 1}'), { result: { name: "a" } });
  assert.deepEqual(read('{"result": null}'), { result: null });
});

test("a reply of another shape or size is refused with the reason", () => {
  for (const [text, reason] of [
    ["Traceback", /not a JSON object/], ["{}", /not a JSON object/], ["null", /not a JSON object/],
    ['{"line": 1}', /did not ask/], ['{"constructor": 1}', /did not ask/],
    ['{"result": {}}', /name is missing/], ['{"result": {"name": 1}}', /name is not of type string/],
    ['{"result": {"name": "//a"}}', /not a valid name/], [withMore('{"__proto__": 1}'), /not a valid name/],
    [withMore("1e999"), /out of range/], [withMore(`"${"x".repeat(10_001)}"`), /10000 characters/],
    [withMore("[".repeat(100) + "]".repeat(100)), /too deeply/], [withMore(`[${Array(5001).fill(0)}]`), /5001 entries/],
    [withMore(JSON.stringify(Array(200).fill(Array(200).fill(0)))), /more data/],
  ]) assert.throws(() => read(text), reason);
});

test("a frame must continue the run", () => {
  const header = { nodes: [{ id: "a" }] };
  const next = (fields, revision = 1) => {
    const begun = continuedTrace(emptyTrace(), { revision: 1, keep: 0, events: [{ at: 5, node: "a" }], done: false, header }, 1);
    return continuedTrace(begun, { revision, keep: 1, events: [], done: false, ...fields }, revision);
  };
  assert.equal(next({ events: [{ at: 5 }] }).events.length, 2);
  assert.equal(next({ header, events: [[0, 1]] }, 2).events.length, 2);
  for (const fields of [{ revision: 7 }, { header }, { keep: 0 }, { done: true }, { events: [{ at: 4 }] }, { events: [[0, -1]] }]) {
    assert.throws(() => next(fields), /out of order/);
  }
  assert.throws(() => next({ events: [{ at: 5, to: "b" }] }), /unknown node/);
  assert.throws(() => next({ events: [[0, 2]] }), /missing/);
  assert.throws(() => next({ events: [[0, 1e9]] }), /more data/);
  const account = (...changes) => ({ account: { first: 0, last: 5, changes: changes.map(([tick, keep]) => ({ tick, keep, lines: [] })) } });
  assert.equal(next(account([1, 0], [5, 0])).accounts.length, 2);
  for (const second of [[0, 0], [6, 0], [2, -1]]) assert.throws(() => next(account([1, 0], second)), /account is out of order/);
  assert.throws(() => next(account([1, 5_001])), /more data/);
  assert.throws(() => next(account(...Array(3_000).fill([1, 4_000]))), /more data/);
  const [sent, delivered] = ["message-sent", "message-delivered"].map((kind) => Array(400).fill({ at: 5, kind }));
  assert.equal(next({ events: [...sent, ...delivered, ...sent] }).events.length, 1201);
  assert.throws(() => next({ events: [...sent, ...sent] }), /messages in flight/);
});

test("only a live run goes on after its report", () => {
  const longer = (live) => {
    const frame = { revision: 1, keep: 0, events: [{ at: 5 }], done: true, report: {} };
    return continuedTrace(continuedTrace(emptyTrace(), { ...frame, header: { nodes: [], live } }, 1), { ...frame, keep: 1 }, 1);
  };
  assert.equal(longer(true).events.length, 2);
  assert.throws(() => longer(false), /out of order/);
});

test("the shapes of views are limited at once, per frame and per run", () => {
  const group = { at: [0, 0], shapes: { lines: Array(3999).fill([]) } };
  const drawing = (key) => ({ at: 0, views: { log: { groups: { [key]: group } } } });
  const begin = (events, before = emptyTrace(), revision = 1) =>
    continuedTrace(before, { revision, keep: 0, events, done: false, header: { nodes: [] } }, revision);
  const redrawn = begin(Array(30).fill(drawing("a")));
  assert.throws(() => begin([..."abcdefgh"].map(drawing)), /shapes at once/);
  assert.throws(() => begin(Array(40).fill(drawing("a"))), /shapes in one frame/);
  assert.throws(() => begin(Array(9).fill([0, 30]), redrawn, 2), /shapes in one run/);
  assert.throws(() => begin([{ at: 0, marks: [{ seq: 1 }] }]), /unknown event/);
});

test("a live run may have more events than another run, but not any number", () => {
  const withEvents = (count, live) =>
    continuedTrace(emptyTrace(), { revision: 1, keep: 0, events: Array(count).fill({ at: 5 }), done: false, header: { nodes: [], live } }, 1);
  assert.equal(withEvents(60_001, true).events.length, 60_001);
  assert.throws(() => withEvents(60_001, false), /more data/);
  assert.throws(() => withEvents(240_001, true), /more data/);
});
