import assert from "node:assert/strict";
import { test } from "node:test";

import { fitStatus, fitTitles } from "../../../../static/js/diagram/layout/head-texts.js";

const room = (width, lines) => ({ width, lines, measure: (text) => text.length });

test("a status wraps before its detail, then leaves it out, and is never cut", () => {
  const status = { line: "pre-candidate, term 2", word: "pre-candidate", strong: false };
  assert.deepEqual(
    [21, 20, 9, 8].map((width) => fitStatus(status, room(width, 2)).lines),
    [["pre-candidate, term 2"], ["pre-candidate,", "term 2"], ["pre-", "candidate"], []],
  );
});

test("a name that does not fit on two lines gives way to its initial", () => {
  const heads = [
    { title: "User Service", initial: "U" },
    { title: "Notifier", initial: "N" },
  ];
  assert.deepEqual(
    fitTitles(heads, room(7, 3)).map(({ lines }) => lines),
    [["User", "Service"], ["N"]],
  );
});
