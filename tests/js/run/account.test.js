import assert from "node:assert/strict";
import { test } from "node:test";
import { boxParts } from "../../../static/js/panels/account/list.js";
import { accountAt, changesOnlyOf, linesAt, stopsAt } from "../../../static/js/run/account.js";
import { explainedAt } from "../../../static/js/run/latest-annotation.js";
import { applyTrace, emptyTrace } from "../../../static/js/run/trace.js";
import { counted } from "../runs.js";

const HEADER = { text: "p/?" };
/** Two events in each of the ticks 0 to 9. */
const eventsWith = (more = {}) => Array.from({ length: 20 }, (_, seq) => ({ at: seq >> 1, ...more[seq] }));
const line = (sort, seq, text = sort) => ({
  key: sort === "fault" ? `${seq >> 1}f` : "",
  sort,
  seq,
  tick: seq >> 1,
  text,
  changes: [],
});
const change = (tick, keep, lines, causes = []) => ({ tick, title: `at ${tick}`, keep, lines, causes });
const CHANGES = [
  change(2, 0, [line("fault", 5)]),
  change(4, 1, [line("outcome", 8)]),
  change(7, 1, [line("fault", 14, "second"), line("outcome", 8), line("verdict", 15)]),
];
const after = (trace, frame) =>
  applyTrace(trace, { revision: trace.revision, keep: trace.events.length, events: [], done: true, ...frame }).trace;
const opened = (changes = CHANGES, events = eventsWith()) =>
  after(emptyTrace(), { revision: 1, header: HEADER, events, account: { first: 0, last: 9, changes } });
const texts = (lines) => lines.map(({ text }) => text);
const ticks = ({ accounts }) => accounts.map(({ tick }) => tick);

test("a playhead has the account of its tick, without the lines that it has not reached", () => {
  assert.deepEqual(
    [0, 5, 6, 14, 15].map((count) => texts(linesAt(opened(), count))),
    [[], [], ["fault"], ["fault", "outcome"], ["fault", "second", "outcome"]],
  );
  assert.equal(accountAt(opened(), 14).title, "at 4");
});

test("the closing event counts just before it", () => {
  const trace = opened([change(9, 0, [line("problem", 19)])], eventsWith({ 18: { at: 8 }, 19: { kind: "run-ended" } }));
  assert.deepEqual([linesAt(trace, 18), linesAt(trace, 19)[0].count], [[], 19]);
});

test("a part replaces its ticks, and keeps lines of the part before", () => {
  const trace = after(opened(), { account: { first: 7, last: 9, changes: [change(8, 2, [line("problem", 16)])] } });
  assert.deepEqual(ticks(trace), [2, 4, 8]);
  assert.deepEqual(texts(linesAt(trace, 20)), ["fault", "outcome", "problem"]);
});

test("after a change, the account of the shared ticks stays only until Python has spoken", () => {
  const changed = after(opened(), { revision: 2, header: HEADER, keep: 15, events: [{ at: 9 }], explaining: true });
  assert.deepEqual(ticks(changed), [2, 4]);
  assert.deepEqual(ticks(after(changed, {})), []);
  const begun = after(changed, { explaining: true, account: { first: 3, last: 3, changes: [change(3, 0, [])] } });
  assert.deepEqual(ticks(begun), [3, 4]);
  assert.deepEqual(ticks(after(begun, {})), [3]);
});

test("the account before the part of a first frame stays for good, as the same list", () => {
  const [before, account] = [opened(), { first: 9, last: 8, changes: [] }];
  const changed = after(before, { revision: 2, header: HEADER, account, explaining: true });
  assert.equal(after(changed, {}).accounts, before.accounts);
});

test("causes hold until later ones replace them, and their way out comes first", () => {
  const events = eventsWith({ 4: { situation: { word: "Waiting", asked: 4, way_out: "own" } } });
  const causes = (text, wayOut) => [{ asked: 4, text, way_out: wayOut }];
  const trace = opened(
    [change(2, 0, [], causes("a", null)), change(3, 0, []), change(6, 0, [], causes("b", "heal"))],
    events,
  );
  const told = [12, 13].map((count) => explainedAt(trace, count)).map((one) => `${one.causes} ${one.way_out}`);
  assert.deepEqual(told, ["a own", "b heal"]);
});

test("a note that no fault has is a line at its tick", () => {
  const notes = new Map(["99", "2f", "3o", "1r"].map((key) => [key, "Look"]));
  assert.deepEqual(texts(linesAt(opened(), 10, notes)), ["Tick 1", "fault", "Tick 3", "outcome"]);
  assert.deepEqual(texts(linesAt(opened([]), 20, notes)), ["Tick 1", "Tick 2", "Tick 3", "Tick 99"]);
});

test("the stops are the lines in the order of time, and without faults the moments", () => {
  const events = eventsWith({ 2: { text: "A asks.", moment: { key: "1r", sort: "request", text: "" } } });
  const stops = (changes, ...keys) =>
    texts(stopsAt(opened(changes, events), 20, new Map(keys.map((key) => [key, "Look"]))));
  assert.deepEqual(stops(CHANGES), ["fault", "outcome", "second"]);
  assert.deepEqual(stops([]), ["A asks."]);
  assert.deepEqual(stops([], "1r", "5"), ["A asks.", "Tick 5"]);
});

test("a row's × leaves a heal that another row needs", () => {
  const rows = [1, 2].map((tick) => ({ key: `${tick}f`, changes: [`cut:a~b@${tick}`, "heal@9"] }));
  assert.deepEqual(changesOnlyOf(rows[0], rows), ["cut:a~b@1"]);
  assert.deepEqual(changesOnlyOf(rows[0], [rows[0]]), rows[0].changes);
});

test("only faults that share lines stand in a box", () => {
  const sorts = ["fault", "verdict", "fault", "note", "fault", "problem", "note", "fault", "fault"];
  assert.deepEqual(boxParts(sorts.map((sort) => ({ sort }))).join(), ",,faults first,faults,faults,shared last,,,");
});

test("a lookup in a long account reads a few changes", () => {
  const [accounts, count] = counted(Array.from({ length: 10_000 }, (_, tick) => change(tick, 0, [])));
  const trace = { accounts, events: [{ at: 5_000, situation: { word: "Waiting", asked: 0 } }] };
  assert.deepEqual([accountAt(trace, 1).title, explainedAt(trace, 1).causes], ["at 5000", ""]);
  assert.ok(count.reads < 40, String(count.reads));
});

/** S1 and S2 have crashed, and S1 restarts at tick 7. The account has come up to the tick `last`. */
function catchingUp(last) {
  const row = (seq, node) => ({
    ...line("fault", seq, `${node} is down`),
    detail: "No effect so far.",
    changes: [`crash:${node}@${seq >> 1}`],
    repair: { label: "Restart" },
  });
  const ended = { ...line("problem", 5, "ended"), is_over: true };
  const lines = [row(2, "s1"), row(4, "s2"), ended, line("outcome", 5), line("problem", 6), line("verdict", 6)];
  const header = { ...HEADER, do: [{ text: "crash:s1@1", sentence: "s1 crashes at tick 1" }] };
  const events = eventsWith({ 14: { kind: "node-recovered", node: "s1" } });
  const account = { first: 0, last, changes: [change(3, 0, lines)] };
  return after(emptyTrace(), { revision: 1, header, events, account, explaining: true });
}

test("while the account is behind the playhead, it keeps only what later events cannot outdate", () => {
  const shown = (count) =>
    linesAt(catchingUp(3), count).map(({ text, detail = "", repair }) => [text, detail, !!repair]);
  const past = [
    ["ended", "", false],
    ["outcome", "", false],
  ];
  assert.deepEqual(shown(20), [["s1 crashes at tick 1", "", false], ["s2 is down", "", true], ...past]);
  assert.deepEqual(shown(14), [["s1 is down", "", true], ["s2 is down", "", true], ...past]);
  assert.equal(accountAt(catchingUp(3), 20).title, "");
  assert.equal(shown(8).length, 6);
  assert.equal(accountAt(catchingUp(3), 8).title, "at 3");
});

test("a change leaves the account of the shared ticks whole, and the rows as they are in its own tick", () => {
  const changed = after(catchingUp(6), {
    revision: 2,
    header: HEADER,
    keep: 12,
    events: [{ at: 6 }],
    explaining: true,
  });
  assert.deepEqual(linesAt(changed, 12), linesAt(catchingUp(6), 12));
  assert.deepEqual(linesAt(changed, 13), linesAt(changed, 12).slice(0, 4));
});
