import assert from "node:assert/strict";
import { test } from "node:test";
import { withClient } from "../../../static/js/history/edits.js";
import { createSession } from "../../../static/js/history/session.js";

test("a refused edit keeps an earlier one that had no answer yet", async () => {
  const refusals = [];
  let latest = "";
  /** Allows two clients, and answers only the latest text, as the page's checker does. */
  async function check(text) {
    latest = text;
    await null;
    if (text !== latest) return null;
    const clients = text.split("\n").map((line) => line.slice(0, -1));
    if (clients.length > 2) return { mistake: { line: 3, sentence: "Too many." } };
    return { history: { clients, operations: [], otherLines: [] } };
  }
  const session = createSession("P1:", check, { changed() {}, refused: (one) => refusals.push(one) });
  await session.write("P1:");
  const addClient = () => session.edit({ history: withClient(session.state().history), selected: null });
  await Promise.all([addClient(), addClient(), addClient()]);
  assert.deepEqual([session.state().text, session.state().waiting, refusals], ["P1:\nP2:", false, ["Too many."]]);
  session.move(-1);
  assert.equal(session.state().text, "P1:");
});

test("undo takes back only the edit that has no answer yet, and redo brings it back", async () => {
  let latest = "";
  async function check(text) {
    latest = text;
    await null;
    const clients = text.split("\n").map((line) => line.slice(0, -1));
    return text === latest ? { history: { clients, operations: [], otherLines: [] } } : null;
  }
  const session = createSession("P1:", check, { changed() {}, refused: assert.fail });
  await session.write("P1:");
  const addClient = () => session.edit({ history: withClient(session.state().history), selected: null });
  await addClient();
  await Promise.all([addClient(), session.move(-1)]);
  assert.equal(session.state().text, "P1:\nP2:");
  await session.move(1);
  assert.equal(session.state().text, "P1:\nP2:\nP3:");
});
