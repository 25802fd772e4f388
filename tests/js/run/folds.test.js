import assert from "node:assert/strict";
import test from "node:test";

import { fitOf, UNFITTED } from "../../../static/js/diagram/layout/fit.js";
import { openingAt } from "../../../static/js/diagram/layout/folds.js";
import { layout } from "../../../static/js/diagram/layout/layout.js";
import { ALL_FOLDS, closedFolds, foldsOf, foldText, listedSeqs, restWords } from "../../../static/js/run/folds.js";
import { readStory } from "../../../static/js/run/messages-and-faults.js";
import { counted, delivered, load, sent, traceOf } from "../runs.js";

const NONE = new Set();
const nameOf = (hop) => `${1 + (hop % 3)}~${1 + ((hop + 1) % 3)}.Token.${1 + Math.floor(hop / 3)}`;

/** A token takes one hop in each tick, and is quiet from tick 3 on. Tick t begins with event 2t - 1. */
function ring(lastTick, annotations = {}) {
  const events = [sent(nameOf(0), 0)];
  const beside = { 3: { quiet: "tokens" }, ...annotations };
  for (let at = 1; at <= lastTick; at += 1)
    events.push(delivered(nameOf(at - 1), at, beside[at]), sent(nameOf(at), at));
  return traceOf(events, 3, { header: { ...traceOf([]).header, live: true } });
}

const textsOf = ({ events }) => foldsOf(events).map((fold) => foldText(events, fold));

function laidOut(trace, count, previous) {
  const opening = openingAt(trace.events, { count, spoilers: false, unfolded: NONE });
  return layout(trace, readStory(trace), { width: 900, opening }, previous);
}

test("five quiet ticks are a fold, and four are not", () => {
  assert.deepEqual(textsOf(ring(6)), []);
  assert.deepEqual(textsOf(ring(7)), ["ticks 3–7: tokens"]);
});

test("a fold ends before what has led to a loud event, with the words that it had by then", () => {
  const trace = ring(30, {
    8: { quiet: "tokens and more" },
    13: { quiet: "too late" },
    14: { loud: 12 },
    20: { quiet: "beats" },
  });
  assert.deepEqual(textsOf(trace), ["ticks 3–11: tokens and more", "ticks 20–30: beats"]);
});

test("the part of a fold after the playhead names a decisive step", () => {
  const { events } = ring(30, { 9: { quiet: "A commits b", marks: [{ label: "commits b", state: "final" }] } });
  assert.equal(restWords(events, { from: 11, to: 40 }), "“commits b” and more");
  assert.equal(restWords(events, { from: 21, to: 40 }), "more of the same");
});

test("closed folds leave out what is unfolded, and tell nothing of a hidden future", () => {
  const state = {
    trace: ring(30, { 14: { loud: 14 }, 20: { quiet: "beats" } }),
    count: 19,
    spoilers: true,
    unfolded: NONE,
  };
  const second = { from: 39, to: 61 };
  assert.deepEqual(closedFolds(state), [{ from: 5, to: 27 }, second]);
  assert.deepEqual(closedFolds({ ...state, spoilers: false }), [{ from: 5, to: 19 }]);
  assert.deepEqual(closedFolds({ ...state, unfolded: new Set([5]) }), [second]);
  assert.deepEqual(closedFolds({ ...state, unfolded: new Set([ALL_FOLDS]) }), []);
});

test("the log lists one row for a fold", () => {
  assert.deepEqual(listedSeqs(8, [{ from: 2, to: 6 }]), [0, 1, 2, 6, 7]);
  assert.equal(listedSeqs(8, []), null);
});

test("a run that grows is read only where it is new", () => {
  const longer = ring(5_010).events;
  const [events, count] = counted(longer.slice(0, -20));
  foldsOf(events);
  events.push(...longer.slice(-20));
  count.reads = 0;
  assert.equal(foldsOf(events)[0].to, longer.length);
  assert.ok(count.reads < 100, `${count.reads} reads`);
});

test("while the last band counts up, the newest round is drawn below it at the same height", () => {
  const trace = ring(400);
  const tops = new Set();
  let marks;
  for (const tick of [20, 21, 26, 100, 399]) {
    marks = laidOut(trace, 2 * tick + 1, marks);
    const [band, round] = marks.scale.folds;
    assert.deepEqual([band.sort, round.sort], ["band", "round"]);
    assert.ok(marks.byKey.has(`message ${nameOf(tick)}`));
    assert.ok(!marks.byKey.has(`message ${nameOf(tick - 8)}`));
    tops.add(marks.scale.y[round.from]);
  }
  assert.equal(tops.size, 1);
});

test("a new round reads no event of the band above it", () => {
  const whole = ring(5_000);
  const [events, count] = counted(whole.events);
  const trace = { ...whole, events };
  const story = readStory(trace);
  const at = (place, previous) => {
    const opening = openingAt(events, { count: place, spoilers: false, unfolded: NONE });
    return layout(trace, story, { width: 900, opening }, previous);
  };
  const before = at(9_000);
  count.reads = 0;
  at(9_020, before);
  assert.ok(count.reads < 1_000, `${count.reads} reads`);
});

test("print shows what is folded", () => {
  const trace = ring(30);
  assert.ok(layout(trace, readStory(trace), { width: 900, printed: true }).byKey.has(`message ${nameOf(15)}`));
});

test("a short run is spread over the free height, but not on a phone", () => {
  const { trace, story, description } = load("generals");
  const settings = { width: 900, description };
  const usual = layout(trace, story, settings).height;
  const { spread } = fitOf(trace, settings, usual + 100);
  const { height } = layout(trace, story, { ...settings, spread });
  assert.ok(height > usual + 50 && height <= usual + 100, `${usual} became ${height}`);
  assert.equal(fitOf(trace, { ...settings, width: 390 }, usual + 100), UNFITTED);
});
