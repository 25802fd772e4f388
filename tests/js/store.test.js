import assert from "node:assert/strict";
import { test } from "node:test";

import { createStore } from "../../static/js/store.js";

test("the store tells whoever watches what changed, and nobody else", () => {
  const store = createStore(/** @type {any} */ ({ count: 0, playing: false }));
  /** @type {string[]} */
  const heard = [];
  store.watch(["count"], ({ count }) => heard.push(`count ${count}`));
  store.watch(["playing"], () => heard.push("playing"));
  store.set({ count: 1 });
  store.set({ count: 1 });
  assert.deepEqual(heard, ["count 0", "playing", "count 1"]);
});

test("a wait ends with the first state that passes, and leaves no watcher", async () => {
  const store = createStore(/** @type {any} */ ({ count: 0 }));
  /** @type {number[]} */
  const tested = [];
  const reached = store.when(["count"], ({ count }) => tested.push(count) && count >= 2);
  for (const count of [1, 2, 3]) store.set({ count });
  assert.equal((await reached).count, 2);
  assert.deepEqual(tested, [0, 1, 2]);
  assert.equal((await store.when(["count"], ({ count }) => count === 3)).count, 3);
});
