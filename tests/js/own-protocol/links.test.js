import assert from "node:assert/strict";
import { test } from "node:test";

import { encodeSource } from "../../../static/js/editor/source-link.js";
import { linksIn } from "../../../static/js/import/find-links.js";
import { editorAddress, readSource } from "../../../static/js/own-protocol/editor-link.js";
import { scenarioAfterEdit } from "../../../static/js/own-protocol/scenario-after-edit.js";

const MAIN = "library/lock.py";

test("an address keeps the editor's path, whatever the code calls its scenario", () => {
  assert.equal(editorAddress("/new/", "//other.example/?n=2#src=1old&e=4", "1new"), "/new/?n=2#src=1new&e=4");
  assert.equal(editorAddress("/lock/edit/", "/lock/?#src=1old", ""), "/lock/edit/");
});

test("a link carries Python files for its own page, and nothing else", async () => {
  const source = { main: MAIN, files: { "services/quorums.py": "x = 1" } };
  assert.deepEqual(await readSource(await encodeSource(source), MAIN), source);
  await assert.rejects(readSource(await encodeSource(source), "library/other.py"), /changes to library\/other.py/);
  await assert.rejects(readSource(await encodeSource(source), null), /the protocol’s file/);
  await assert.rejects(readSource(await encodeSource(null), null), /the protocol’s file/);
  for (const files of [{ "../metrics.py": "" }, { [MAIN]: 3 }, "text"]) {
    await assert.rejects(readSource(await encodeSource({ main: MAIN, files }), MAIN), /up to 60 Python files/);
  }
});

test("pasted editor links are found with their source", () => {
  for (const path of ["/lock/edit/?n=4#src=1abc&e=3", "/new/#src=1abc"]) {
    assert.deepEqual(linksIn(`Look: <https://parley.example${path}>`), [{ host: "parley.example", path }]);
  }
});

test("after an edit a preset follows its definition, and another scenario stays", () => {
  const before = { presets: [{ name: "b", query: "lock/?n=2" }] };
  const presets = [{ name: "a", query: "lock/?n=1" }, { name: "b", query: "lock/?n=3" }];
  const edited = { slug: "lock", presets, first_scenario: "lock/?n=1" };
  assert.equal(scenarioAfterEdit("lock/?n=2", before, edited), "lock/?n=3");
  assert.equal(scenarioAfterEdit("lock/?n=9", { presets: [{ name: "deleted", query: "lock/?n=9" }] }, edited), "lock/?n=1");
  assert.equal(scenarioAfterEdit("/?n=5", before, edited), "lock/?n=5");
  assert.equal(scenarioAfterEdit("/", before, edited), "lock/?n=1");
  assert.equal(scenarioAfterEdit("/", null, { slug: "lock", presets: [] }), "lock/?");
});

test("without presets the editor opens the first scenario, and follows it until the user changes the run", () => {
  const before = { slug: "lock", presets: [], first_scenario: "lock/?n=2" };
  const edited = { ...before, first_scenario: "lock/?n=2&do=request:a:start@1" };
  assert.equal(scenarioAfterEdit("/", null, edited), edited.first_scenario);
  assert.equal(scenarioAfterEdit("lock/?n=2", before, edited), edited.first_scenario);
  assert.equal(scenarioAfterEdit("lock/?n=3", before, edited), "lock/?n=3");
});
