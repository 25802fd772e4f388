import assert from "node:assert/strict";
import { test } from "node:test";

import { latestNews, narratedEvent, sentencesAt, toneOf, withoutTag } from "../../../static/js/panels/narration.js";
import { EVENTS } from "../stage.js";

const UNCHANGED = { whatif: {}, branches: { root: "a", current: "a" }, description: { presets: [] } };

test("a timer that is set or cancelled is not what is told, but the deed it belongs to", () => {
  const events = [["message-delivered", 4], ["message-sent", 4], ["timer-set", 4], ["timer-cancelled", 9]]
    .map(([kind, at]) => ({ kind, at }));
  assert.deepEqual([0, 1, 2, 3, 4].map((count) => narratedEvent(events, count)),
    [undefined, events[0], events[1], events[1], events[3]]);
});

test("a running cluster's news is the election, not a late vote or a property that follows from it", () => {
  const events = [
    { kind: "message-sent", message: "vote", arrow: { weight: "reply" } },
    { kind: "message-sent", message: "late", arrow: { weight: "reply" } },
    { kind: "message-delivered", message: "vote", state: { role: "leader" } },
    { kind: "message-delivered", message: "late" },
    { kind: "property-satisfied" },
    { kind: "property-violated" },
  ];
  const story = { byName: new Map([["vote", { sent: 0 }], ["late", { sent: 1 }]]) };
  assert.deepEqual([3, 4, 5, 6].map((count) => latestNews({ trace: { events, accounts: [] }, story, count })), [2, 2, 2, 5]);
});

test("what a timer sends again to a node that is down is no news", () => {
  const again = { message: "again", to: "2", cause: "fired 1.beat", arrow: { weight: "request" } };
  const events = [
    { kind: "request-made" },
    { kind: "timer-fired" },
    { kind: "message-sent", ...again },
    { kind: "message-dropped", message: "again", by: "crash" },
  ];
  const story = { byName: new Map([["again", { sent: 2 }]]) };
  const news = (up) => latestNews({ trace: { events, accounts: [] }, story, count: 4, now: { nodes: { 2: { up } } } });
  assert.deepEqual([news(false), news(true)], [0, 3]);
});

test("narration has a word for what an event is", () => {
  assert.deepEqual(toneOf(EVENTS[13]), ["bad", "Broken"]);
  assert.deepEqual(toneOf(EVENTS[9]), ["traitor", "Lie"]);
  assert.equal(toneOf(EVENTS[4]), null);
  assert.equal(toneOf(undefined), null);
  assert.equal(withoutTag(/** @type {any} */ (EVENTS[13])), "IC1. 1 retreats.");
  assert.equal(withoutTag({ at: 0, kind: "run-ended" }), "run-ended");
});

test("the situation is the large sentence, unless a question hides it", () => {
  const situation = { word: "Broken", text: "1 retreats." };
  const events = [EVENTS[7], { ...EVENTS[13], situation }];
  const texts = (count, hidesSituation) =>
    sentencesAt({ trace: { events, accounts: [] }, count, hidesSituation, ...UNCHANGED }).map(({ text }) => text);
  assert.deepEqual(texts(2, false), ["1 retreats.", ""]);
  events[0] = { ...events[0], situation: { word: "Waiting", text: "Node 3 is down." } };
  assert.deepEqual(texts(1, true), ["Node 3 crashes.", ""]);
  events[1] = { at: events[0].at, kind: "property-satisfied", text: "Satisfied: Progress." };
  assert.deepEqual(texts(2, true), ["Node 3 crashes.", ""]);
});

test("a problem has its causes once they have come", () => {
  const events = [{ ...EVENTS[7], situation: { word: "Waiting", text: "Nobody leads.", asked: 0 } }];
  const large = (...causes) => sentencesAt({ trace: { events, accounts: [{ tick: events[0].at, causes }] }, count: 1, ...UNCHANGED })[0].causes;
  assert.equal(large(), "");
  assert.equal(large({ asked: 0, text: "Cause: Node 3 is down." }), "Cause: Node 3 is down.");
});

test("only a step tells its event beside the situation", () => {
  const events = [{ ...EVENTS[7], situation: { word: "Waiting", text: "Nobody leads." } }];
  const small = (stepping) => sentencesAt({ trace: { events, accounts: [] }, count: 1, stepping, ...UNCHANGED })[1].text;
  assert.deepEqual([small(true), small(false)], ["Node 3 crashes.", ""]);
});

test("the server says where a tag ends, and a recording without that shows its whole sentence", () => {
  assert.equal(withoutTag({ kind: "property-pending", text: "Open: Ends.", untagged: "Ends." }), "Ends.");
  assert.equal(withoutTag({ kind: "message-delivered", text: "Satisfied: the client leaves." }), "Satisfied: the client leaves.");
  assert.equal(withoutTag({ kind: "property-satisfied", text: "Satisfied: Ends." }), "Satisfied: Ends.");
});
