// The title and the notes in a link. tests/kernel/scenario/test_link_notes.py gives Python the same cases.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { NOTES_MAX, readNotes, withNotes, withoutNotes, writeNotes } from "../../../static/js/text/link-notes.js";
import { fragmentOf } from "../../../static/js/text/link-text.js";

const cases = JSON.parse(readFileSync(new URL("../../support/link_notes.json", import.meta.url), "utf8"));
const opened = (fragment) => fragmentOf(new URL(`https://parley.example/raft/?n=3${fragment}`));

const notesOf = (entries) => new Map(entries.map(([key, text, declared]) => [key, { text, ...declared }]));

const CHANGES = [
  (fields) => `#${fields}`,
  ...[").", ">", "”", "。", "?utm_source=chat"].map((sign) => (fields) => `#${fields}${sign}`),
  (fields) => `#${fields.replaceAll("&", "&amp;")}`,
  (fields) => `#${encodeURI(fields)}`,
  (fields) => `#${encodeURIComponent(fields)}`,
  (fields) => `#${encodeURIComponent(encodeURIComponent(fields))}`,
  (fields) => `%23${fields}`,
];

test("notes are written in the released form, and survive chat and mail programs", () => {
  for (const { title, notes, fields } of cases.written) {
    assert.equal(writeNotes({ title, notes: notesOf(notes) }), fields);
    for (const change of CHANGES) {
      const fragment = opened(change(`${fields}&e=5`));
      assert.deepEqual(readNotes(fragment), { title, notes: notesOf(notes), problems: [] }, fragment);
      assert.equal(withoutNotes(fragment), "#e=5");
    }
  }
});

test("typed and damaged links give what can be read, and say what is left out", () => {
  for (const { fragment, title, notes, problems } of cases.read) {
    assert.deepEqual(readNotes(opened(fragment)), { title, notes: notesOf(notes), problems }, fragment);
  }
});

test("the limits count characters and notes", () => {
  assert.equal(readNotes(`#title=${"😀".repeat(80)}`).title, "😀".repeat(80));
  assert.deepEqual(readNotes(`#title=${"😀".repeat(81)}&note=1f:${"a".repeat(601)}`).problems, [
    "The title has 81 characters; the limit is 80.",
    "The note at tick 1 has 601 characters; the limit is 600.",
  ]);
  const { notes, problems } = readNotes(Array.from({ length: 30 }, (_, tick) => `note=${tick}`).join("&"));
  assert.deepEqual([notes.size, problems], [NOTES_MAX, ["The link has more than 20 notes."]]);
});

test("notes replace those of an address, and stand before the playhead", () => {
  const written = { title: "New", notes: new Map() };
  assert.equal(withNotes("/a/?n=1#src=x&title=Old&e=4&b=1", written), "/a/?n=1#src=x&title=New&e=4&b=1");
  assert.equal(withNotes("/a/?n=1", written), "/a/?n=1#title=New");
});
