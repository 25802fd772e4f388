import assert from "node:assert/strict";
import { test } from "node:test";

import { positionAt } from "../../../../static/js/diagram/draw/playhead-animation.js";
import { distance } from "../../../../static/js/diagram/layout/arrows.js";
import { box, crosses, meet } from "../../../../static/js/diagram/layout/boxes.js";
import { boxOf } from "../../../../static/js/diagram/layout/label-placement.js";
import { platesFor } from "../../../../static/js/diagram/layout/plates.js";
import { layout } from "../../../../static/js/diagram/layout/layout.js";
import { bandsIn, laneEnd } from "../../../../static/js/diagram/layout/rounds-and-faults.js";
import { visibleLabels } from "../../../../static/js/diagram/layout/visible-labels.js";
import { visibleMarks } from "../../../../static/js/diagram/layout/visible.js";
import { readStory } from "../../../../static/js/run/messages-and-faults.js";
import { delivered, dropped, sent, traceOf } from "../../runs.js";

const SIGHT = { from: 0, to: 2_000, left: 48, right: 900 };
const look = (more) => ({ arrow: { label: "Vote", colour: "term 1", hue: 1, weight: "request", ...more } });
const broadcast = (more) => [
  sent("1~2.Ask", 0, look(more)),
  sent("1~3.Ask", 0, look(more)),
  delivered("1~2.Ask", 1),
  delivered("1~3.Ask", 1),
];

function lay(events, width = 900, header = {}) {
  const trace = traceOf(events);
  Object.assign(trace.header, header);
  const story = readStory(trace);
  const marks = layout(trace, story, { width });
  const arrows = [...marks.byKey.values()].filter(({ type }) => type === "arrow");
  const labels = ({ hiddenFrom = Infinity, pointedAt = [], ...sight } = {}) =>
    visibleLabels(marks, arrows, { ...SIGHT, ...sight }, hiddenFrom, pointedAt).map(({ label }) => label);
  return { marks, story, arrows, labels };
}

test("an arrow has the look that its event gives it, or else a neutral one", () => {
  const { arrows } = lay([sent("1~2.Ask", 0, look({ weight: "reply" })), sent("1~3.Ask", 0)]);
  assert.deepEqual(
    arrows.map(({ label, hue, weight }) => [label.text, hue, weight]),
    [
      ["Vote", 1, "reply"],
      ["Ask", null, "request"],
    ],
  );
});

test("a broadcast has one label, which stays with its arrow on a phone", () => {
  for (const width of [900, 390]) {
    const { labels, arrows } = lay(broadcast(), width);
    const [label, ...others] = labels({ left: 0 });
    assert.deepEqual(others, []);
    assert.ok(arrows.some(({ way }) => distance(way, label.x, label.y) < 10));
  }
});

test("a dropped arrow has its cross in the last gap, and goes on to its receiver", () => {
  const { arrows, marks } = lay([sent("1~3.Ask", 0), dropped("1~3.Ask", 1, "you")]);
  const [{ way }] = arrows;
  const { x, gap } = marks.lanes;
  assert.ok(way.x1 > x.get("2") + gap / 3 && way.x1 < way.rest.x);
  assert.ok(x.get("3") - way.rest.x < 10);
});

test("a lie keeps its hue and does not share the label of an honest message", () => {
  const events = broadcast();
  events[1].honest = {};
  const { arrows, labels } = lay(events);
  assert.deepEqual([arrows[1].hue, labels().length], [1, 2]);
});

test("quiet messages have short rows, and after the first a label only under the pointer", () => {
  const [quiet, loud] = [lay(broadcast({ weight: "quiet" })), lay(broadcast())];
  const fall = ({ arrows: [{ y0, y1 }] }) => y1 - y0;
  assert.ok(fall(quiet) < fall(loud) / 2);
  assert.equal(quiet.labels().length, 1);
  assert.equal(quiet.labels({ pointedAt: ["1~3.Ask"] }).length, 2);
});

test("a label moves to the visible part of its arrow", () => {
  const waiting = [1, 2, 3, 4, 5, 6].map((at) => ({ kind: "timer-set", node: "2", at }));
  const {
    labels,
    arrows: [{ y0 }],
  } = lay([sent("1~3.Ask", 0, look()), ...waiting, delivered("1~3.Ask", 7)]);
  const [{ x, y }] = labels();
  assert.ok(labels({ from: y + 20 })[0].y > y + 20);
  assert.ok(labels({ right: x - 20 })[0].x < x - 20);
  for (const hiddenFrom of [y0 + 5, y - 20]) assert.ok(labels({ hiddenFrom })[0].y < hiddenFrom);
});

test("the lifelines have an end while the last event of a run waits for its layout", () => {
  const { marks } = lay(broadcast());
  marks.events.push({ kind: "run-ended", at: 2 });
  assert.equal(laneEnd(marks), marks.height);
});

test("a withheld message goes on to its receiver", () => {
  const { marks, arrows } = lay([{ ...sent("1~3.Ask", 0, look()), kind: "message-withheld" }]);
  assert.ok(arrows[0].way.x1 < marks.lanes.x.get("2"));
  assert.ok(Math.abs(arrows[0].way.rest.x - marks.lanes.x.get("3")) < 10);
});

test("a message that a partition delays waits on its sender's side of the wall", () => {
  const { marks, arrows } = lay([{ kind: "network-held", groups: [["1", "2"], ["3"]] }, sent("3~1.Ask", 0, look())]);
  assert.ok(arrows[0].way.x1 > marks.lanes.x.get("3") - marks.lanes.gap / 2);
});

for (const groups of [
  [["3"], ["1", "2"]],
  [["3"], ["1"]],
]) {
  test(`a message that ${groups.join(" | ")} delays passes the wall only when it heals`, () => {
    const hold = { kind: "network-held", groups, oneway: true };
    const { marks, story, arrows } = lay([
      hold,
      sent("3~1.Ask", 0, look()),
      sent("1~3.Ask", 0, look()),
      { kind: "network-healed", at: 5 },
      delivered("3~1.Ask", 6),
      delivered("1~3.Ask", 6),
    ]);
    const { walls, y1 } = bandsIn(marks, story, 0, 2_000).find(({ kind }) => kind === "walls");
    assert.ok(positionAt(arrows[0].way, y1).x > walls[0].x);
    assert.ok(positionAt(arrows[0].way, arrows[0].y1).x < walls[0].x);
    assert.equal(arrows[1].way.bends, undefined);
  });
}

test("a label beside the head of a reply takes no room for the count of its senders", () => {
  const reply = look({ weight: "reply" });
  const { arrows, labels } = lay([
    sent("1~2.Ack", 0, reply),
    sent("3~2.Ack", 0, reply),
    delivered("1~2.Ack", 1),
    delivered("3~2.Ack", 1),
  ]);
  assert.match(labels()[0].text, /^Vote from/);
  assert.deepEqual(
    labels({ hiddenFrom: arrows[0].y0 + 2 }).map(({ text }) => text),
    ["Vote"],
  );
});

test("a long partition says where it heals", () => {
  const cut = { kind: "network-cut", groups: [["1"], ["2", "3"]] };
  const { marks, story } = lay([cut, ...broadcast(), { kind: "network-healed", at: 5 }]);
  const { seq } = bandsIn(marks, story, 0, SIGHT.to).find(({ text }) => text === "The partition heals");
  assert.equal(marks.events[seq].kind, "network-healed");
});

const cell = (label, broken) => ({ marks: [{ seq: 1, text: "x", hue: 1, state: "final", label, broken }] });
const MARKED = [
  sent("1~2.Ask", 0),
  delivered("1~2.Ask", 1, cell("chosen", false)),
  { kind: "property-violated", property: "agreement", at: 2, ...cell("lost", true) },
];

function captions(marks, count, spoilers) {
  const { small } = visibleMarks(marks, 0, SIGHT.to, { count, spoilers }, {});
  return small.flatMap(({ caption }) => caption.lines);
}

test("a broken cell replaces the plain one once the violation has happened", () => {
  const { marks } = lay(MARKED);
  assert.deepEqual(
    [1, 2, 3].map((count) => captions(marks, count, false)),
    [[], ["chosen"], ["lost"]],
  );
  assert.deepEqual(captions(marks, 2, true), ["chosen"]);
});

test("a violation in a later frame marks an event that already has its place", () => {
  const trace = traceOf(MARKED.slice(0, 2), 3, { done: false });
  const before = layout(trace, readStory(trace), { width: 900 });
  trace.events.push(MARKED[2]);
  assert.deepEqual(captions(layout(trace, readStory(trace), { width: 900 }, before), 3, false), ["lost"]);
});

test("a broken cell replaces an equal one of another event of its node and tick", () => {
  const [{ marks: plain }, { marks: broken }] = [cell("chosen", false), cell("lost", true)];
  const { marks } = lay([
    sent("1~2.Ask", 0),
    delivered("1~2.Ask", 1, { marks: plain }),
    sent("2~1.Ask", 1),
    { kind: "property-violated", property: "agreement", at: 2, marks: [{ ...broken[0], seq: 2 }] },
  ]);
  assert.deepEqual(captions(marks, 4, false), ["lost"]);
});

test("a delayed message says so, also before a live run knows its arrival", () => {
  const header = { live: true, do: [{ text: "delay:1~3.Ask:30" }] };
  const words = (events) =>
    lay(events, 900, header)
      .labels()
      .map(({ word }) => word);
  assert.deepEqual([broadcast(), broadcast().slice(0, 3)].map(words), [
    ["", "delayed"],
    ["", "delayed"],
  ]);
});

test("what a twin withholds stops between its lifelines, unless the other copy sends it", () => {
  const nodes = ["1", "2", "2_b", "3"].map((id) => ({ id, title: id }));
  const events = [
    { kind: "node-turned", node: "2", sides: [["1"], ["3"]] },
    { kind: "timer-fired", node: "2", at: 1, withheld: [{ to: "3", ...look() }] },
  ];
  const withheldIn = ({ marks }) => [...marks.byKey.values()].flatMap(({ withheld }) => withheld ?? []);
  const laid = lay(events, 900, { nodes });
  const [{ stub, label }] = withheldIn(laid);
  assert.ok(laid.marks.lanes.x.get("2") < stub.x1 && stub.x1 < laid.marks.lanes.x.get("2_b"));
  assert.deepEqual([label.text, label.word], ["Vote", "withheld"]);
  assert.deepEqual(withheldIn(lay([...events, sent("2_b~3.Ask", 1, look())], 900, { nodes })), []);
});

test("only a text that an arrow, a bar or the now-line crosses gets a plate", () => {
  const { arrows } = lay([sent("1~2.Ask", 0), delivered("1~2.Ask", 1)]);
  const [crossed, free] = [0, 40].map((dy) => box(arrows[0].way.x1, arrows[0].y1 + dy, 50, 15));
  assert.deepEqual(platesFor([crossed, free], arrows, Infinity), [{ ...crossed, pale: true }]);
  assert.deepEqual(platesFor([free], arrows, free.y + 5), [{ ...free, pale: false }]);
  assert.deepEqual(platesFor([free], arrows, Infinity, [{ x: free.x, y0: 0, y1: 900 }]), [{ ...free, pale: false }]);
});

test("the line of a violation reaches the node with the broken cell", () => {
  const { marks, story } = lay(MARKED);
  const { xs } = bandsIn(marks, story, 0, SIGHT.to).find(({ kind }) => kind === "violation");
  assert.deepEqual(xs, [marks.lanes.x.get("2")]);
});

test("the label of a violation avoids a late message", () => {
  for (const name of ["1~2.Late", "1~3.Late", "2~3.Late", "3~2.Late"]) {
    const { marks, story, arrows } = lay([sent(name, 0), ...MARKED.slice(1), delivered(name, 9)]);
    const { words } = bandsIn(marks, story, 0, SIGHT.to).find(({ kind }) => kind === "violation");
    assert.ok(!crosses(arrows[0].way, words), name);
  }
});

test("in a close-up, the label of the arrow under the pointer covers no other label", () => {
  const names = ["1~2", "1~3", "2~1", "2~3", "3~1", "3~2"].map((way) => `${way}.Ask`);
  const vote = (name) => look({ label: name.startsWith("1") ? "Prepare a" : "Commit a" });
  const events = [...names.map((name) => sent(name, 0, vote(name))), ...names.map((name) => delivered(name, 2))];
  const { marks, labels } = lay(events, 600);
  marks.ground.isCloseUp = true;
  for (const name of names) {
    const boxes = labels({ pointedAt: [name] }).map(boxOf);
    assert.ok(!boxes.some((one, at) => boxes.slice(at + 1).some((other) => meet(one, other))), name);
  }
});
