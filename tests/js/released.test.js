// Files, links and drafts that a release wrote still open. The samples are in tests/released.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";

import { linkWithSource } from "../../static/js/editor/link-with-source.js";
import { decodeSource, encodedSourceIn } from "../../static/js/editor/source-link.js";
import { packageIn } from "../../static/js/editor/source-zip.js";
import { isSolved, savedAnswer } from "../../static/js/exercises/progress.js";
import { readAnswerFile } from "../../static/js/exercises/saved-answer.js";
import { textInFragment } from "../../static/js/history/text.js";
import { linksIn, textOfFile } from "../../static/js/import/find-links.js";
import { codeOfSavedPage, linkOfSavedPage } from "../../static/js/import/saved-page.js";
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
    assert.deepEqual(await sourceIn(newestDraftAddress()), SOURCE);
    assert.equal(savedDraft(), read("lesson.md"));
    assert.equal(savedAnswer("raft-vote"), "self.voted_for = sender\n");
    assert.ok(isSolved("raft-vote"));
  });
}

/** The address of the draft that the editor of that page finds in a release's storage. */
function draftAddress(release, page) {
  const stored = JSON.parse(read(`edited_code/${release}/local_storage.json`));
  globalThis.localStorage = { getItem: (key) => stored[key] };
  globalThis.location = address(page);
  globalThis.window = new EventTarget();
  return newestDraftAddress();
}

function newestDraftAddress() {
  const saved = createSavedSource();
  return saved.draftAddress(saved.drafts.others()[0]);
}

/** As the editor of the link's page reads it. */
function editedSourceIn(link) {
  const { pathname, hash } = address(link);
  return readSource(encodedSourceIn(hash), `library/${pathname.split("/")[1].replaceAll("-", "_")}.py`);
}

for (const release of readdirSync(sample("edited_code"))) {
  test(`each link of ${release} with edited code opens the files that its name lists`, async () => {
    for (const [name, { link }] of Object.entries(JSON.parse(read(`edited_code/${release}/links.json`)))) {
      const paths = Object.keys((await editedSourceIn(link)).files);
      const filesAndPackages = new Set(paths.map((path) => /^library\/\w+\//.exec(path)?.[0] ?? path));
      assert.equal([...filesAndPackages].join(" and "), name);
    }
  });
}

test("the draft of a library protocol is found, with the text of its download", async () => {
  const main = "library/two_generals.py";
  const files = { [main]: read("edited_code/34e0d545/two_generals.py.txt") };
  assert.deepEqual(await editedSourceIn(draftAddress("34e0d545", "/two-generals/edit/")), { main, files });
});

const editedPackage = () => editedSourceIn(draftAddress("27d0431c", "/lamport-mutex/edit/"));

test("the draft of a package is found, with the texts of its downloaded .zip", async () => {
  const { folder, files } = packageIn(new Uint8Array(readFileSync(sample("edited_code/27d0431c/lamport_mutex.zip"))));
  const texts = Object.entries(files).map(([path, bytes]) => [
    path.startsWith("services/") ? path : `library/${folder}/${path}`,
    textOfFile(bytes),
  ]);
  assert.deepEqual(Object.fromEntries(texts), (await editedPackage()).files);
});

// Only run.html.gz is whole. The others lack the text of their long scripts, styles and licences,
// Python among them. A drop reads none of that.
const SAVED = "saved_files/27d0431c";
const savedPage = (name) => textOfFile(new Uint8Array(gunzipSync(readFileSync(sample(`${SAVED}/${name}`)))));

for (const [name, { link, code }] of Object.entries(JSON.parse(read(`${SAVED}/pages.json`)))) {
  test(`the saved page ${name} has its link, and says whose code it needs`, async () => {
    const page = savedPage(name);
    assert.equal(linkOfSavedPage(page), link);
    const { source, edited } = await codeOfSavedPage(page);
    assert.equal(source ? "included" : edited ? "left out" : "library", code);
    if (source) assert.deepEqual(await sourceIn(await linkWithSource(link, source)), await editedPackage());
  });
}

test("a saved answer names its exercise", () => {
  const { key, hints, answer } = readAnswerFile(read(`${SAVED}/raft_vote_answer.py.txt`));
  assert.deepEqual({ key, hints, answer }, { key: "raft-vote", hints: false, answer: "    self.voted_for = sender" });
});

test("each link to a history opens its text", () => {
  for (const { link, text } of Object.values(JSON.parse(read("histories.json")))) {
    assert.equal(textInFragment(address(link).hash), text);
  }
});
