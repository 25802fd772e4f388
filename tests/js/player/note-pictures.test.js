import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotePictures } from "../../../static/js/player/note-pictures.js";

/** What the page sends and says for 20 notes with 40 patterns of so many characters each. */
async function outcome(patternChars) {
  const note = { text: "", cells: Array(40).fill("x".repeat(patternChars)) };
  const notes = new Map(Array.from({ length: 20 }, (_, tick) => [String(tick), note]));
  const state = { notes, trace: { done: true, events: [] } };
  const [sent, said] = [[], []];
  const pictures = createNotePictures({
    store: { get: () => state, set() {}, watch() {} },
    socket: { retry() {}, steps: (command) => sent.push(command) },
    toast: (sentence) => said.push(sentence),
  });
  const loaded = pictures.load();
  if (sent.length === 0) await loaded;
  return { sent: sent.length, said: said.join() };
}

test("pictures that the server would refuse are not sent, and the page names the limit", async () => {
  assert.deepEqual(await outcome(20), { sent: 1, said: "" });
  const { sent, said } = await outcome(100);
  assert.equal(sent, 0);
  assert.match(said, /more than 32 kB/);
});
