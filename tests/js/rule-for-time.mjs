// For tests/playground/test_consequences.py: when an action plays, pauses, goes back and presses the main button.
import assert from "node:assert/strict";

import { actionsFor } from "../../static/js/interventions/actions.js";
import { liesStartNow } from "../../static/js/interventions/intervention.js";
import { drop } from "../../static/js/interventions/one-click-actions.js";
import { usualSides } from "../../static/js/interventions/traitor/twins.js";
import { linesAt } from "../../static/js/run/account.js";
import { situationAt } from "../../static/js/run/latest-annotation.js";
import { ask, openStage } from "./stage-without-page.js";

async function pausedAt(tick, slug, options) {
  const stage = await openStage(slug, options);
  stage.seek(stage.state().trace.events.filter(({ at }) => at <= tick).length);
  return stage;
}

const click = (stage, what) => stage.act({ add: `${what}@${stage.view().next}`, remove: [] });
const kinds = (stage) => stage.changes().map((one) => one.split(":")[0]);
const hasVerdict = (stage) => linesAt(stage.state().trace, stage.state().count).at(-1)?.sort === "verdict";

async function oneUndoTakesBackTheFaultAndItsRequest() {
  const stage = await pausedAt(20, "lamport-mutex");
  click(stage, "crash:0"); // whose turn it was
  await stage.wait();
  const both = stage.changes();
  assert.match(both.join(" "), /^crash:0@11 request:1:want@12$/);
  assert.equal(stage.state().addedRequest.note, "Parley pressed “Request entry” for you.");
  stage.undo();
  await stage.wait();
  assert.deepEqual([stage.changes(), stage.state().canUndo], [[], false]);
  stage.redo();
  await stage.wait();
  assert.deepEqual(stage.changes(), both);
}

async function aFaultAtTheEndOfARequestGetsAnother() {
  const stage = await pausedAt(4, "pbft");
  click(stage, "traitor:0:mislead");
  await stage.wait();
  assert.deepEqual([kinds(stage), hasVerdict(stage)], [["request", "traitor"], true]);
}

async function onlyFreePlayGetsARequest() {
  for (const options of [
    { hasTask: () => true },
    { isStudent: true },
    { text: "paxos/?do=request:p1:propose:value=x@0" },
  ]) {
    const stage = await pausedAt(99, "paxos", options);
    click(stage, "crash:a1");
    await stage.wait();
    assert.deepEqual(kinds(stage), ["crash"]);
  }
}

async function aCrashedLeaderIsReplacedUnlessTheUserSteps() {
  const ticks = {};
  for (const how of ["paused", "reduced motion", "stepped", "playing"]) {
    globalThis.matchMedia = () => ({ matches: how === "reduced motion" });
    const stage = await pausedAt(15, "raft");
    if (how === "stepped") stage.step(-1);
    if (how === "playing") stage.toggle();
    const { next } = stage.view();
    click(stage, "crash:s5");
    assert.equal(await stage.wait(60), false, how);
    assert.deepEqual([kinds(stage), stage.state().playing], [["crash"], how === "playing"], how);
    const hasLeader = linesAt(stage.state().trace, stage.state().count).some(({ sort }) => sort === "outcome");
    assert.equal(hasLeader, how !== "stepped", how);
    ticks[how] = stage.state().tick - next;
  }
  assert.deepEqual([ticks.stepped, ticks["reduced motion"]], [0, ticks.paused]);
}

async function aRequestPlaysUntilItIsDone() {
  const stage = await pausedAt(15, "raft");
  click(stage, "request:s5:submit:command=a");
  await stage.wait();
  const { trace, count, playing } = stage.state();
  assert.deepEqual([playing, trace.events.slice(count).filter(({ marks }) => marks?.length)], [false, []]);
}

async function anElectionAfterADropPlaysToItsEnd() {
  for (const name of ["5~1.Coordinator", "5~2.Coordinator", "5~4.Coordinator", "4~5.Election"]) {
    const stage = await pausedAt(3, "bully");
    stage.act(drop(stage.view().story.byName.get(name), stage.view())[0].change({}));
    await stage.wait();
    const { trace, count, playing } = stage.state();
    const end = [playing, situationAt(trace.events, count).text];
    assert.deepEqual(end, [false, "Node 5 leads, and every other node follows it."], name);
  }
}

async function playNeverGoesBack() {
  const stage = await pausedAt(9, "paxos");
  click(stage, "crash:a1");
  await stage.wait();
  const { next } = stage.view();
  click(stage, "recover:a1");
  stage.toggle();
  assert.equal(stage.state().tick, next - 1);
  assert.equal(await stage.wait(), false);
  assert.deepEqual([stage.state().tick, stage.state().playing], [next, true]);
}

async function aTraitorStartsNowIfItCanStillLie() {
  const generals = (await pausedAt(0, "byzantine-generals")).view();
  assert.deepEqual([liesStartNow(generals, "0"), liesStartNow(generals, "1")], [false, true]);
  assert.ok(liesStartNow((await pausedAt(20, "raft")).view(), "1"));
}

async function eachCopyOfATwinHasAPartner() {
  assert.deepEqual(usualSides("users", (await pausedAt(9, "event-driven")).view())[1], ["broker"]);
}

async function crashingTheReceiverOfAHeartbeatInFlightAddsNoRequest() {
  const stage = await pausedAt(30, "raft");
  const { story, next } = stage.view();
  const before = kinds(stage);
  const { name } = story.messages.find((one) => one.kind === "AppendEntries" && one.sentAt >= next);
  stage.seek(story.byName.get(name).sent + 1);
  const action = actionsFor({ type: "message", name }, stage.view()).find(({ id }) => id === "crash-before");
  stage.act(action.change({}));
  await stage.wait();
  assert.equal(stage.view().story.byName.get(name).by, "crash");
  assert.deepEqual(kinds(stage).sort(), [...before, "crash"].sort());
}

await oneUndoTakesBackTheFaultAndItsRequest();
await aFaultAtTheEndOfARequestGetsAnother();
await onlyFreePlayGetsARequest();
await aCrashedLeaderIsReplacedUnlessTheUserSteps();
await aRequestPlaysUntilItIsDone();
await anElectionAfterADropPlaysToItsEnd();
await playNeverGoesBack();
await crashingTheReceiverOfAHeartbeatInFlightAddsNoRequest();
await aTraitorStartsNowIfItCanStillLie();
await eachCopyOfATwinHasAPartner();
await ask({ result: "passed" });
process.exit();
