// “Turn into a tour” makes a step of each caption that may be told.
import assert from "node:assert/strict";
import test from "node:test";
import { tourOf } from "../../../static/js/lesson/markdown.js";
import { tourSteps } from "../../../static/js/lesson-editor/tour-steps.js";
import { sandboxFiles } from "../../../static/js/share/sandbox-files.js";

const events = [{ at: 0 }, { at: 1, arrow: { weight: "quiet" } }, { at: 2 }].map((one, seq) => ({ ...one, seq }));
const captions = [
  { number: 1, total: 2, text: "1. *A* [b](#e=1)", start: 0, tick: 1, count: 2, events: [1], view: "dag:s1" },
  { number: 2, total: 2, text: "End.", start: 0, tick: 2, count: 3, events: [2], view: "", whole: true },
];
const account = { tick: 0, title: "", lines: [], captions };
const state = { trace: { events, accounts: [account], accountedTick: 2 }, notes: new Map() };

test("a step has its caption as plain text, its playhead, its view and its heartbeats", () => {
  assert.equal(
    tourOf("T", "/raft/?seed=1", tourSteps(state, 3)),
    "# T\n\n## Ticks 0 to 1\n\n[Tick 1.](/raft/?seed=1#e=2&view=dag&quiet=show)\n\n1\\. \\*A\\* &#91;b&#93;(&#35;e=1)\n\n" +
      "## The whole story\n\n[Tick 2.](/raft/?seed=1#e=3)\n\nEnd.\n",
  );
});

test("no caption is taken before it is reached, or during a challenge", () => {
  assert.equal(tourSteps(state, 2).length, 1);
  assert.deepEqual(tourSteps({ ...state, aim: "goal=agreement" }, 3), []);
});

test("Python in the browser learns that a storyboard is that of a challenge", async () => {
  const call = (_, args) => Promise.reject(new Error(args.challenge));
  const files = sandboxFiles(call, "/raft/?seed=1#goal=split_vote&with=drop.1&e=3", async () => "raft/?seed=1");
  await assert.rejects(files.load("svg", { kind: "storyboard", part: "" }, {}), {
    message: "goal=split_vote&with=drop.1",
  });
});
