// scripts/check-browsers.js finds what the oldest supported browsers lack.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

const ROOT = join(import.meta.dirname, "../..");
const TOO_NEW = {
  "js/lookbehind.js": "/(?<=a)b/.test('ab');",
  "js/method.js": "[2, 1].toSorted();",
  "js/method-of-any.js": "JSON.parse('[]').toSorted();",
  "js/static-method.js": "Object.groupBy([], String);",
  "js/static-web-method.js": "AbortSignal.timeout(1);",
  "js/element.js": "document.body.checkVisibility();",
  "js/mixin.js": "document.adoptedStyleSheets.pop();",
  "js/global.js": "requestIdleCallback(() => {});",
  "js/class.js": "new OffscreenCanvas(1, 1);",
  "js/constructor.js": "new CSSStyleSheet();",
  "css/function.css": "a { --ink: light-dark(red, blue); }",
  "css/property.css": "a { field-sizing: content; }",
  "css/value.css": "a { overflow: clip; }",
  "css/unit.css": "a { height: 1lh; }",
  "css/selector.css": "a:popover-open { color: red; }",
  "css/at-rule.css": "@container (min-width: 1px) { a { color: red; } }",
};
const FINE = {
  "js/old-enough.js": "[1].findLast(Boolean); /\\p{L}(?=a)/u.test('');",
  "js/own-method.js": "({ toSorted() {} }).toSorted();",
  "css/nested.css": "a:has(b) { & b { height: 1dvh; } }",
  "css/with-fallback.css": "p { overflow: clip; }",
  "css/older-browsers.css": "@supports not (overflow: clip) { p { overflow: hidden; } }",
};

test("the check fails, and names exactly the files with a feature that is too new", () => {
  using project = mkdtempDisposableSync(join(tmpdir(), "parley-browsers-"));
  writeFileSync(join(project.path, "tsconfig.json"), readFileSync(join(ROOT, "tsconfig.json")));
  for (const [name, text] of Object.entries({ ...TOO_NEW, ...FINE })) {
    const path = join(project.path, "static", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  const command = [join(ROOT, "scripts/check-browsers.js"), project.path];
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: "utf8" });
  assert.equal(status, 1);
  assert.deepEqual(new Set(stderr.match(/^(?:js|css)\/[\w.-]+/gm)), new Set(Object.keys(TOO_NEW)));
  assert.match(stderr, /js\/method\.js: iOS 15\.4 lacks toSorted/);
});
