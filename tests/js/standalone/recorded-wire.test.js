import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settled } from "node:timers/promises";
import { recordedWire } from "../../../static/js/standalone/recorded-wire.js";
import { Peer } from "../peer.js";

const LIVE = "p/?seed=1&live=1";
const eventsNamed = (...names) => names.map((name) => ({ name, at: name.charCodeAt(0) }));
const end = (until, count, reason = "horizon") => ({
  until,
  count,
  digest: `${until}/${count}`,
  report: { end: { reason } },
});
const RECORDINGS = {
  [LIVE]: {
    header: { text: `${LIVE}&until=40`, until: 40, live: true },
    events: eventsNamed("a", "b", "c", "d"),
    account: [{ tick: eventsNamed("d")[0].at, title: "P with a crash" }],
    ends: [end(40, 2), end(60, 3), end(80, 4)],
  },
  "p/?one": {
    header: { text: "p/?one", until: 9 },
    events: eventsNamed("a", "b"),
    account: [],
    ends: [end(0, 2, "settled")],
  },
  "p/?two": {
    header: { text: "p/?two", until: 9 },
    events: eventsNamed("a", "x", "y"),
    account: [],
    ends: [end(0, 3, "settled")],
  },
};

/** `say` sends a command, and returns the frames that came since the last call. */
async function page({ withPython = true, ready = undefined } = {}) {
  const python = new Peer();
  const starts = [];
  const connectPython = () => new Promise((resolve, reject) => starts.push({ ready: () => resolve(python), reject }));
  const wire = recordedWire(async (key) => RECORDINGS[key], withPython ? connectPython : undefined, ready);
  const frames = [];
  wire.addEventListener("message", ({ data }) => frames.push(JSON.parse(data)));
  const heard = () => settled().then(() => frames.splice(0));
  await heard();
  const say = (id, command) => {
    wire.send(JSON.stringify({ id, ...command }));
    return heard();
  };
  const open = (scenario, digest = "") => say("o", { open: { scenario, digest } });
  return { python, starts, heard, say, open };
}

test("a live recording opens at the link's length and is extended in the same revision", async () => {
  const { open, say, starts } = await page();
  const [, { trace: first }] = await open(`${LIVE}&until=60`);
  assert.deepEqual([first.header.text, first.header.until, first.digest], [`${LIVE}&until=60`, 60, "60/3"]);
  const [ack, { trace }] = await say("e", { extend: 70 });
  assert.deepEqual(ack, { ack: { id: "e", revision: 1 } });
  assert.deepEqual([trace.revision, trace.keep, trace.events, trace.until], [1, 3, eventsNamed("d"), 80]);
  assert.equal(trace.report.end.reason, "horizon");
  assert.deepEqual([first.account.changes, trace.account.changes], [[], RECORDINGS[LIVE].account]);
  assert.equal(starts.length, 0);
});

test("without Python the last end is final, and a change is refused", async () => {
  const { open, say } = await page({ withPython: false });
  const [, { trace }] = await open(`${LIVE}&until=70`);
  assert.equal(trace.until, 80);
  assert.equal(trace.report.end.reason, "limit:recording");
  const [{ refusal }] = await say("c", { add: "crash:a@1" });
  assert.match(refusal.sentence, /only a recording/);
});

test("another recording keeps the common events only if the page has them", async () => {
  const { open } = await page();
  await open("p/?one");
  assert.equal((await open("p/?two", "0/2"))[1].trace.keep, 1);
  assert.equal((await open("p/?one", "another"))[1].trace.keep, 0);
});

test("a click waits for Python, which first catches up unseen", async () => {
  const { open, say, heard, python, starts } = await page();
  await open("p/?one");
  await open(`${LIVE}&until=40`);
  assert.deepEqual(await say("c1", { add: "crash:a@1" }), []);
  assert.deepEqual(await say("c2", { extend: 60 }), [], "the recording is that of the run without the crash");
  starts[0].ready();
  await heard();
  assert.equal(python.heard.pop().open.scenario, `${LIVE}&until=40`);
  python.say({ trace: { revision: 1, done: true, digest: "40/2" } });
  assert.deepEqual(await heard(), []);
  assert.deepEqual(
    python.heard.map(({ id }) => id),
    ["c1", "c2"],
  );
  python.say({ ack: { id: "c1", revision: 2 } });
  assert.deepEqual(await heard(), [{ ack: { id: "c1", revision: 3 } }]);
});

test("if Python's run differs from the recording, the page gets it", async () => {
  const { open, say, heard, python, starts } = await page();
  await open("p/?one");
  await say("c", { add: "crash:a@1" });
  starts[0].ready();
  await heard();
  python.say({ trace: { revision: 1, done: true, digest: "other" } });
  assert.deepEqual(await heard(), [{ trace: { revision: 2, done: true, digest: "other" } }]);
});

test("a recorded run replaces the clicks that wait", async () => {
  const { open, say, heard, python, starts } = await page();
  await open("p/?one");
  await say("c", { add: "crash:a@1" });
  assert.equal((await open("p/?two"))[1].trace.header.text, "p/?two");
  starts[0].ready();
  await heard();
  python.say({ trace: { revision: 1, done: true, digest: "0/3" } });
  await heard();
  assert.deepEqual(
    python.heard.map((command) => command.open?.scenario),
    ["p/?two"],
  );
});

test("if Python cannot start, the click is refused with the reason and the next one tries again", async () => {
  const { open, say, heard, starts } = await page();
  await open("p/?one");
  await say("c1", { add: "crash:a@1" });
  starts[0].reject(new Error("No WebAssembly."));
  assert.deepEqual(await heard(), [{ refusal: { id: "c1", code: "Refused", sentence: "No WebAssembly.", hint: "" } }]);
  await say("c2", { add: "crash:a@1" });
  assert.equal(starts.length, 2);
});

test("Python that has started in the background catches up before the first click", async () => {
  const { promise: ready, resolve } = Promise.withResolvers();
  const { open, say, heard, python, starts } = await page({ ready });
  await open("p/?one");
  resolve();
  await heard();
  starts[0].ready();
  await heard();
  assert.equal(python.heard.pop().open.scenario, "p/?one");
  python.say({ trace: { revision: 1, done: true, digest: "0/2" } });
  assert.deepEqual(await say("c", { add: "crash:a@1" }), []);
  assert.deepEqual(python.heard, [{ id: "c", add: "crash:a@1" }]);
});
