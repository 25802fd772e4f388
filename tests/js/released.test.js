// Files, links and drafts that a release wrote still open. The samples are in tests/released.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { decodeSource, encodedSourceIn } from "../../static/js/editor/source-link.js";
import { isSolved, savedAnswer } from "../../static/js/exercises/progress.js";
import { linksIn, textOfFile } from "../../static/js/import/find-links.js";
import { markdownIn } from "../../static/js/lesson/link.js";
import { savedDraft } from "../../static/js/lesson-editor/draft.js";
import { readSource } from "../../static/js/own-protocol/editor-link.js";
import { createSavedSource } from "../../static/js/own-protocol/saved-source.js";

const sample = (path) => new URL(`../released/${path}`, import.meta.url);
const read = (path) => readFileSync(sample(path), "utf8");
const address = (path) => new URL(path, "https://parley.example");
const sourceIn = (link) => decodeSource(encodedSourceIn(address(link).hash));

const MAIN = "library/first_protocol.py";
const SOURCE = { main: MAIN, files: { [MAIN]: read("shared_protocols/first_protocol.py.txt") } };

for (const name of readdirSync(sample("exports"))) {
  test(`the exported file ${name} opens its run`, () => {
    const [link] = linksIn(textOfFile(new Uint8Array(readFileSync(sample(`exports/${name}`)))));
    const { pathname, searchParams } = address(link.path);
    assert.equal(pathname, "/two-generals/");
    assert.equal(searchParams.get("r"), "2");
    assert.deepEqual(searchParams.getAll("do"), ["drop:b~a.Ack"]);
  });
}

for (const name of readdirSync(sample("browser"))) {
  const recorded = JSON.parse(read(`browser/${name}`));

  test(`the links in ${name} open their code and their lesson`, async () => {
    assert.deepEqual(await sourceIn(recorded.codeLink), SOURCE);
    assert.equal(await markdownIn(address(recorded.lessonLink).hash), read("lesson.md"));
  });

  test(`the drafts and answers in ${name} are found`, async () => {
    globalThis.localStorage = { getItem: (key) => recorded.localStorage[key] };
    globalThis.location = address("/new/");
    globalThis.window = new EventTarget();
    assert.deepEqual(await sourceIn(createSavedSource().draftAddress), SOURCE);
    assert.equal(savedDraft(), read("lesson.md"));
    assert.equal(savedAnswer("raft-vote"), "self.voted_for = sender\n");
    assert.ok(isSolved("raft-vote"));
  });
}

const EDITED = "edited_code/34e0d545";

test("each link with edited code opens the files that its name lists", async () => {
  for (const [name, { link }] of Object.entries(JSON.parse(read(`${EDITED}/links.json`)))) {
    const { pathname, hash } = address(link);
    const main = `library/${pathname.split("/")[1].replaceAll("-", "_")}.py`;
    const { files } = await readSource(encodedSourceIn(hash), main);
    assert.equal(Object.keys(files).join(" and "), name);
  }
});

test("the draft of a library protocol is found, with the text of its download", async () => {
  const stored = JSON.parse(read(`${EDITED}/local_storage.json`));
  const main = "library/two_generals.py";
  globalThis.localStorage = { getItem: (key) => stored[key] };
  globalThis.location = address("/two-generals/edit/");
  globalThis.window = new EventTarget();
  const encoded = encodedSourceIn(address(createSavedSource().draftAddress).hash);
  assert.deepEqual(await readSource(encoded, main), { main, files: { [main]: read(`${EDITED}/two_generals.py.txt`) } });
});
