import assert from "node:assert/strict";
import { test } from "node:test";

import { keyName } from "../../../static/js/ui/keyboard-layouts.js";

const key = (/** @type {string} */ name, more = {}) =>
  keyName({ key: name, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, ...more });

test("keys are read with their modifiers", () => {
  assert.equal(key("D"), "d");
  assert.equal(key("Z", { ctrlKey: true, shiftKey: true }), "Ctrl+Shift+z");
  assert.equal(key("z", { metaKey: true }), "Ctrl+z");
  assert.equal(key("<", { shiftKey: true }), "<");
  assert.equal(key("ArrowLeft", { shiftKey: true }), "Shift+ArrowLeft");
  assert.equal(key("ArrowLeft", { altKey: true }), "Alt+ArrowLeft");
});

test("a symbol counts whichever modifiers type it; the browser keeps its own shortcuts", () => {
  assert.equal(key("[", { code: "Digit8", ctrlKey: true, altKey: true }), "[");
  assert.equal(key("]", { code: "Digit6", altKey: true }), "]");
  assert.equal(key("5", { code: "Digit5", shiftKey: true }), "5");
  assert.equal(key("[", { metaKey: true }), "Ctrl+[");
  assert.equal(key("d", { altKey: true }), "Alt+d");
  assert.equal(key("1", { altKey: true }), "Alt+1");
});

test("letters of other scripts count by their position, Latin ones as they are", () => {
  assert.equal(key("в", { code: "KeyD" }), "d");
  assert.equal(key("ζ", { code: "KeyZ", ctrlKey: true }), "Ctrl+z");
  assert.equal(key("Я", { code: "KeyZ", ctrlKey: true, shiftKey: true }), "Ctrl+Shift+z");
  assert.equal(key("х", { code: "BracketLeft" }), "[");
  assert.equal(key("Ю", { code: "Period", shiftKey: true }), ">");
  assert.equal(key("z", { code: "KeyY", ctrlKey: true }), "Ctrl+z");
  assert.equal(key("ü", { code: "BracketLeft" }), "ü");
});
