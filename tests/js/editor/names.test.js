import assert from "node:assert/strict";
import { test } from "node:test";
import { importedServices, reachableFiles } from "../../../static/js/editor/imported-services.js";
import { namesAt } from "../../../static/js/editor/names-at.js";

test("every form of import is found, and none in a comment", () => {
  const text = `from protocols.services import a, b as other
from protocols.services import (
    c,  # (for x), y
    d,
)
# from protocols.services import z
from protocols.services.e import name
    import protocols.services.f`;
  assert.deepEqual(importedServices(text), [..."abcdef"].map((name) => `services/${name}.py`));
});

test("imports are followed through services, also in a cycle", () => {
  const imports = { main: "a", "services/a.py": "b", "services/b.py": "a" };
  assert.deepEqual(reachableFiles(["main"], (path) => `import protocols.services.${imports[path]}`), Object.keys(imports));
});

const DEFINITIONS = [
  ["kernel", "", "class", "Node"], ["kernel", "Node", "function", "send"],
  ["kernel", "", "class", "Protocol"], ["kernel", "Protocol", "value", "title"],
  ["kernel", "View", "function", "up"],
  ["services.quorums", "", "module", "quorums"], ["services.quorums", "", "function", "majority"],
  ["services.saga", "", "module", "saga"],
].map(([module, owner, kind, name]) => ({ module: `protocols.${module}`, owner, kind, name, signature: name, doc: "" }));

const FILE = `from protocols.services import quorums
class Vote(Message):
    term: int
class Voter(Node["Election"]):
    voted: bool = False
    def count(self, sender, vote: Vote):
        |
class Election(Protocol):
    n: int = param(3)`;

for (const [typed, names] of Object.entries({
  "": ["Node", "Protocol", "quorums"],
  "self.": ["voted", "count", "send"],
  "self.protocol.": ["n", "title"],
  "vote.": ["term"],
  "view.": ["up"],
  "quorums.": ["majority"],
  "sender.": [],
  "f().": [],
  "from protocols.services import ": ["quorums", "saga"],
})) {
  test(`the names after “${typed}”`, () => {
    const found = namesAt(DEFINITIONS, FILE.replace("|", typed), FILE.indexOf("|") + typed.length);
    assert.deepEqual(found.map((one) => one.name), names);
  });
}
