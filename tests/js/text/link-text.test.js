// The fragment of a link that other programs have changed, and links without markup.
import assert from "node:assert/strict";
import test from "node:test";
import { escapeMarkup, fragmentOf } from "../../../static/js/text/link-text.js";

const RUN = "https://parley.example/raft/?n=3";
const FRAGMENTS = [
  "#goal=everybody_learns&with=drop.1,crash.2&locked", "#e=5&b=0123abcd", "#t=7", "#k=_a-B_w",
  "#e=5&vs=b=attack%26k=1%26do=drop:a~b.Ack*2",
];
const ENDINGS = ["", ".", ").", "”", '"', "\u200b", "%20", ">", "**", "?utm_source=chat"];

test("a changed fragment is read as it was written", () => {
  for (const fragment of FRAGMENTS) {
    const written = escapeMarkup(fragment);
    assert.doesNotMatch(written, /[*~]/);
    const changed = [
      fragment, written, written.replace("#", "%23"), written.replaceAll("&", "&amp;"),
      written.replaceAll("&", "&amp%3B"),
      encodeURIComponent(written), encodeURIComponent(encodeURIComponent(written)),
    ];
    for (const link of changed.flatMap((one) => ENDINGS.map((end) => RUN + one + end))) {
      assert.equal(fragmentOf(new URL(link)), fragment, link);
    }
  }
});

test("a hashtag in a tracking key is no fragment, and a cut escape spoils only its field", () => {
  assert.equal(fragmentOf(new URL(`${RUN}&utm_term=%23course&k=1`)), "");
  assert.equal(fragmentOf(new URL(`${RUN}#locked&e=%E`)), "#locked&e=%25E");
});
