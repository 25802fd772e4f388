import assert from "node:assert/strict";
import { test } from "node:test";

import {
  isForElement, isSingleCharacter, keyEventFrom, speedAfter,
} from "../../../static/js/panels/shortcuts.js";
import { traceOf } from "../stage.js";

test("a field keeps the keys that it needs", () => {
  assert.ok(isSingleCharacter("d") && isSingleCharacter("?") && !isSingleCharacter(" ") && !isSingleCharacter("Home"));
  assert.ok(isForElement({ tagName: "INPUT", type: "text" }, "d"));
  assert.ok(isForElement({ tagName: "INPUT", type: "range" }, "ArrowLeft"));
  assert.ok(!isForElement({ tagName: "INPUT", type: "range" }, "d"));
  assert.ok(isForElement({ tagName: "BUTTON" }, " "));
  assert.ok(!isForElement({ tagName: "BUTTON" }, "d"));
  assert.ok(isForElement({ tagName: "DIV", isContentEditable: true }, "d"));
});

test("speeds have ends; leaps go from mark to mark", () => {
  assert.equal(speedAfter(1, 1), 2);
  assert.equal(speedAfter(8, 1), 8);
  assert.equal(speedAfter(0.25, -1), 0.25);
  const store = /** @type {any} */ ({ get: () => ({ trace: traceOf(), count: 9 }) });
  assert.equal(keyEventFrom(store, 1), 10);
  assert.equal(keyEventFrom(store, -1), 8);
});
