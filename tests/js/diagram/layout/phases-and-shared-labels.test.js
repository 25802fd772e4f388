import assert from "node:assert/strict";
import { test } from "node:test";

import { layout } from "../../../../static/js/diagram/layout/layout.js";
import { phasesIn } from "../../../../static/js/diagram/layout/phases.js";
import { marksLabels } from "../../../../static/js/diagram/layout/shared-labels.js";
import { countedAt, visibleLabels } from "../../../../static/js/diagram/layout/visible-labels.js";
import { visibleMarks } from "../../../../static/js/diagram/layout/visible.js";
import { readStory } from "../../../../static/js/run/messages-and-faults.js";
import { phasesOf } from "../../../../static/js/run/phases.js";
import { delivered, dropped, sent, traceOf } from "../../runs.js";

const SIGHT = { from: 0, to: 5_000, left: 0, right: 1_046 };
const look = (label, more) => ({ arrow: { label, colour: "", hue: null, weight: "request", ...more } });
const inPhase = (name, label = name) =>
  look(label, { phase: { name, detail: "of all nodes", hue: null, replaces_label: true } });
const hop = (name, from, to, more) => [sent(name, from, more), delivered(name, to)];
const inOrder = (...events) => events.flat().sort((a, b) => a.at - b.at);
const bandsOf = (events) => phasesOf(events).bands.map(({ phase, fromAt, toAt }) => [phase.name, fromAt, toAt]);

function lay(events, view = {}, nodes = 4) {
  const trace = traceOf(events, nodes);
  const marks = layout(trace, readStory(trace), { width: 1_046, ...view });
  const shownAt = (count) => visibleMarks(marks, 0, SIGHT.to, { count, spoilers: false }, {});
  const labels = (count = events.length) =>
    visibleLabels(marks, shownAt(count).arrows, SIGHT, Infinity, []).map(
      (one) => countedAt(marks, one, count).label.text,
    );
  const captions = (count = events.length) =>
    shownAt(count).small.flatMap(({ caption }) => caption?.lines.join(" ") ?? []);
  return { marks, labels, captions };
}

const MIXED = inOrder(
  hop("1~2.A", 0, 1, inPhase("Prepare")),
  hop("2~1.A", 4, 7, inPhase("Prepare")),
  hop("3~4.X", 4, 5, look("other")),
  hop("1~3.B", 6, 9, inPhase("Commit")),
  hop("1~4.B", 10, 11, { ...inPhase("Commit"), instance: "Round 2" }),
);

test("a band spans idle ticks, and ends at a second phase or a new instance", () => {
  assert.deepEqual(bandsOf(MIXED), [
    ["Prepare", 0, 6],
    ["Commit", 7, 9],
    ["Commit", 10, 11],
  ]);
});

test("a message that a later phase has overtaken begins no band", () => {
  const events = inOrder(hop("1~2.A", 0, 9, inPhase("Round 1")), hop("1~3.B", 3, 6, inPhase("Round 2")));
  assert.deepEqual(bandsOf(events), [["Round 1", 0, 3]]);
});

test("another detail begins another band", () => {
  const toView = (view) => look("", { phase: { name: "View change", detail: `to view ${view}` } });
  const { bands } = phasesOf(inOrder(hop("1~2.A", 0, 1, toView(10)), hop("1~3.A", 4, 5, toView(11))));
  assert.deepEqual(
    bands.map(({ phase }) => phase.detail),
    ["to view 10", "to view 11"],
  );
});

test("events that come one by one make the same bands", () => {
  const growing = [];
  for (const event of MIXED) {
    growing.push(event);
    assert.deepEqual(bandsOf(growing), bandsOf([...growing]));
  }
});

test("a band does not show that its phase will resume", () => {
  const { marks } = lay(MIXED);
  const [{ y1 }, ...later] = phasesIn(marks, 0, SIGHT.to, 2, 0);
  assert.ok(y1 < marks.scale.y[2]);
  assert.deepEqual(later, []);
});

test("a band replaces only equal labels of arrows that lie wholly in it", () => {
  const first = hop("1~2.A", 0, 1, inPhase("Prepare"));
  const beside = (...events) => lay(inOrder(first, events)).labels().sort();
  assert.deepEqual(beside(...hop("3~4.A", 0, 1, inPhase("Prepare"))), []);
  assert.deepEqual(beside(...hop("3~4.A", 0, 1, inPhase("Prepare", "Prepare b"))), ["Prepare", "Prepare b"]);
  assert.deepEqual(beside(...hop("3~4.A", 0, 1, { ...inPhase("Prepare", "Prepare b"), honest: {} })), ["Prepare b"]);
  assert.deepEqual(beside(sent("3~4.A", 0, inPhase("Prepare")), dropped("3~4.A", 1, "you")), ["Prepare"]);
  assert.deepEqual(beside(...hop("3~4.B", 0, 1, inPhase("Commit"))), ["Commit", "Prepare"]);
});

test("a crowded band has no labels even if they differ, and its arrivals meet", () => {
  const relays = (length) =>
    lay(inOrder(Array.from({ length }, (_, n) => hop(`1~4.A.${n}`, 0, 1, inPhase("Relay", `v${n}`))).flat()));
  assert.notDeepEqual(relays(30).labels(), []);
  const { labels, marks } = relays(31);
  assert.deepEqual([labels(), new Set(marks.scale.y.slice(31)).size], [[], 1]);
});

test("a name stands in the margin, follows the scrolling, and has no margin on a phone", () => {
  const events = inOrder([0, 1, 2, 3, 4].flatMap((at) => hop(`1~2.A.${at}`, at, at + 1, inPhase("Prepare"))));
  const nameAt = ({ marks }, seen) => phasesIn(marks, 0, SIGHT.to, Infinity, seen)[0].name;
  const [wide, phone] = [lay(events), lay(events, { width: 390 })];
  const { box, lines } = nameAt(wide, 0);
  assert.deepEqual(
    lines.map(({ text }) => text),
    ["Prepare", "of all nodes"],
  );
  assert.ok(box.x + box.w / 2 < wide.marks.lanes.start);
  assert.ok(nameAt(wide, 100).box.y - box.h / 2 >= 100);
  assert.deepEqual([phone.marks.lanes.width, nameAt(phone, 0).lines.length], [390, 1]);
});

test("on a phone, a name takes two lines only if fewer arrows cross it then", () => {
  const linesAmong = (pairs) => {
    const events = inOrder(pairs.flatMap((pair) => hop(`${pair}.A`, 0, 1, inPhase("Phase 1: Propose"))));
    const [{ name }] = phasesIn(lay(events, { width: 390 }, 3).marks, 0, SIGHT.to, Infinity, 0);
    return name.lines.map(({ text }) => text);
  };
  assert.deepEqual(linesAmong(["2~3"]), ["Phase 1: Propose"]);
  assert.deepEqual(linesAmong(["1~2", "1~3", "2~1", "2~3", "3~1", "3~2"]), ["Phase 1:", "Propose"]);
});

const votes = (...senders) =>
  inOrder(senders.flatMap((from) => hop(`${from}~1.Vote`, 0, 1, look("yes", { weight: "reply" }))));

test("equal replies meet at one height, and their label counts those that have arrived", () => {
  const { marks, labels } = lay(votes(2, 3, 4));
  assert.equal(new Set(marks.scale.y.slice(3)).size, 1);
  assert.deepEqual([3, 4, 5, 6].map(labels), [["yes"], ["yes"], ["yes from 2 nodes"], ["yes from all 3"]]);
  assert.deepEqual(lay(votes(2, 3), {}, 3).labels(), ["yes from both"]);
});

test("equal replies to a crashed node share a label without a count", () => {
  const events = votes(2, 3, 4).map((event) => (event.at === 1 ? dropped(event.message, 1, "crash") : event));
  assert.deepEqual(lay(events).labels(), ["yes"]);
});

test("quiet messages that a node relays take no height", () => {
  const quiet = (label) => look(label, { weight: "quiet" });
  const relayed = [2, 3].flatMap((from) => [
    delivered(`${from}~1.Hello`, 1),
    sent(`1~4.Hello.${from}`, 1, quiet("hello")),
  ]);
  const { marks } = lay([sent("2~1.Hello", 0, quiet("a")), sent("3~1.Hello", 0, quiet("b")), ...relayed]);
  assert.equal(new Set(marks.scale.y.slice(2)).size, 1);
});

const marked = (plural) =>
  [1, 2, 3].map((node, seq) => ({
    at: 0,
    kind: "timer-fired",
    node: String(node),
    note: "",
    marks: [{ seq, text: "a", hue: 0, state: "final", label: "executes a", plural, broken: false }],
  }));

test("equal marks stand on their line, and their label counts those that have happened", () => {
  const { marks, captions } = lay(marked("execute a"), {}, 3);
  assert.equal(marks.byKey.get("cell 0").y, marks.scale.y[0]);
  assert.deepEqual([1, 2, 3].map(captions), [["executes a"], ["Nodes 1 and 2 execute a"], ["all 3 execute a"]]);
  assert.deepEqual(lay(marked(""), {}, 3).captions(), ["all 3: executes a"]);
});

test("captions in one line keep a distance, so that they do not read as one", () => {
  const events = marked("").map((event, seq) => ({
    ...event,
    marks: seq === 1 ? [] : [{ ...event.marks[0], label: `records 1${seq}0 coins` }],
  }));
  events.push(...inOrder(["1~2", "1~3", "3~1", "3~2"].flatMap((ends) => hop(`${ends}.A`, 0, 3, look("Marker")))));
  for (let width = 320; width < 700; width += 2) {
    const boxes = [...lay(events, { width }, 3).marks.byKey.values()].flatMap(({ caption }) => caption?.box ?? []);
    assert.ok(boxes.length > 1);
    for (const a of boxes) {
      const touching = boxes.filter((b) => Math.abs(a.y - b.y) < 8 && Math.abs(a.x - b.x) < (a.w + b.w) / 2 + 7);
      assert.deepEqual(touching, [a], `at ${width} px`);
    }
  }
});

test("a caption is nearer to its own mark than to a mark that says something else", () => {
  const labels = ["attacks at dawn", "holds back at dawn"];
  const events = labels.map((label, seq) => {
    const event = marked("")[seq];
    return { ...event, marks: [{ ...event.marks[0], label, text: label.split(" ")[0] }] };
  });
  const gap = (text, mark) => Math.abs(text.x - mark.x) - (text.w + mark.w) / 2;
  for (let width = 320; width <= 480; width += 5) {
    const { byKey } = lay(events, { width }, 2).marks;
    for (const seq of [0, 1]) {
      const [own, other] = [byKey.get(`cell ${seq}`), byKey.get(`cell ${1 - seq}`)];
      assert.ok(gap(own.caption.box, own) < gap(own.caption.box, other), `${labels[seq]} at ${width} px`);
    }
  }
});

test("the marks of a tick share their label even if a frame or the laid-out past ends among them", () => {
  const events = marked("execute a");
  const trace = traceOf(events.slice(0, 2), 3, { done: false });
  trace.header.live = true;
  const before = layout(trace, readStory(trace), { width: 900 });
  trace.events.push(events[2]);
  const after = layout({ ...trace, done: true }, readStory(trace), { width: 900 }, before);
  assert.equal(after.byKey.get("cell 0").equal.length, 3);
  assert.deepEqual(lay(events, { first: 1 }, 3).captions(), ["all 3 execute a"]);
});

test("a shared label does not count a traitor", () => {
  const events = marked("execute a");
  const turned = { kind: "node-turned", node: "3" };
  const later = events.map((event, seq) => ({ ...event, marks: [{ ...event.marks[0], seq: seq + 1 }] }));
  assert.deepEqual(lay([turned, ...later], {}, 3).captions(), ["Nodes 1 and 2 execute a"]);
});

test("a shared label says “all” only if nobody is left out, and else names or counts its nodes", () => {
  const said = (titles, ...some) => {
    const nodes = titles
      .split(",")
      .map((one, id) => ({ id: `${id}`, title: one.split(":")[0], role: one.split(":")[1] }));
    return marksLabels(nodes, { label: "acts", plural: "act" }, some.map(String));
  };
  assert.deepEqual(said("Coordinator:c,Site 1,Site 2", 1, 2), ["both act"]);
  assert.deepEqual(said("Site 1:special,Site 2,Site 3", 2, 1), ["Sites 2 and 3 act", "2 sites act"]);
  assert.deepEqual(said("Sender:s,Node 1,Node 2", 1, 2), ["Nodes 1 and 2 act", "2 nodes act"]);
  assert.deepEqual(said("Sender:s,Node 1,Node 2", 0, 1, 2), ["all 3 act"]);
  assert.deepEqual(said("S1,S2,S3,S4", 0, 1, 3), ["S1, S2 and S4 act", "3 nodes act"]);
  assert.deepEqual(said("Redis 1,Redis 2,Redis 3", 0, 1), ["Redis 1 and Redis 2 act", "2 nodes act"]);
  assert.deepEqual(said("Bank 0,Bank 1,Bank 2,Bank 3,Bank 4,Bank 5", 0, 1, 2, 3, 4), ["5 banks act"]);
  assert.deepEqual(said("Order Service:o,Payment Service:p,Broker:b", 0, 1), ["2 nodes act"]);
});

test("equal broadcasts of one phase share a label that names no senders", () => {
  const report = look("report", { phase: { name: "Report", detail: "", hue: null, replaces_label: false } });
  const events = inOrder(["1~2", "1~3", "2~1", "2~3"].flatMap((ends) => hop(`${ends}.A`, 0, 1, report)));
  assert.deepEqual(lay(events).labels(), ["report"]);
});

test("more than two equal notes of a tick are written once, except random choices", () => {
  const written = (kind, ...nodes) => lay(nodes.map((node) => ({ kind, node, note: "acts" }))).captions().length;
  assert.deepEqual(
    [written("timer-fired", "1", "2"), written("timer-fired", "1", "2", "3"), written("coin-tossed", "1", "2", "3")],
    [2, 1, 3],
  );
});

test("hidden quiet messages and their timers take no room, unless the user has dropped one", () => {
  const quiet = look("heartbeat", { weight: "quiet" });
  const beats = [2, 4, 6, 8].flatMap((at) => [
    { kind: "timer-fired", node: "1", at },
    ...hop(`1~2.Beat.${at}`, at, at + 1, quiet),
  ]);
  const loud = [hop("1~2.A", 0, 1, look("a")), hop("1~2.B", 10, 11, look("b"))];
  const { marks } = lay(inOrder(...loud, beats), { hideQuiet: true });
  assert.deepEqual([[...marks.byKey.keys()], marks.hiddenLabel], [["message 1~2.A", "message 1~2.B"], "heartbeat"]);
  assert.deepEqual(
    marks.scale.ticks.map(({ at }) => at),
    [0, 1, 10, 11],
  );
  assert.ok(marks.height <= lay(inOrder(...loud)).marks.height);
  assert.equal(
    lay([sent("1~2.Beat", 0, quiet), dropped("1~2.Beat", 1, "you")], { hideQuiet: true }).marks.byKey.size,
    1,
  );
});

/** The labels of a tick in which each of four nodes sends to all others. */
function exchange(lookOf) {
  const ends = [..."1234"].flatMap((from) => [..."1234".replace(from, "")].map((to) => [from, to]));
  const { marks } = lay(inOrder(...ends.map(([from, to]) => hop(`${from}~${to}.Vote`, 0, 1, lookOf(from)))));
  return visibleLabels(marks, [...marks.byKey.values()], SIGHT, Infinity, []).map(({ label: { text, margin } }) =>
    margin ? `margin: ${margin.lines} ${margin.detail}` : text,
  );
}

test("an exchange has one label in the margin, and only lies and exceptions have their own", () => {
  const withLast = (last) => exchange((from) => (from === "4" ? last : look("a")));
  assert.deepEqual(withLast(look("a")), ["margin: a all to all"]);
  assert.deepEqual(withLast(look("b")), ["margin: a from Nodes 1, 2 and 3", "b"]);
  assert.deepEqual(withLast({ ...look("a"), honest: {} }), ["margin: a from Nodes 1, 2 and 3", "a"]);
});

test("an exchange without a majority lists its texts only if each sender has its own", () => {
  assert.deepEqual(
    exchange((from) => look(from)),
    ["margin: 1, 2, 3, 4 all to all"],
  );
  assert.deepEqual(
    exchange((from) => look(from < "3" ? "a" : "b")),
    ["a", "b"],
  );
});

test("a lie without room keeps its content, or at least its tag", () => {
  const shown = (text) => exchange((from) => (from === "2" ? { ...look(text), honest: {} } : look("a"))).slice(1);
  const long = "Vote for a long name ".repeat(5);
  assert.deepEqual([shown(`${long}: b`), shown(long)], [["b"], [""]]);
});

test("a blocked message has its label on the side of its sender", () => {
  const cut = { kind: "network-cut", at: 0, groups: [["1", "2", "3"], ["4"]] };
  const { marks } = lay([cut, sent("4~1.A", 1, look("StartViewChange 6")), dropped("4~1.A", 2, "partition")]);
  const { label, way } = marks.byKey.get("message 4~1.A");
  assert.ok(way.atWall && !label.tight && label.x > way.x1);
});

test("in a close-up, a band does not follow its late messages into later phases", () => {
  const events = inOrder(
    hop("1~2.A", 0, 1, inPhase("Votes 1")),
    hop("1~3.A", 0, 4, inPhase("Votes 1")),
    hop("2~1.B", 1, 2, inPhase("Epoch 2")),
    hop("1~2.C", 2, 3, inPhase("Votes 2")),
  );
  const { marks } = lay(events, { only: { events: new Set(events.keys()), count: events.length } });
  const [band] = phasesIn(marks, 0, SIGHT.to, Infinity, 0);
  assert.equal(band.band.phase.name, "Votes 1");
  assert.ok(band.y1 < marks.byKey.get("message 2~1.B").y1);
});
