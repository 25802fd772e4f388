// How an answer gets into the file of an exercise, and an error's line back into the field.
import assert from "node:assert/strict";
import { test } from "node:test";
import { fileWith, lineInField, protocolText } from "../../../static/js/exercises/answer-file.js";

const sheet = { before: "class A:\n    def f():\n", given: "def f():\n", after: "\nB = 1\nEXERCISE = 2\n" };

test("an answer may begin at the margin, and use tabs or no-break spaces", () => {
  for (const answer of ["if a:\n    b", "    if a:\n        b", "\tif a:\n\t\tb", "\u00a0if a:\n\u00a0 \u00a0  b"]) {
    assert.equal(fileWith(sheet, answer), `${sheet.before}        if a:\n            b\n${sheet.after}`);
  }
});

test("a deeper answer continues the last given block", () => {
  assert.equal(fileWith(sheet, "        a"), `${sheet.before}            a\n${sheet.after}`);
});

test("a comment at the margin does not count as indentation", () => {
  assert.equal(fileWith(sheet, "# a\n    b"), `${sheet.before}        # a\n        b\n${sheet.after}`);
});

test("the first line of code after the answer counts as the answer's last", () => {
  assert.deepEqual([1, 2, 3, 4, 7, 8].map((line) => lineInField(sheet, "a\nif b:\n", line)), [0, 1, 2, 3, 3, 0]);
});

test("the whole protocol ends before the hints", () => {
  assert.ok(protocolText(sheet, "a").endsWith("B = 1"));
});
