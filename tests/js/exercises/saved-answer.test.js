// The file of a student's answer gives back what was typed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { answerFileText, openSavedAnswer, readAnswerFile } from "../../../static/js/exercises/saved-answer.js";

const GIVEN = "@upon(Ping)\ndef answer(self, sender, ping):\n";
const SAVED = { key: "own.week-1.Übung (2)", title: "Übung (2)", hints: false, answer: "    pass" };

test("an answer comes back unchanged", () => {
  for (const answer of ["", "    ", "x = 1\n\n", "\n\tif $&:\n# The answer begins below this line.\n  pass"]) {
    for (const hints of [true, false]) {
      const saved = { ...SAVED, hints, answer };
      assert.deepEqual(readAnswerFile(answerFileText(saved, GIVEN)), saved);
    }
  }
});

test("a protocol is no answer, and a damaged file says what is missing", () => {
  assert.equal(readAnswerFile("from protocols.kernel import *\n"), null);
  assert.throws(() => readAnswerFile(answerFileText(SAVED, GIVEN).replace("begins", "")), /is missing/);
});

test("an answer to a teacher's own exercise needs the page of that exercise", async () => {
  await assert.rejects(
    openSavedAnswer(answerFileText(SAVED, GIVEN), /** @type {any} */ ({})),
    /Übung \(2\).*Open the link/,
  );
});
