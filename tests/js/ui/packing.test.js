// Without compression streams, as in Safari 15, the same data is read and written.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync, gunzipSync, gzipSync, inflateRawSync } from "node:zlib";
import { compressor, decompressor } from "../../../static/js/ui/packing.js";

delete globalThis.CompressionStream;
delete globalThis.DecompressionStream;

const TEXT = Array.from({ length: 20_000 }, (_, tick) => `“${tick}”`).join();
const through = async (data, stream) =>
  Buffer.from(await new Response(new Blob([data]).stream().pipeThrough(stream)).arrayBuffer());

for (const [format, pack, unpack] of [
  ["gzip", gzipSync, gunzipSync],
  ["deflate-raw", deflateRawSync, inflateRawSync],
]) {
  test(`${format} agrees with zlib, and data that is cut off is refused`, async () => {
    assert.equal(String(await through(pack(TEXT), decompressor(format))), TEXT);
    assert.equal(String(unpack(await through(TEXT, compressor(format)))), TEXT);
    await assert.rejects(through(pack(TEXT).subarray(0, 500), decompressor(format)));
  });
}
