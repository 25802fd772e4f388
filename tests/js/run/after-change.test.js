// After a change the page takes over what it has computed from the events before the change. Each
// result must equal the one computed from scratch, and the old run's results must stay as they were.
import assert from "node:assert/strict";
import { test } from "node:test";

import { layout } from "../../../static/js/diagram/layout/layout.js";
import { createPlayback } from "../../../static/js/player/playback.js";
import { periodsOf } from "../../../static/js/run/lasting-statuses.js";
import { cellsAt } from "../../../static/js/run/marked-cells.js";
import { readStory } from "../../../static/js/run/messages-and-faults.js";
import { phasesOf } from "../../../static/js/run/phases.js";
import { stateAt } from "../../../static/js/run/state.js";
import { applyTrace } from "../../../static/js/run/trace.js";
import { viewsAt } from "../../../static/js/state-view/views-at.js";
import { eventName } from "../../../static/js/text/message-names.js";
import { delivered, dropped, sent, traceOf } from "../runs.js";

const TICKS = 100;
const KEEPS = [1, 127, 128, 255, 256, 257, 300, 515];

/** Runs of two variants have messages with the same names, but other fates, faults and views. */
function tickEvents(at, variant) {
  const faults = [
    { kind: "node-crashed", node: "3" },
    { kind: "network-cut", groups: [["1"], ["2", "3"]] },
    { kind: "round-started", node: "1", round: at },
    { kind: "node-recovered", node: "3" },
    { kind: "network-healed" },
    { kind: "property-violated", property: "safe" },
    { kind: "message-withheld", node: "2", message: `2~1.Pong.${at}` },
  ];
  const request = { kind: "request-made", node: "1", request: "submit", at };
  const views = { log: { groups: { [at % 9]: { at: [at, variant], shapes: [] } } } };
  const status = { name: `phase ${Math.floor((at + variant) / 4)}`, lasts: at % 11 ? "waiting" : "", detail: `${at}` };
  const phase = { name: `Term ${Math.floor((at + variant) / 9)}`, detail: "" };
  return [
    { ...request, state: { asked: at + variant }, views, status },
    sent(`1~2.Ping.${at}`, at, { arrow: { weight: (at + variant) % 2 ? "quiet" : "request", phase } }),
    { ...faults[(at + variant) % faults.length], at },
    ...(at < 3 ? [] : [(variant ? dropped : delivered)(`1~2.Ping.${at - 3}`, at)]),
    request,
    { kind: "timer-set", node: "2", timer: `2.wait.${at}`, due: at + 5 + variant, at },
  ].filter((event) => !variant || event !== request);
}

const eventsOf = (variant) => Array.from({ length: TICKS }, (_, at) => tickEvents(at, variant)).flat();
const NAMES = [...eventsOf(0), ...eventsOf(1)].flatMap((event) => [event.message, eventName(event)]).filter(Boolean);

/** `deepEqual` does not look into an index. */
const entriesOf = (index) => NAMES.map((name) => index.get(name));
const comparable = ({ byName, causes, sends, ...rest }) => [
  rest,
  ...[byName, causes, sends].map((one) => one && entriesOf(one)),
];

function liveRun() {
  const trace = traceOf(
    eventsOf(0).map((event, seq) =>
      seq % 50 ? event : { ...event, marks: [{ seq, text: "1a", label: "commits 1a", state: "final" }] },
    ),
  );
  trace.events[270].marks = [{ seq: 150, text: "1a", label: "loses 1a", broken: true }];
  trace.header.live = true;
  return trace;
}

/** The other variant from the tick of event `keep` on. */
function changed(trace, keep) {
  const { at } = trace.events[keep];
  const events = [{ kind: "node-paused", node: "2", at }, ...eventsOf(1).filter((event) => event.at > at)];
  return applyTrace(trace, { revision: trace.revision + 1, keep, events, done: true }).trace;
}

const unseen = (trace) => ({ ...trace, events: [...trace.events] });

const READINGS = {
  phases: ({ events }) => ({ bands: phasesOf(events).bands }),
  story: (trace, previous) => readStory(trace, previous),
  periods: (trace) => periodsOf(trace.events),
  cells: ({ events }) => events.map((_, seq) => cellsAt(events, seq)),
  states: (trace) => [200, 260, 520, Infinity].map((count) => stateAt(trace, count)),
  views: (trace) => [200, 260, 520, Infinity].map((count) => viewsAt(trace.events, count)),
};

for (const [name, read] of Object.entries(READINGS)) {
  test(`${name} after a change: as from scratch`, () => {
    const old = liveRun();
    const before = read(old);
    for (const keep of KEEPS) {
      const trace = changed(old, keep);
      const after = read(trace, before);
      assert.deepEqual(comparable(after), comparable(read(unseen(trace))), `keep ${keep}`);
    }
    assert.deepEqual(comparable(before), comparable(read(unseen(old))));
  });
}

test("the story after many changes, later and earlier ones: as from scratch", () => {
  let trace = liveRun();
  let story = readStory(trace);
  for (const keep of [100, 200, 300, 250, 250, 400, 50, 300]) {
    trace = changed(trace, keep);
    story = readStory(trace, story);
    assert.deepEqual(comparable(story), comparable(readStory(unseen(trace))), `keep ${keep}`);
  }
});

for (const rows of ["ticks", "events"]) {
  test(`heights with a line for each of the ${rows} after a change: as from scratch`, () => {
    const laidOut = (trace, previous, more) =>
      layout(trace, readStory(trace), { width: 800, rows, first: trace.events.length, ...more }, previous);
    const old = liveRun();
    const before = laidOut(old);
    const bySteps = laidOut(old, undefined, { steps: true });
    for (const keep of KEEPS) {
      const trace = changed(old, keep);
      const { scale } = laidOut(unseen(trace));
      assert.deepEqual(comparable(laidOut(trace, before).scale), comparable(scale), `keep ${keep}`);
      assert.deepEqual(laidOut(trace, bySteps).scale.times, scale.times, `keep ${keep}`);
    }
    assert.deepEqual(comparable(before.scale), comparable(laidOut(unseen(old)).scale));
  });
}

test("a change does not read the early events again", () => {
  const old = liveRun();
  function readAll(trace, previous = {}) {
    const story = readStory(trace, previous.story);
    stateAt(trace, trace.events.length);
    viewsAt(trace.events, trace.events.length);
    periodsOf(trace.events);
    return { story, marks: layout(trace, story, { width: 800, first: 500 }, previous.marks) };
  }
  const before = readAll(old);
  const fail = { get: () => assert.fail("an early event was read") };
  Object.defineProperties(old.events[20], { at: fail, views: fail, status: fail, marks: fail });
  Object.defineProperties(before.story.messages[1], { end: fail });
  readAll(changed(old, 515), before);
});

test("a changed live run plays at the same pace as one that was opened so", () => {
  const run = (gap) => Array.from({ length: 20 }, (_, seq) => ({ at: seq < 8 ? seq : seq * gap }));
  const [old, fresh] = [run(2), run(5)];
  function positions(...runs) {
    const playback = createPlayback({ onMove() {}, frame: () => () => {}, clock: () => 0, still: () => false });
    for (const live of runs)
      playback.setTimes(
        live.map((_, seq) => 10 * seq),
        { open: true, live },
      );
    playback.play();
    return fresh.map(() => {
      playback.skip(700);
      return [playback.count, playback.fraction];
    });
  }
  assert.deepEqual(positions(old, [...old.slice(0, 8), ...fresh.slice(8)]), positions(fresh));
});

test("a live run that came in parts plays at the same pace as one that came at once", () => {
  const events = Array.from({ length: 20 }, (_, seq) => ({ at: seq * seq }));
  const whole = events.map((_, seq) => 40 * seq);
  function positions(...lengths) {
    const playback = createPlayback({ onMove() {}, frame: () => () => {}, clock: () => 0, still: () => false });
    const places = [];
    for (const length of lengths) {
      places.push(...whole.slice(places.length, length));
      playback.setTimes(places, { open: true, live: events });
    }
    playback.play();
    return events.map(() => {
      playback.skip(1_500);
      return [playback.count, playback.fraction];
    });
  }
  assert.deepEqual(positions(3, 3, 11, 20), positions(20));
});

test("views, states and arrows after random changes and moves: as from scratch", () => {
  let seed = 1;
  const below = (most) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % most;
  };
  let trace = liveRun();
  let story = readStory(trace);
  for (let turn = 0; turn < 12; turn += 1) {
    trace = changed(trace, 1 + below(trace.events.length - 1));
    story = readStory(trace, story);
    const [fresh, first] = [structuredClone(trace), below(trace.events.length)];
    for (const count of [first, below(trace.events.length), first]) {
      assert.deepEqual(viewsAt(trace.events, count), viewsAt(fresh.events, count));
      assert.deepEqual(stateAt(trace, count), stateAt({ ...fresh }, count));
    }
    const { byKey } = layout(trace, story, { width: 800, first });
    for (const { name, end } of story.messages) assert.ok((end ?? first) < first || byKey.has(`message ${name}`), name);
  }
});
