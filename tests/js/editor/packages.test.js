import assert from "node:assert/strict";
import { test } from "node:test";

import { fileGroups, startOfRules } from "../../../static/js/editor/file-groups.js";
import { linkWithSource } from "../../../static/js/editor/link-with-source.js";
import { namesAt } from "../../../static/js/editor/names-at.js";
import { editedSource, withProtocolFiles, withSharedFiles } from "../../../static/js/editor/package-files.js";
import { importedSharedFiles } from "../../../static/js/editor/shared-files.js";
import { encodedSourceIn, encodeSource } from "../../../static/js/editor/source-link.js";
import { packageIn, zipOf } from "../../../static/js/editor/source-zip.js";
import { readSource } from "../../../static/js/own-protocol/editor-link.js";
import { strFromU8, strToU8, zipSync } from "../../../static/vendor/fflate/fflate.js";

const main = "library/lock.py";
const INIT = "from .rules import A\nfrom protocols.services import core, log";
const PACKAGE = { "library/lock/__init__.py": INIT, "library/lock/rules.py": "A = 'größer'" };
const CORE = { "services/core.py": "from protocols.services.quorums import n" };
const ORIGINALS = { ...PACKAGE, ...CORE, "services/quorums.py": "n = 1", "services/log.py": "" };
const SERVICE = { "services/quorums.py": "n = 2" };
const carried = (texts) => editedSource(main, texts, ORIGINALS).files;

test("a link carries a package whole or not at all, the edited services, and those that import them", () => {
  const rule = { "library/lock/rules.py": "A = 2" };
  assert.deepEqual(carried(ORIGINALS), {});
  assert.deepEqual(carried({ ...ORIGINALS, ...SERVICE }), { ...PACKAGE, ...CORE, ...SERVICE });
  assert.deepEqual(carried({ ...ORIGINALS, ...rule }), { ...PACKAGE, ...rule });
});

test("a protocol in a link is never completed from the library", () => {
  for (const files of [{ [main]: "whole" }, { "library/lock/__init__.py": PACKAGE["library/lock/__init__.py"] }]) {
    assert.deepEqual(withProtocolFiles({ main, files }, ORIGINALS), files);
    assert.deepEqual(carried(files), files);
  }
  assert.deepEqual(withProtocolFiles({ main, files: SERVICE }, ORIGINALS), { ...PACKAGE, ...SERVICE });
});

const IMPORTING = { ...PACKAGE, "library/lock/rules.py": "from .._shared.poll.votes import A" };
const SHARED = { "library/_shared/poll/votes.py": "from .bonus import A", "library/_shared/poll/bonus.py": "A = 1" };
const LIBRARY = { ...IMPORTING, ...SHARED, "library/_shared/other.py": "" };

test("every form of import of a shared file is found, and none in a comment or of the package", () => {
  const texts = {
    "library/p/rules.py": `from .._shared.k.a import x
from .._shared.k import b, c as other
from .._shared.k import (
    d,  # (for x), y
)
# from .._shared import z
from . import narration
from .z import x
    from .._shared.k.e import *
from .._shared.mine import x`,
    "library/_shared/k/a.py": "from . import f\nfrom .g import x\nfrom ..k.h import x",
    "library/_shared/k/f.py": "from . import a",
    "library/_shared/mine.py": "from .k import i\nimport parley_own._shared.k.j",
  };
  assert.deepEqual(
    importedSharedFiles(["library/p/rules.py"], (path) => texts[path]),
    "k/a k/b k/c k/d k/e mine k/f k/g k/h k/i k/j".split(" ").map((name) => `library/_shared/${name}.py`),
  );
  assert.deepEqual(
    importedSharedFiles(["library/p.py"], () => "from .._shared.a import x"),
    [],
  );
});

test("a package is carried with the shared files that it imports, also if only one of those is edited", () => {
  const carriedOf = (edits) => editedSource(main, { ...LIBRARY, ...edits }, LIBRARY).files;
  assert.deepEqual(carriedOf({}), {});
  const unused = { "services/saga.py": "n = 2" };
  assert.deepEqual(carriedOf(unused), unused);
  for (const edit of [{ "library/lock/__init__.py": "" }, { "library/_shared/poll/bonus.py": "A = 2" }]) {
    assert.deepEqual(carriedOf(edit), { ...IMPORTING, ...SHARED, ...edit });
  }
  assert.deepEqual(carriedOf(PACKAGE), PACKAGE);
});

test("the library supplies only the shared files that a download or a dropped .zip lacks", async () => {
  const own = { ...IMPORTING, "library/_shared/poll/votes.py": "from . import bonus, unknown" };
  const complete = { ...SHARED, ...own };
  assert.deepEqual(withProtocolFiles({ main, files: {} }, LIBRARY), { ...IMPORTING, ...SHARED });
  assert.deepEqual(withProtocolFiles({ main, files: own }, LIBRARY), complete);
  assert.deepEqual(await withSharedFiles({ main, files: own }, async (path) => LIBRARY[path] ?? null), complete);
});

test("shared files from the command line get the editor's paths, wherever they were", async () => {
  const files = { "lock/__init__.py": "", "lock/_shared/a.py": "", "_shared/b.py": "", "library/_shared/c.py": "" };
  const link = await linkWithSource("/lock/?seed=1", { main: "lock/__init__.py", files });
  const source = await readSource(encodedSourceIn(link.slice(link.indexOf("#"))), null);
  const shared = [..."abc"].map((name) => `library/_shared/${name}.py`);
  assert.deepEqual(Object.keys(source.files), ["library/lock/__init__.py", ...shared]);
});

test("a link with a package opens at its protocol and at /new/", async () => {
  const source = { main, files: PACKAGE };
  for (const page of [main, null]) assert.deepEqual(await readSource(await encodeSource(source), page), source);
  await assert.rejects(readSource(await encodeSource({ ...source, main: "library/other.py" }), null), /does not/);
  await assert.rejects(readSource(await encodeSource({ main, files: { "library/../a.py": "" } }), main), /up to 60/);
});

test("the tabs begin with the rules, also those in a service", () => {
  const texts = {
    "library/p/display.py": "from protocols.services import voter\nfrom .._shared import roles, texts",
    "library/p/challenges.py": "",
    "library/p/election.py": "    @upon(Vote)",
    "library/p/messages.py": "class Vote(Message):",
    "library/p/rules.py": "",
    "library/p/__init__.py": "",
  };
  const shared = {
    "library/_shared/roles.py": "    @upon(Vote)",
    "library/_shared/texts.py": "from protocols.services import words",
  };
  const ruleFiles = ["library/_shared/roles.py", "services/voter.py", "services/no_longer_imported.py"];
  assert.deepEqual(
    fileGroups(Object.keys(texts), ruleFiles, (path) => texts[path] ?? shared[path] ?? ""),
    {
      rules: [
        "library/p/rules.py",
        "library/p/election.py",
        "library/_shared/roles.py",
        "services/voter.py",
        "library/p/messages.py",
      ],
      other: ["library/p/__init__.py", "library/p/display.py", "library/p/challenges.py"],
      shared: ["library/_shared/texts.py"],
      services: ["services/words.py"],
    },
  );
});

test("rules open at the first message or workflow, or else at the first class or function", () => {
  const [head, role] = ["import a\n\ndef helper():\n    return 1\n\n", "class Voter(Node):\n    @upon(Vote)\n"];
  const workflow = "def order():\n    a = 1\n\n    paid = yield pay()\n";
  for (const message of ["class Vote(Message):\n", 'class Vote(\n    Ballot,\n    says="Yes",\n):\n']) {
    assert.equal(startOfRules(head + role + message + workflow), (head + role).length);
    assert.equal(startOfRules(head + workflow + message), head.length);
  }
  assert.equal(startOfRules(head + role), head.length);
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
const UNPACKED = { "__init__.py": INIT, "rules.py": "A = 'größer'", ...SERVICE };

function opened(zip) {
  const { folder, files } = packageIn(zip);
  return [folder, mapped(files, ([name, bytes]) => [name, strFromU8(bytes)])];
}

test("a download has the package or the one file, the edited services and the shared files", () => {
  assert.deepEqual(opened(zipOf({ main, files: { ...PACKAGE, ...SERVICE } })), ["lock", UNPACKED]);
  const shared = zipOf({ main, files: { ...PACKAGE, ...SERVICE, "library/_shared/a.py": "A" } });
  assert.deepEqual(opened(shared), ["lock", { ...UNPACKED, "_shared/a.py": "A" }]);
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
  const many = Object.fromEntries(Array.from({ length: 60 }, (_, index) => [`m${index}.py`, ""]));
  for (const [zip, said] of [
    [zipped({ "lock.py": "" }), /this one has none/],
    [zipped({ ...inFolder("a/", UNPACKED), ...inFolder("b/", UNPACKED) }), /2 packages, such as a\/ and b\//],
    [zipped({ ...UNPACKED, "large.py": " ".repeat(600_000) }), /up to 500 kB .* has 601 kB in 4/],
    [zipped({ ...UNPACKED, ...many }), /in 60 files\. .* in 63/],
    [zipped(UNPACKED).slice(0, -30), /is damaged/],
    [new Uint8Array(), /is damaged/],
  ]) {
    assert.throws(() => packageIn(zip), said);
  }
});
