import assert from "node:assert/strict";
import { test } from "node:test";

import { linkWithSource } from "../../../static/js/editor/link-with-source.js";
import { decodeSource, encodedSourceIn } from "../../../static/js/editor/source-link.js";
import { codeOfSavedPage, linkOfSavedPage } from "../../../static/js/import/saved-page.js";
import { readSource } from "../../../static/js/own-protocol/editor-link.js";

const LINK = "/raft/?n=3&seed=1#e=4";
const IN_HTML = LINK.replace("&", "&amp;");
const TAGS = {
  "as Parley writes it": `<meta name="parley-link" content="${IN_HTML}">`,
  "with sorted attributes": `<meta content="${IN_HTML}" name="parley-link"/>`,
  minified: `<meta content=${LINK} name=parley-link>`,
  "with other quotes and entities": `<META\r\n  NAME='parley-link'\r\n  CONTENT='${LINK.replace("&", "&#x26;")}'>`,
};

for (const [name, tag] of Object.entries(TAGS)) {
  test(`a saved page's link is read ${name}`, () => {
    const before = '<!-- saved from url=(0030)https://a.example/bully/?n=2 --><meta name=x content="/paxos/?n=1">';
    assert.equal(linkOfSavedPage(`${before}${tag}<meta name="parley-link" content="/bully/?n=9">`), LINK);
  });
}

test("another page has no link, and damaged data has no code", async () => {
  assert.equal(linkOfSavedPage(`<meta name="parley-links" content="${LINK}">`), undefined);
  assert.deepEqual(await codeOfSavedPage('<script id="saved-run">H4sIAAAA</script>'), {});
});

test("the editor gets a file or a package of the command line, but no file with helpers", async () => {
  const sourceIn = (link) => encodedSourceIn(link.slice(link.indexOf("#")));
  const one = await linkWithSource(LINK, { main: "My Lock.py", files: { "My Lock.py": "a" } });
  assert.match(one, /^\/new\/\?n=3&seed=1#src=\w+&e=4$/);
  assert.deepEqual((await readSource(sourceIn(one), null)).files, { "library/my_lock.py": "a" });
  const files = { "lock/__init__.py": "a", "lock/rules.py": "b", "services/quorums.py": "c" };
  const several = await readSource(sourceIn(await linkWithSource(LINK, { main: "lock/__init__.py", files })), null);
  assert.deepEqual(Object.keys(several.files), [
    "library/lock/__init__.py",
    "library/lock/rules.py",
    "services/quorums.py",
  ]);
  const service = { main: "library/raft.py", files: { "services/quorums.py": "c" } };
  const edited = await linkWithSource(LINK, service);
  assert.match(edited, /^\/raft\/edit\/\?/);
  assert.deepEqual(await decodeSource(sourceIn(edited)), service);
  await assert.rejects(linkWithSource(LINK, { main: "a.py", files: { "a.py": "", "b.py": "" } }), /other files/);
});
