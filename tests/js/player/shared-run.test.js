// The title and the notes follow their run, and the link's run can be restored.
import assert from "node:assert/strict";
import test from "node:test";
import { followSharedRun } from "../../../static/js/player/shared-run.js";
import { createStore } from "../../../static/js/store.js";

const RUN = "raft/?seed=1&live=1";
const events = (...kinds) => kinds.map((kind, index) => ({ kind, at: 10 * index }));

function opened(fragment) {
  const store = createStore({
    scenario: "",
    until: 0,
    trace: {},
    title: "",
    notes: new Map(),
    description: { presets: [] },
  });
  const calls = [];
  const record = (name) => (value) => calls.push([name, value]);
  const session = { seek: record("seek"), expect: record("expect"), noted: () => {} };
  const shared = followSharedRun({ store, session, open: record("open"), toast: record("toast") }, fragment);
  const show = (text, list, until = 40) =>
    store.set({ scenario: text, until, trace: { header: { text, live: true, until }, events: list, done: true } });
  show(RUN, events("a", "b", "c", "d"));
  return { shared, show, calls, words: () => [store.get().title, ...store.get().notes.keys()] };
}

test("playing on is no change; a change hides the title and the notes from its tick on", () => {
  const { shared, show, words } = opened("#title=T&note=10f:x&note=20o:y&note=30&e=3");
  show(RUN, events("a", "b", "c", "d", "e"), 80);
  assert.deepEqual([shared.isShown(), words()], [true, ["T", "10f", "20o", "30"]]);
  show(`${RUN}&do=crash:s1@20`, events("a", "b", "crash", "d"));
  assert.deepEqual([shared.isShown(), words()], [false, ["", "10f"]]);
  show(`${RUN}&do=crash:s1@90`, events("a", "b", "c", "d", "e", "crash"));
  assert.deepEqual(words(), ["", "10f", "20o", "30"]);
  show(RUN, events("a", "b", "c", "d"));
  assert.deepEqual(words(), ["T", "10f", "20o", "30"]);
});

test("words for a changed run do not replace those of the link", () => {
  const { shared, show, words } = opened("#title=T");
  show(`${RUN}&do=x`, events("a", "x"));
  shared.write({ title: "Mine", notes: new Map() });
  show(RUN, events("a", "b"));
  assert.deepEqual(words(), ["T"]);
  show(`${RUN}&do=x`, events("a", "x"));
  assert.deepEqual(words(), ["Mine"]);
});

test("the link's run returns with its length and its playhead", () => {
  const { shared, show, calls } = opened("#e=3");
  shared.restore();
  show(`${RUN}&do=x`, events("a", "x"), 200);
  shared.restore();
  assert.deepEqual(calls, [
    ["seek", 3],
    ["open", `${RUN}&until=40`],
    ["expect", 3],
  ]);
});

test("two links to one run each keep their own words and playhead", () => {
  const [ann, text] = ["#title=Ann&note=10:a&e=1", `${RUN}&until=40`];
  const { shared, calls, words } = opened(ann);
  shared.visit(undefined, "#title=Bo&note=20:b&e=3");
  assert.deepEqual(words(), ["Bo", "20"]);
  shared.visit(text, ann);
  assert.deepEqual(words(), ["Ann", "10"]);
  shared.restore();
  assert.deepEqual(calls, [["seek", 1]]);
  shared.visit(undefined, "#e=2");
  assert.deepEqual(words(), [""]);
});

test("Undo leads to the link's run, and keeps the link's playhead for the way back", () => {
  const { shared, show, calls, words } = opened("#title=T&e=3");
  show(`${RUN}&do=x`, events("a", "x"));
  shared.visit(`${RUN}&until=40`, "#title=T&e=1");
  show(RUN, events("a", "b", "c", "d"));
  shared.restore();
  assert.deepEqual([words(), calls], [["T"], [["seek", 3]]]);
});

test("a reader learns what a change leaves out, and can keep it through further changes", () => {
  const { shared, show, words } = opened("#title=T&note=10:x&note=20:y&note=30:z");
  assert.deepEqual(shared.leftOut(), { hasTitle: false, steps: 0 });
  show(`${RUN}&do=x`, events("a", "b", "x", "d"));
  assert.deepEqual(shared.leftOut(), { hasTitle: true, steps: 2 });
  shared.keep();
  assert.deepEqual([words(), shared.leftOut()], [["T", "10", "20", "30"], { hasTitle: false, steps: 0 }]);
  assert.deepEqual(["10", "20"].map(shared.isOutdated), [false, true]);
  show(`${RUN}&do=x&do=y`, events("y"));
  assert.deepEqual(words(), ["T", "10", "20", "30"]);
});
