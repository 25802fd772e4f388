// For test_hidden_events.py: a teacher causes faults in front of a class. Checks where the teacher's stage halts, and
// reports what it tells the room.
import assert from "node:assert/strict";

import { withChanges } from "../../static/js/player/undo-history.js";
import { createHold, restoreUndo } from "../../static/js/room/hold.js";
import { updateFor } from "../../static/js/room/lead-and-follow.js";
import { latestAnnotation } from "../../static/js/run/latest-annotation.js";
import { joinUntil } from "../../static/js/text/live-text.js";
import { ask, openStage } from "./stage-without-page.js";

const add = (text) => (stage) => stage.act({ add: text.replace("NOW", stage.view().next), remove: [] });
const undo = (stage) => stage.undo();
const firstMessage = (text) => (stage) =>
  add(text.replace("MESSAGE", stage.state().trace.events.find(({ arrow }) => arrow).message))(stage);

function tryThis(stage) {
  const { trace, count } = stage.state();
  const one = latestAnnotation(trace.events, "tries", count).find(({ at }) => at !== null);
  stage.replay(withChanges(joinUntil(stage.state()), [], one.do), one.at);
}

/** A protocol or a run, the teacher's tick, the tick of the hold, and the actions. */
const CASES = [
  ["raft", 12, 13, add("crash:s5@NOW"), add("crash:s1@NOW"), add("crash:s2@NOW"), undo],
  ["lamport-mutex", 2, 3, add("pause:1@NOW-30"), add("request:2:want@NOW")],
  ["paxos", 1, 2, add("cut:a1,a2/p1@NOW")],
  ["pbft", 1, 2, add("traitor:1:mislead@NOW")],
  ["event-driven", 1, 2, add("twin:broker:client,users/notes,notifier@NOW")],
  ["two-phase-commit", 30, 3, tryThis],
  ["byzantine-generals/?n=4&m=1&order=attack&seed=1", 99, 3, firstMessage("drop:MESSAGE")],
  ["ring-election", 0, 0, firstMessage("delay:MESSAGE:5"), firstMessage("copy:MESSAGE")],
];

async function crashWithEntriesInFlightAndUndoAfterReload() {
  const stage = await openStage("raft");
  createHold(stage.parts, () => true);
  stage.seek(stage.state().trace.events.filter(({ at }) => at <= 12).length);
  stage.act({ add: "request:s5:submit:command=a@13", remove: [], plays: true });
  await stage.wait();
  const { playing, tick, trace, count, scenario } = stage.state();
  assert.deepEqual([playing, tick], [false, 13]);
  assert.equal(trace.events.slice(0, count).filter(({ at, kind }) => at === 13 && kind === "message-sent").length, 4);
  add("crash:s5@NOW")(stage);
  await stage.wait();

  const reloaded = await openStage("raft", { text: joinUntil(stage.state()) });
  createHold(reloaded.parts, () => true).take(stage.state().held);
  restoreUndo(reloaded.parts, stage.state());
  reloaded.undo();
  await reloaded.wait();
  assert.deepEqual([reloaded.state().scenario, reloaded.state().held], [scenario, null]);
}

await crashWithEntriesInFlightAndUndoAfterReload();
const result = [];
for (const [run, tick, heldTick, ...actions] of CASES) {
  const stage = await openStage(run.split("/")[0], run.includes("/") ? { text: run } : {});
  const show = () => updateFor({}, stage.state()).show;
  createHold(stage.parts, () => true);
  stage.seek(stage.state().trace.events.filter(({ at }) => at <= tick).length);
  const shows = [show()];
  for (const action of actions) {
    action(stage);
    await stage.wait();
    const { held, count, trace, playing, scenario } = stage.state();
    assert.deepEqual([count, trace.events.length, trace.report, playing], [held.count, held.count, null, false], run);
    assert.equal(trace.events.at(-1).at, heldTick, scenario);
    assert.ok(!trace.events.slice(held.since).some(({ kind }) => kind.startsWith("property-")), scenario);
    shows.push(show());
  }
  const { count } = stage.state();
  stage.toggle();
  await stage.wait();
  assert.ok(!stage.state().held && stage.state().count > count, run);
  result.push([...shows, show()]);
}
await ask({ result });
process.exit();
