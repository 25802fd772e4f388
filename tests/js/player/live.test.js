import assert from "node:assert/strict";
import { test } from "node:test";

import { nextRequest } from "../../../static/js/panels/request-button.js";
import { countAfterAction, hasEffectArrived, tickOf } from "../../../static/js/player/after-change.js";
import { restarted, sameSettings, untilNeeded } from "../../../static/js/player/live.js";
import { takeArrived, withSent } from "../../../static/js/player/sent-changes.js";
import { delivered, sent } from "../runs.js";

const EVENTS = [sent("1~2.A", 0), delivered("1~2.A", 1), sent("2~1.B", 1), delivered("2~1.B", 30)];

test("a live run is extended only near its horizon", () => {
  const trace = {
    events: EVENTS,
    done: true,
    header: { live: true, until: 40 },
    report: { end: { reason: "horizon" } },
  };
  assert.equal(untilNeeded(trace, 2, 1), null);
  assert.equal(untilNeeded(trace, 2, 4), 120);
  assert.equal(untilNeeded(trace, 4, 1), 60);
  assert.equal(untilNeeded({ ...trace, report: { end: { reason: "quiescence" } } }, 4, 1), null);
});

test("runs of different lengths have the same settings", () => {
  assert.ok(sameSettings("a/?seed=1&until=90&do=heal@80", "a/?seed=1"));
  assert.ok(sameSettings("a/?seed=1&live=1&until=40", "a/?seed=1&until=40"));
});

test("a new run keeps the parameters and the requests of the normal case", () => {
  const freePlay = "a/?n=3&live=1&until=40&do=request:1:go@0";
  assert.equal(restarted("a/?n=3&live=1&do=heal@1", freePlay), freePlay);
  assert.equal(restarted("a/?n=4&live=1&do=request:1:go@0&do=heal@1", freePlay), "a/?n=4&live=1&do=request:1:go@0");
});

test("the playhead goes past an action's own step, or back to the first difference", () => {
  const position = { events: EVENTS, count: 3, tick: 4 };
  const asked = (at) => EVENTS.toSpliced(3, 0, { kind: "request-made", node: "1", at }, sent("1~2.C", at));
  assert.equal(countAfterAction(position, asked(5), ["request:1:go@5"]), 5);
  assert.equal(countAfterAction(position, asked(9), ["request:1:go@9"]), 3);
  assert.equal(
    countAfterAction(position, EVENTS.with(1, { ...EVENTS[1], kind: "message-dropped" }).toSpliced(2, 1), [
      "drop:1~2.A",
    ]),
    2,
  );
  assert.deepEqual(["crash:1@12", "cut:1~2@3-9", "crash:12@12~2.A", "drop:1~2.A"].map(tickOf), [12, 3, -1, -1]);
});

test("a frame that ends with the tick of an action decides the playhead's place", () => {
  const position = { events: EVENTS, count: 3, tick: 4 };
  const upTo = (...last) => [...EVENTS.slice(0, 3), ...last];
  const request = { kind: "request-made", node: "1", at: 5 };
  const lists = [upTo(), upTo(sent("2~1.C", 5)), upTo(request, sent("1~2.C", 5)), EVENTS];
  assert.deepEqual(
    lists.map((events) => hasEffectArrived(position, events, ["request:1:go@5"])),
    [false, false, true, true],
  );
});

test("sent changes are kept until their run arrives", () => {
  const changes = [2, 3, undefined].map((revision, n) => ({ added: [`heal@${n}`], removed: [], revision }));
  assert.equal(withSent("a/?do=heal@0", changes), "a/?do=heal@0&do=heal@1&do=heal@2");
  assert.deepEqual(takeArrived(changes, 1), []);
  assert.equal(takeArrived(changes, 3).length, 2);
  assert.equal(changes.length, 1);
});

test("each click on the request button adds another request", () => {
  assert.equal(nextRequest(["a", "b"], 5, ["a@4"], []), "b@5");
  assert.equal(nextRequest(["a"], 5, ["a@6"], ["a@5"]), "a@7");
});
