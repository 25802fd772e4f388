import assert from "node:assert/strict";
import { test } from "node:test";
import { changesLabel, changesOf, comparedWith } from "../../../static/js/editor/changes.js";
import { EditorState } from "../../../static/vendor/codemirror/codemirror.js";

const ORIGINAL = "first = 1\nsecond = 2\nthird = 3\nlast = 4\n";
const stateOf = (doc) => EditorState.create({ doc, extensions: comparedWith(ORIGINAL) });

test("a replaced, an added and a deleted line each count once", () => {
  for (const line of ["second = 7\n", "second = 2\nmore()\n", "send()\nsecond = 2\n", ""]) {
    const changes = changesOf(stateOf(ORIGINAL.replace("second = 2\n", line)), ORIGINAL);
    assert.equal(changesLabel(changes), "1 line changed");
  }
});

test("restoring the changes gives the original, wherever the edit was", () => {
  for (let from = 0; from <= ORIGINAL.length; from += 1) {
    for (let to = from; to <= ORIGINAL.length; to += 1) {
      for (const insert of ["", "x", "\n", "x\ny\n"]) {
        const { state } = stateOf(ORIGINAL).update({ changes: { from, to, insert } });
        const changes = changesOf(state, ORIGINAL).map((change) => change.restore);
        assert.equal(state.update({ changes }).newDoc.toString(), ORIGINAL, JSON.stringify([from, to, insert]));
      }
    }
  }
});
