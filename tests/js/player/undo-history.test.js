import assert from "node:assert/strict";
import { test } from "node:test";

import { addressOf, createHistory, rebase, withChanges } from "../../../static/js/player/undo-history.js";

/** A browser's history of one page. */
function browser() {
  const entries = [{ state: /** @type {any} */ (null), url: "" }];
  let at = 0;
  return {
    get state() { return entries[at]?.state; },
    get length() { return entries.length; },
    get url() { return entries[at]?.url; },
    pushState(/** @type {any} */ state, /** @type {string} */ _, /** @type {any} */ url) {
      entries.splice(at + 1, Infinity, { state, url });
      at += 1;
    },
    replaceState(/** @type {any} */ state, /** @type {string} */ _, /** @type {any} */ url) {
      entries[at] = { state, url };
    },
    go: (/** @type {number} */ by) => void (at += by),
    forward: () => void (at += 1),
  };
}

test("a rewritten scenario loses and gains whole interventions only", () => {
  const text = "x/?n=4&do=drop:1~2.Order.2&do=drop:1~2.Order";
  assert.equal(withChanges(text, ["drop:1~2.Order"], null), "x/?n=4&do=drop:1~2.Order.2");
  assert.equal(withChanges(text, ["drop:1~2.Order"], "heal@3"),
    "x/?n=4&do=drop:1~2.Order.2&do=heal@3");
  assert.equal(withChanges("x/?do=heal@1", ["heal@1"], null), "x/");
});

test("a change is made again in a scenario that has changed meanwhile", () => {
  const [from, onto] = ["x/?n=3&seed=1&live=1&until=9&do=a", "x/?n=3&seed=2&live=1&until=9&do=a&do=b"];
  assert.equal(rebase("x/?n=5&seed=1&live=1&until=9&do=c", from, onto), "x/?seed=2&n=5&live=1&until=9&do=b&do=c");
});

test("Undo does not stop at a refused change, and later steps lose it", () => {
  for (const sameEntry of [true, false]) {
    const window = browser();
    const history = createHistory(window, "x/?n=3", (state) => history.moved(state));
    history.write(null, "");
    const refused = history.push("x/?n=3&do=a", null, { sameEntry });
    history.withdraw(refused, (text) => withChanges(text, ["a"], null));
    assert.deepEqual([window.url, history.canUndo(), history.canRedo()], ["/x/?n=3", false, false]);
    const again = history.push("x/?n=3&do=a", null, { sameEntry });
    history.push("x/?n=3&do=a&do=b", null, { sameEntry: true });
    history.withdraw(again, (text) => withChanges(text, ["a"], null));
    assert.equal(window.url, "/x/?n=3&do=b");
    history.undo();
    assert.equal(history.moved(window.state), "x/?n=3");
  }
});

test("an address is the scenario, the playhead and the digest", () => {
  assert.equal(addressOf("x/?n=4", 3, "0123456789"), "/x/?n=4#e=3&b=01234567");
});

test("changes push, the playhead replaces, Back undoes and Forward does again", () => {
  const window = browser();
  const history = createHistory(window, "x/?a", () => {});
  assert.equal(history.canUndo(), false);
  history.write(5, "");
  history.push("x/?b", 5);
  history.write(7, "");
  assert.equal(window.url, "/x/?b#e=7");
  assert.equal(history.canUndo(), true);
  history.undo();
  assert.equal(history.moved(window.state), "x/?a");
  assert.equal(window.url, "/x/?a#e=5");
  assert.equal(history.canRedo(), true);
  history.redo();
  assert.equal(history.moved(window.state), "x/?b");
  assert.equal(history.canRedo(), false);
});

test("a new change after an undo ends what could be redone", () => {
  const window = browser();
  const history = createHistory(window, "x/?a", () => {});
  history.write(0, "");
  history.push("x/?b", 0);
  history.undo();
  history.moved(window.state);
  history.push("x/?c", 0);
  assert.equal(history.canRedo(), false);
  history.push("x/?c", 0);
  history.undo();
  assert.equal(history.moved(window.state), "x/?a", "the same run twice is one entry");
});

test("a new change after two undos leaves nothing to redo", () => {
  const window = browser();
  const history = createHistory(window, "x/?a", () => {});
  history.write(0, "");
  for (const text of ["x/?b", "x/?c"]) history.push(text, 0);
  for (const text of ["x/?b", "x/?a"]) {
    history.undo();
    assert.equal(history.moved(window.state), text);
  }
  history.push("x/?d", 0);
  assert.equal(history.canRedo(), false);
});

test("a change that shares its entry can be redone", () => {
  const window = browser();
  const history = createHistory(window, "x/?a", (state) => history.moved(state));
  history.push("x/?b", 0, { sameEntry: true });
  history.undo();
  assert.deepEqual([history.current(), history.canRedo()], ["x/?a", true]);
  history.redo();
  assert.deepEqual([history.current(), history.canRedo()], ["x/?b", false]);
});

test("entries of somebody else are left alone", () => {
  const history = createHistory(browser(), "x/?a", () => {});
  assert.equal(history.moved(null), null);
  assert.equal(history.moved({ parley: { text: 3 } }), null);
  assert.equal(history.current(), "x/?a");
});

for (const [sameEntry, entries] of /** @type {const} */ ([[true, 1], [false, 26]])) {
  test(`Undo and Redo reach each of 200 changes, which take ${entries} of the browser's entries`, () => {
    const window = browser();
    const history = createHistory(window, "x/?0", (state) => history.moved(state));
    const numbers = [...Array(200).keys()];
    /** @param {() => void} go @param {number} number */
    function reaches(go, number) {
      go();
      assert.equal(history.moved(window.state), `x/?${number}`);
      assert.equal(window.url, `/x/?${number}#e=${number}`);
    }
    history.write(0, "");
    for (const number of numbers) history.push(`x/?${number + 1}`, number + 1, { sameEntry });
    assert.equal(window.length, entries);
    for (const number of numbers) reaches(history.undo, 199 - number);
    assert.equal(history.canUndo(), false);
    for (const number of numbers) reaches(history.redo, number + 1);
    assert.equal(history.canRedo(), false);
  });
}

test("a step keeps no digest of a shorter run", () => {
  const window = browser();
  const history = createHistory(window, "x/?until=40", (state) => history.moved(state));
  history.write(3, "0123456789");
  history.settle("x/?until=60");
  history.push("x/?until=60&do=heal@1", 3, { sameEntry: true });
  history.undo();
  assert.equal(window.url, "/x/?until=60#e=3");
});
