import assert from "node:assert/strict";
import { test } from "node:test";

import { bandsIn } from "../../../../static/js/diagram/layout/rounds-and-faults.js";
import { box, crosses, meet } from "../../../../static/js/diagram/layout/boxes.js";
import { layout } from "../../../../static/js/diagram/layout/layout.js";
import { chipHeight } from "../../../../static/js/diagram/layout/lifeline-marks.js";
import { nowAt } from "../../../../static/js/diagram/layout/time-scale.js";
import { readStory } from "../../../../static/js/run/messages-and-faults.js";
import { counted, crowd, delivered, dropped, load, NAMES, sent, traceOf } from "../../runs.js";

const WIDTHS = [390, 900, 1440];
const lay = (trace, width = 900, description = null, rows = "ticks") =>
  layout(trace, readStory(trace), { width, description, rows, rawFields: true });
const arrowsOf = (marks) => [...marks.byKey.values()].filter(({ type }) => type === "arrow");
const chipsOf = (marks) => [...marks.byKey.values()].filter(({ kind }) => kind === "chip");
const boxOf = ({ label: { x, y, w, angle } }) => box(x, y, w, 15, angle);
const chipBox = ({ x, y, w, text }) => box(x, y, w, chipHeight(text));

for (const name of NAMES) {
  for (const width of WIDTHS) {
    test(`${name} at ${width}: no label lies on another, nor on a chip`, () => {
      const { trace, description } = load(name);
      const marks = lay(trace, width, description);
      const shown = arrowsOf(marks).filter(({ label }) => label && !label.tight).map(boxOf);
      const all = [...shown, ...chipsOf(marks).map(chipBox)];
      all.forEach((one, k) => all.slice(k + 1).forEach((other) =>
        assert.ok(!meet(one, other), `${JSON.stringify(one)} ${JSON.stringify(other)}`)));
      const shared = arrowsOf(marks).filter(({ label }) => label.shared);
      assert.ok(shown.length + shared.length >= 0.8 * arrowsOf(marks).length, "most labels find a place");
    });
  }

  test(`${name}: with one line per tick, each node's events and the playhead only go down`, () => {
    const { trace, description } = load(name);
    const marks = lay(trace, 900, description);
    const { y, times } = marks.scale;
    const last = new Map();
    trace.events.forEach(({ node, at }, seq) => {
      if (node) assert.ok(y[seq] >= (last.get(node) ?? 0), `event ${seq}`);
      last.set(node, y[seq]);
      assert.ok(times[seq] >= Math.max(y[seq], times[seq - 1] ?? 0));
      if (at > trace.events[seq - 1]?.at) assert.ok(y[seq] > times[seq - 1]);
    });
    for (const { way, message } of arrowsOf(marks)) assert.ok(way.y1 > way.y0, message.name);
  });

  test(`${name}: with one line per event, later is never higher, and an arrow always falls`, () => {
    const { trace, description } = load(name);
    const marks = lay(trace, 900, description, "events");
    marks.scale.y.forEach((y, seq) => assert.ok(seq === 0 || y >= marks.scale.y[seq - 1]));
    for (const { way, message } of arrowsOf(marks)) assert.ok(way.y1 > way.y0, message.name);
    assert.ok(marks.height > marks.scale.y.at(-1));
  });

  test(`${name}: streamed in bits it has the same geometry`, () => {
    const { trace, description } = load(name);
    const view = { width: 900, description };
    const whole = layout(trace, readStory(trace), view);
    const growing = { ...trace, events: [], done: false };
    let story = readStory(growing);
    let marks = layout(growing, story, view);
    for (const event of trace.events) {
      growing.events.push(event);
      story = readStory(growing, story);
      marks = layout(growing, story, view, marks);
    }
    assert.deepEqual(marks.scale.y, whole.scale.y);
    const ways = (each) => arrowsOf(each).map(({ key, way }) => [key, way]).sort();
    assert.deepEqual(ways(marks), ways(whole));
    marks = layout({ ...growing, done: true }, story, view, marks);
    assert.deepEqual(marks.byKey, whole.byKey);
    assert.equal(marks.open.size, 0);
  });
}

test("two deliveries to one node at one tick stand apart", () => {
  const trace = traceOf([sent("1~3.A", 0), sent("2~3.B", 0), delivered("1~3.A", 2),
    delivered("2~3.B", 2)]);
  const { y } = lay(trace).scale;
  assert.equal(y[0], y[1], "two nodes send on one line");
  assert.equal(y[3] - y[2], 12);
});

test("a broadcast leaves from one point", () => {
  const { y } = lay(traceOf([sent("1~2.A", 0), sent("1~3.A", 0)])).scale;
  assert.equal(y[0], y[1]);
});

test("two messages to one receiver do not leave from one point", () => {
  const { y } = lay(traceOf([sent("1~2.A", 0), sent("1~2.B", 0)])).scale;
  assert.ok(y[1] > y[0]);
});

test("an idle stretch is cut short, and says how long it was", () => {
  const quiet = (ticks) => lay(traceOf([sent("1~2.A", 0), delivered("1~2.A", 2),
    sent("2~1.B", 2 + ticks)]), 900, null, "events").scale;
  assert.deepEqual(quiet(4).breaks, []);
  assert.equal(quiet(40).breaks[0].ticks, 40);
  assert.equal(quiet(40).y[2], quiet(4000).y[2]);
});

test("a message that met a partition ends on its sender's side of the wall, and says so", () => {
  const trace = traceOf([{ kind: "network-cut", groups: [["1"], ["2", "3"]] }, sent("1~3.A", 1),
    dropped("1~3.A", 3, "partition")]);
  const marks = lay(trace, 900);
  const { x } = marks.lanes;
  const wall = (x.get("1") + x.get("2")) / 2;
  const { way, label } = marks.byKey.get("message 1~3.A");
  assert.deepEqual([wall - way.x1, label.word], [9, "blocked"]);
});

test("a cut link has no wall, and its message ends just before the receiver", () => {
  const trace = traceOf([{ kind: "network-cut", groups: [["1"], ["3"]] }, sent("1~3.A", 1),
    dropped("1~3.A", 3, "partition")]);
  const marks = lay(trace, 900);
  const { x, gap } = marks.lanes;
  const { x1 } = marks.byKey.get("message 1~3.A").way;
  assert.ok(x1 > x.get("3") - gap / 3 && x1 < x.get("3"));
});

test("on a phone the lanes keep their least width and the paper grows", () => {
  const { lanes } = lay(traceOf([], 10), 390);
  assert.ok(lanes.gap >= 80);
  assert.ok(lanes.width > 390);
});

test("the playhead moves from event to event", () => {
  const { scale } = lay(traceOf([sent("1~2.A", 0), delivered("1~2.A", 5)]));
  assert.equal(nowAt(scale.times, 1, 0), scale.y[0]);
  assert.equal(nowAt(scale.times, 1, 0.5), (scale.y[0] + scale.y[1]) / 2);
  assert.equal(nowAt(scale.times, 2, 0), scale.y[1]);
});

test("the last frame of a long run reads no more events than an early one", () => {
  const trace = crowd(2_000, 8);
  const [events, count] = counted([]);
  const growing = { ...trace, events, done: false };
  let story = readStory(growing);
  let marks = layout(growing, story, { width: 900 });
  const costs = [];
  for (let from = 0; from < trace.events.length; from += 200) {
    growing.events.push(...trace.events.slice(from, from + 200));
    count.reads = 0;
    story = readStory(growing, story);
    marks = layout(growing, story, { width: 900 }, marks);
    costs.push(count.reads);
  }
  assert.ok(costs.at(-1) < 1.2 * costs[1], String(costs));
  assert.ok(marks.shelves.find(5000, 6000).size < 400);
});

test("a playhead beyond the end stands at the end, in an empty run at the start", () => {
  const { scale } = lay(traceOf([sent("1~2.A", 0), delivered("1~2.A", 5)]));
  assert.equal(nowAt(scale.times, 99, 0.5), scale.y[1]);
  assert.equal(nowAt(lay(traceOf([])).scale.times, 7, 0.5), 0);
});

test("a request has its note beside its mark, and the empty note hides a timer", () => {
  const marks = lay(traceOf([{ kind: "request-made", node: "1", note: "pays 10" },
    { kind: "timer-fired", node: "2", timer: "2.work", note: "" }]));
  assert.deepEqual([...marks.byKey.values()].map(({ caption }) => caption.lines), [["pays 10"]]);
});

test("raw fields show if the user asks for them, and else if the protocol does", () => {
  const { trace, story, description } = load("bully");
  const hasChips = (raw_fields, rawFields) =>
    chipsOf(layout(trace, story, { width: 900, description: { ...description, raw_fields }, rawFields })).length > 0;
  assert.deepEqual([hasChips(false, null), hasChips(true, null), hasChips(false, true), hasChips(true, false)],
    [false, true, true, false]);
});

const ended = (...events) => {
  const trace = traceOf([...events, { kind: "run-ended", at: 4, reason: "goal" }], 2);
  const story = readStory(trace);
  const marks = layout(trace, story, { width: 800 });
  const end = bandsIn(marks, story, 0, marks.height).find(({ kind }) => kind === "end");
  return { marks, text: end.text, words: end.words };
};

test("a run that waits to be asked for something says so, any other how it ended", () => {
  assert.equal(ended().text, "Select a node to make a request.");
  assert.equal(ended(sent("1~2.Ask", 0)).text, "The run ends at tick 4: the protocol has reached its goal.");
});

test("a run with a violation does not say that it has reached its goal", () => {
  const violation = { kind: "property-violated", at: 2, node: null, property: "agreement", reason: "They differ." };
  assert.equal(ended(sent("1~2.Ask", 0), violation).text, "The run ends at tick 4. It has violated a property.");
});

test("the words at the end stand below what is still on its way", () => {
  const { marks, words } = ended(sent("1~2.Ask", 0));
  assert.ok(words.y - words.h / 2 > marks.byKey.get("message 1~2.Ask").way.y1);
  assert.ok(words.y + words.h / 2 < marks.height);
});

test("a message that arrives in the tick of its send arrives below the send", () => {
  const { y } = lay(traceOf([sent("1~2.A", 0), delivered("1~2.A", 0)])).scale;
  assert.ok(y[1] > y[0]);
});

test("equal messages of one tick share a label, but not on paper", () => {
  const names = [..."1234"].flatMap((from) => [..."1234"].filter((to) => to !== from).map((to) => `${from}~${to}.RequestVote`));
  const trace = traceOf([...names.map((one) => sent(one, 0)), ...names.map((one) => delivered(one, 1))], 4);
  const arrows = arrowsOf(layout({ ...trace, done: true }, readStory(trace), { width: 600 }));
  assert.ok(arrows.some(({ label }) => label.shared));
  assert.equal(new Set(arrows.filter(({ label }) => !label.tight).map(({ message }) => message.from)).size, 1);
  const printed = layout({ ...trace, done: true }, readStory(trace), { width: 600, printed: true });
  assert.ok(arrowsOf(printed).every(({ label }) => !label.shared));
});

test("messages in flight get labels when a room holds back the later events", () => {
  const { trace: whole, description } = load(NAMES[0]);
  const curtain = whole.events.findIndex(({ kind }) => kind === "message-sent") + 1;
  const trace = { ...whole, events: whole.events.slice(0, curtain), done: false };
  const labels = (view) => arrowsOf(layout(trace, readStory(trace), { width: 900, description, ...view })).map(({ label }) => label?.tight);
  assert.deepEqual([labels({}), labels({ curtain })], [[undefined], [false]]);
});

const crashed = (node, at) => ({ kind: "node-crashed", node, at, text: "" });
const captionsOf = (marks) => [...marks.byKey.values()].flatMap(({ caption }) => caption?.box ?? []);

test("the note of a crash keeps off a message in flight when a room holds back the later events", () => {
  const trace = { ...traceOf([sent("3~1.Commit", 1), crashed("3", 1)], 4), done: false };
  const marks = layout(trace, readStory(trace), { width: 600, curtain: trace.events.length });
  assert.ok(!crosses(arrowsOf(marks)[0].way, captionsOf(marks)[0]));
});

test("the note of a crash keeps off a message in flight at the end of a live run", () => {
  const trace = { ...traceOf([sent("3~1.Commit", 1), crashed("3", 1)], 4), done: true };
  trace.header.live = true;
  const marks = layout(trace, readStory(trace), { width: 600 });
  assert.ok(!crosses(arrowsOf(marks)[0].way, captionsOf(marks)[0]));
});

test("the notes of two crashes in one tick do not read as one word", () => {
  const trace = { ...traceOf([crashed("1", 1), crashed("3", 1)], 3), done: true };
  for (let width = 200; width <= 430; width += 5) {
    const [one, other] = captionsOf(layout(trace, readStory(trace), { width, narrowest: 40 }));
    assert.ok(!meet({ ...one, w: one.w + 20 }, other), `${width} px`);
  }
});

for (const rows of ["ticks", "events"]) {
  test(`the heading of an instance stands above its tick, with one line per ${rows.slice(0, -1)}`, () => {
    const at = (tick, more) => ({ at: tick, kind: "request-made", node: "1", text: "", ...more });
    const { trace } = load(NAMES[0]);
    const node = trace.header.nodes[0].id;
    const events = [at(0, { node }), at(1, { node }), at(1, { node, instance: "Transaction 2" })];
    const marks = lay({ ...trace, events }, 900, null, rows);
    const [heading, ...others] = bandsIn(marks, readStory({ events }), 0, Infinity);
    assert.deepEqual([heading.text, others], ["Transaction 2", []]);
    assert.ok(marks.scale.y[0] + 15 < heading.y0 && heading.y0 + 15 < marks.scale.y[1]);
  });
}
