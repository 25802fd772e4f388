// Choosing two rows of “Which protocol?”.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readTableAddress } from "../../../static/js/compare/costs/address.js";
import { choiceSentence, toggled } from "../../../static/js/which-protocol/choice.js";

test("a third row keeps the other two, and a second tick removes a row", () => {
  assert.deepEqual(toggled(["raft", "zab"], "pbft"), ["raft", "zab", "pbft"]);
  assert.equal(choiceSentence(["Raft", "Zab", "PBFT"]), "3 are chosen. Only two fit side by side.");
  assert.deepEqual(read("#zab,raft,pbft").chosen, ["zab", "raft", "pbft"]);
  assert.deepEqual(toggled(["raft", "zab"], "raft"), ["zab"]);
});

const read = (address) =>
  readTableAddress(new URL(address, "https://parley.example/"), { f: ["1", "2"], slugs: ["raft", "zab", "pbft"] });

test("an address that a chat program has changed makes the same choice", () => {
  const rows = ["#pbft,zab", "#pbft,zab.", "#pbft,zab)", "#pbft%2Czab", "#PBFT,%20Zab", "%23pbft,zab"];
  for (const address of [...rows.map((one) => `?f=2${one}`), "?f=2.#pbft,zab,zab", "?f%3D2&si=x#pbft,zab"]) {
    assert.deepEqual(read(address), { f: "2", chosen: ["pbft", "zab"], problem: "" }, address);
  }
  assert.deepEqual(read(""), { f: "1", chosen: [], problem: "" });
});

test("what the page cannot show is named", () => {
  assert.deepEqual(read("?f=3#paxos,zab"), {
    f: "1",
    chosen: ["zab"],
    problem: "In the link, f must be 1 or 2, not “3”. You see f=1. The table has no protocol “paxos”.",
  });
});
