import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { decodeSource, encodeSource, SOURCE_BYTES_MAX } from "../../../static/js/editor/source-link.js";
import { fragmentOf } from "../../../static/js/text/link-text.js";

// People keep links, so this value must stay readable. It has all three escapes.
const RECORDED = "1q1bKTczMU7JSyslMKkosqtQvyMxL1yuoVNJRSsvMSS1WsqrGkLJSUlZcwLzq85ZbD8VIVHbZcMUDE1NzWPy8hRsFfIU9PUVjBS0FYxMQNAyJkZapthYA";

test("a recorded link of format 1 is read", async () => {
  assert.deepEqual(await decodeSource(RECORDED), {
    main: "library/ping.py", files: { "library/ping.py": "# Grüße → 1557\nn = n // 2 + 2424249\n" },
  });
});

test("a whole protocol becomes letters and digits, and comes back", async () => {
  const text = readFileSync(new URL("../../../protocols/library/raft/rules.py", import.meta.url), "utf8");
  const encoded = await encodeSource({ text });
  assert.match(encoded, /^1[A-Za-z0-9]+$/);
  assert.deepEqual(await decodeSource(encoded), { text });
});

test("the value survives punctuation, line breaks and an encoded #", () => {
  for (const address of [
    { search: "", hash: `#src=${RECORDED}_).` },
    { search: "", hash: `#src=${RECORDED.slice(0, 40)}%0D%0A${RECORDED.slice(40)}` },
    { search: `?n=3%23src%3D${RECORDED}`, hash: "" },
  ]) assert.equal(fragmentOf(address), `#src=${RECORDED}`);
});

test("a link that is cut anywhere is called incomplete", async () => {
  for (let length = 0; length < RECORDED.length; length += 1) {
    await assert.rejects(decodeSource(RECORDED.slice(0, length)), /incomplete or damaged/);
  }
});

test("an error names what the link was to carry", async () => {
  await assert.rejects(decodeSource("2abc", "tour"), /The tour in this link has format 2/);
  await assert.rejects(decodeSource("1abc", "tour"), /The tour in this link is incomplete/);
});

test("a later format is named", () => assert.rejects(decodeSource("2abc"), /format 2.*format 1/));

test("too much code is refused in both directions", async () => {
  const largest = "x".repeat(SOURCE_BYTES_MAX - 2);
  assert.equal(await decodeSource(await encodeSource(largest)), largest);
  await assert.rejects(encodeSource(`${largest}x`), /at most 500 kB.*has 501 kB/);
  const value = deflateRawSync(Buffer.alloc(10 * SOURCE_BYTES_MAX, "1")).toString("base64url")
    .replaceAll("Z", "Zc").replaceAll("-", "Za").replaceAll("_", "Zb");
  await assert.rejects(decodeSource(`1${value}`), /at most 500 kB/);
});
