import assert from "node:assert/strict";
import { test } from "node:test";

import { fileGroups, startOfRules } from "../../../static/js/editor/file-groups.js";
import { namesAt } from "../../../static/js/editor/names-at.js";
import { editedSource, withProtocolFiles } from "../../../static/js/editor/package-files.js";
import { encodeSource } from "../../../static/js/editor/source-link.js";
import { packageIn, zipOf } from "../../../static/js/editor/source-zip.js";
import { readSource } from "../../../static/js/own-protocol/editor-link.js";
import { strFromU8, strToU8, zipSync } from "../../../static/vendor/fflate/fflate.js";

const main = "library/lock.py";
const PACKAGE = { "library/lock/__init__.py": "from .rules import A", "library/lock/rules.py": "A = 'größer'" };
const ORIGINALS = { ...PACKAGE, "services/quorums.py": "n = 1" };
const SERVICE = { "services/quorums.py": "n = 2" };
const carried = (texts) => editedSource(main, texts, ORIGINALS).files;

test("a link carries a package whole or not at all, and only the edited services", () => {
  const rule = { "library/lock/rules.py": "A = 2" };
  assert.deepEqual(carried(ORIGINALS), {});
  assert.deepEqual(carried({ ...ORIGINALS, ...SERVICE }), SERVICE);
  assert.deepEqual(carried({ ...ORIGINALS, ...rule }), { ...PACKAGE, ...rule });
});

test("a protocol in a link is never completed from the library", () => {
  for (const files of [{ [main]: "whole" }, { "library/lock/__init__.py": PACKAGE["library/lock/__init__.py"] }]) {
    assert.deepEqual(withProtocolFiles({ main, files }, ORIGINALS), files);
    assert.deepEqual(carried(files), files);
  }
  assert.deepEqual(withProtocolFiles({ main, files: SERVICE }, ORIGINALS), { ...PACKAGE, ...SERVICE });
});

test("a link with a package opens at its protocol and at /new/", async () => {
  const source = { main, files: PACKAGE };
  for (const page of [main, null]) assert.deepEqual(await readSource(await encodeSource(source), page), source);
  await assert.rejects(readSource(await encodeSource({ ...source, main: "library/other.py" }), null), /does not/);
  await assert.rejects(readSource(await encodeSource({ main, files: { "library/../a.py": "" } }), main), /up to 30/);
});

test("the tabs begin with the rules, also those in a service", () => {
  const texts = {
    "p/display.py": "from protocols.services import words, voter",
    "p/challenges.py": "",
    "p/election.py": "    @upon(Vote)",
    "p/messages.py": "class Vote(Message):",
    "p/rules.py": "",
    "p/__init__.py": "",
  };
  const ruleServices = ["services/voter.py", "services/no_longer_imported.py"];
  assert.deepEqual(
    fileGroups(Object.keys(texts), ruleServices, (path) => texts[path] ?? ""),
    {
      rules: ["p/rules.py", "p/election.py", "services/voter.py", "p/messages.py"],
      other: ["p/__init__.py", "p/display.py", "p/challenges.py"],
      services: ["services/words.py"],
    },
  );
});

test("rules open at the first handler or workflow, or else below the imports", () => {
  const [head, handler] = ["import a\n\ndef helper():\n    return 1\n\n", "    @upon(Vote)\n"];
  const workflow = "def order():\n    a = 1\n\n    paid = yield pay()\n";
  assert.equal(startOfRules(head + handler + workflow), head.length);
  assert.equal(startOfRules(head + workflow + handler), head.length);
  assert.equal(startOfRules(head), head.indexOf("def"));
});

test("completion knows the parameters in another file of the package", () => {
  const related = "class Lock(Protocol):\n    n: int = param(3)";
  const names = namesAt([], "self.protocol.", "self.protocol.".length, related).map(({ name }) => name);
  assert.deepEqual(names, ["n"]);
});

const mapped = (object, change) => Object.fromEntries(Object.entries(object).map(change));
const zipped = (files) => zipSync(mapped(files, ([name, text]) => [name, strToU8(text)]));
const inFolder = (folder, files) => mapped(files, ([name, text]) => [folder + name, text]);
const UNPACKED = { "__init__.py": "from .rules import A", "rules.py": "A = 'größer'", ...SERVICE };

function opened(zip) {
  const { folder, files } = packageIn(zip);
  return [folder, mapped(files, ([name, bytes]) => [name, strFromU8(bytes)])];
}

test("a download has the package or the one file, and the edited services", () => {
  assert.deepEqual(opened(zipOf({ main, files: { ...PACKAGE, ...SERVICE } })), ["lock", UNPACKED]);
  const oneFile = zipOf({ main, files: { [main]: "whole", ...SERVICE } });
  assert.deepEqual(opened(oneFile), ["lock", { "__init__.py": "whole", ...SERVICE }]);
});

test("a .zip opens as programs write it", () => {
  const added = { ".DS_Store": "x", "__pycache__/rules.pyc": "x", "rules copy.py": "x", "tests/__init__.py": "" };
  for (const [folder, files] of [
    ["", UNPACKED],
    ["lock", inFolder("./homework/lock/", UNPACKED)],
    ["lock", { ...inFolder("lock/", { ...UNPACKED, ...added }), "__MACOSX/__init__.py": "x" }],
    ["lock", mapped(inFolder("lock/", UNPACKED), ([name, text]) => [name.replaceAll("/", "\\"), text])],
  ]) {
    assert.deepEqual(opened(zipped(files)), [folder, UNPACKED]);
  }
});

test("a .zip without one small package is refused with the reason", () => {
  const many = Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`m${index}.py`, ""]));
  for (const [zip, said] of [
    [zipped({ "lock.py": "" }), /this one has none/],
    [zipped({ ...inFolder("a/", UNPACKED), ...inFolder("b/", UNPACKED) }), /2 packages, such as a\/ and b\//],
    [zipped({ ...UNPACKED, "large.py": " ".repeat(600_000) }), /up to 500 kB .* has 601 kB in 4/],
    [zipped({ ...UNPACKED, ...many }), /in 30 files\. .* in 33/],
    [zipped(UNPACKED).slice(0, -30), /is damaged/],
    [new Uint8Array(), /is damaged/],
  ]) {
    assert.throws(() => packageIn(zip), said);
  }
});
