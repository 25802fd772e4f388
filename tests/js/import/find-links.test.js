import assert from "node:assert/strict";
import { test } from "node:test";

import { linksIn, pagesIn, textOfFile } from "../../../static/js/import/find-links.js";

const QUERY = "?n=5&t=12&h=5&logs=empty&seed=1&do=crash:s1@25&do=drop:s2%7Es3.Vote";
const PATH = `/raft/${QUERY}`;
const LINK = `https://parley.example${PATH}`;

const TEXTS = {
  "a chat message": `[10:42] see ${LINK} and tell me\n10:43 ok`,
  "a chat log with a time on the next line": `${LINK}\n10:43`,
  "a link after another one": `https://example.org/blog/ says no, but ${LINK}`,
  "Markdown": `[the run](${LINK})`,
  "Slack's export": `<${LINK}|the run>`,
  "HTML": `<a href="${LINK.replaceAll("&", "&amp;")}">the run</a>`,
  "a wrapped, quoted mail": `> ${LINK.slice(0, 72)}\r\n> ${LINK.slice(72)}\r\n> Thanks`,
  "a link above a greeting": `${LINK}\nThanks`,
  "a mail filter's redirect": `https://filter.example/?url=${encodeURIComponent(LINK)}&data=1`,
  "a link without https": `parley.example${PATH}`,
  "a link without its slash": LINK.replace("/?", "?"),
  "a link after a shop's address": `https://shop.example/orders?id=5 ${LINK}`,
  "Chinese text without spaces": `见${LINK}。然后看看`,
  "a link that touches a word": `see${LINK}`,
  "a row of a CSV file": `1,${LINK}`,
  "JSON whose link is no text": JSON.stringify({ link: { href: LINK } }),
  "a command": `parley run 'raft/${QUERY}'`,
  "a Windows shortcut": `[InternetShortcut]\r\nURL=${LINK}\r\n`,
  "the address of a picture": `https://parley.example/raft/run.png${QUERY}&theme=dark&ticks=1-9`,
  "a link to a published folder": `https://parley.example/course/2026/parley${PATH}`,
  "a folder with the name of a protocol": `https://parley.example/%7Eada/paxos${PATH}`,
  "a folder's page with its file name": `https://parley.example/course/raft/index.html${QUERY}`,
  "a folder's embed": `<iframe src="https://parley.example/course/embed${PATH}">`,
  "an embed": `<iframe src="https://parley.example/embed${PATH}">`,
  "the result of a search": JSON.stringify({ asked: { scenario: "raft/?n=5" }, finding: { found: { scenario: PATH.slice(1) } } }),
};

for (const [name, text] of Object.entries(TEXTS)) {
  test(`the run is found in ${name}`, () => assert.equal(linksIn(text)[0].path, PATH));
}

test("a folder's links to the editor, a comparison and an exercise lose only the folder", () => {
  const folder = "https://a.example/course/parley";
  for (const path of ["/raft/edit/?n=3#src=1ab", "/new/#src=1ab", "/compare/raft/paxos/?n=3"]) {
    assert.equal(linksIn(folder + path)[0].path, path);
  }
  assert.equal(pagesIn(`${folder}/exercises/own/#src=1ab`, "b.example")[0].path, "/exercises/own/#src=1ab");
  assert.deepEqual(linksIn("https://a.example/papers/raft/"), []);
});

test("short links and comparisons keep their host and fragment", () => {
  assert.deepEqual(linksIn("http://10.0.0.2:8000/s/abc234."), [{ host: "10.0.0.2:8000", path: "/s/abc234" }]);
  assert.equal(linksIn("https://a.example/compare/raft/paxos/?n=3#t=4")[0].path, "/compare/raft/paxos/?n=3#t=4");
});

test("other texts have no link", () => {
  for (const text of ["", "null", "{}", '{"link":{"a":1}}', '{"link":5}', '{"finding":{"found":{"scenario":[]}}}', "yes/ no", "https://example.org/a/b/c?x=1"]) assert.deepEqual(linksIn(text), [], text);
});

test("other pages count only if they are this server's or carry their file", () => {
  const paths = (/** @type {string} */ text) => pagesIn(text, "a.example:8000").map(({ path }) => path);
  assert.deepEqual(paths("Take http://a.example:8000/learn/paxos/."), ["/learn/paxos/"]);
  assert.deepEqual(paths("(A.example:8000/exercises/raft-vote/?hints=0)"), ["/exercises/raft-vote/?hints=0"]);
  assert.deepEqual(paths("See /learn/paxos/2, not /etc/hosts"), ["/learn/paxos/2"]);
  assert.deepEqual(paths("https://b.example/exercises/own/#src=1abc"), ["/exercises/own/#src=1abc"]);
  assert.deepEqual(paths("https://b.example/learn/paxos/ http://a.example:8000//b.example/"), []);
});

test("a link is found between the quotes of a code page", () => {
  assert.deepEqual(linksIn(textOfFile(new Uint8Array(Buffer.from(`J\xf6rg: \x93${LINK}\x94`, "latin1")))), linksIn(LINK));
});

test("a text file may have a byte order mark, in UTF-8 or UTF-16", () => {
  for (const encoding of ["utf8", "utf16le"]) assert.equal(textOfFile(new Uint8Array(Buffer.from(`\ufeff${LINK}`, encoding))), LINK);
});

test("an address in a sender's note is not taken for the link", () => {
  const path = "/raft/?seed=2#note=3:See+https%3A%2F%2Fexample.org%2Fraft%2F%3Fseed%3D1&e=5";
  assert.deepEqual(linksIn(`https://parley.example${path}`), [{ host: "parley.example", path }]);
});

test("a link keeps its twin, the names of its second copy and the node whose view it shows", () => {
  const path = "/raft/?do=twin:s2:/s1,s3@0&do=drop:s2_b%7Es3.Vote#sees=s2_b";
  const file = `<metadata id="parley-link">${path.replace("&", "&amp;")}</metadata>`;
  for (const text of [file, `[run](https://parley.example${path})`]) assert.equal(linksIn(text)[0].path, path);
});
