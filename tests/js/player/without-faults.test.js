import assert from "node:assert/strict";
import { test } from "node:test";

import { faultsOf, withoutFaults } from "../../../static/js/player/without-faults.js";

const FREE_PLAY = "a/?n=3&live=1&until=40";

test("faults and their repairs go, and requests stay", () => {
  const run = "a/?n=3&live=1&do=crash:1@2&do=drop:1~2.A&do=heal@9&do=recover:1@5&do=request:1:go@7";
  assert.deepEqual(withoutFaults(run, FREE_PLAY, null), {
    text: "a/?n=3&live=1&do=request:1:go@7",
    said: "Removed 2 faults and 2 repairs.",
  });
  assert.deepEqual(faultsOf("a/?do=request:1:go@7", FREE_PLAY), []);
});

test("the faults of an embed's author stay", () => {
  assert.equal(withoutFaults("a/?do=crash:1@2&do=crash:2@3", "a/?do=crash:1@2", null).text, "a/?do=crash:1@2");
});

test("the parameters of a way out are taken back, but not the user's own", () => {
  const repair = { before: "a/?n=3&live=1&do=crash:1@1", nodes: ["1", "2", "3"], after: "a/?n=5&live=1&do=crash:1@1" };
  const { text, said } = withoutFaults(`${repair.after}&do=request:2:go@7&do=request:5:go@8`, FREE_PLAY, repair);
  assert.equal(text, "a/?n=3&live=1&do=request:2:go@7");
  assert.match(said, /^Removed 1 fault\. The parameters .* Removed 1 request /);
  assert.equal(withoutFaults("a/?n=4&live=1&do=crash:1@1", FREE_PLAY, repair).text, "a/?n=4&live=1");
});

test("a node's fault counts once, however often it is changed", () => {
  const said = (...changes) => withoutFaults(["a/?n=3", ...changes].join("&do="), FREE_PLAY, null).said;
  assert.equal(said("traitor:1:split@20", "traitor:1:person@30"), "Removed 1 fault and 1 repair.");
  assert.equal(said("traitor:1:split", "traitor:1:silent@9", "traitor:1:person@30"), "Removed 1 fault and 1 repair.");
  assert.equal(said("traitor:1:person@4", "say:1~2.A:nothing"), "Removed 1 fault.");
  assert.equal(said("twin:1:2/3@0", "twin:1:3/2@5"), "Removed 1 fault.");
  assert.equal(said("clock:1:25@2", "clock:1:50@4", "clock:1:100@6"), "Removed 1 fault and 1 repair.");
  assert.equal(said("crash:1@2", "wipe:1@4", "wipe:2@4"), "Removed 2 faults and 1 repair.");
  assert.equal(said("traitor:1:split", "traitor:2:person@30"), "Removed 2 faults.");
});
