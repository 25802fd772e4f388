// Compression and base64, in which links carry texts, and pages without a server their runs and Python.

/** @typedef {"gzip" | "deflate-raw"} Format */

/** `String.fromCharCode` takes only so many arguments. */
const PIECE_BYTES = 8_192;

/** @param {Format} format */
export const compressor = (format) =>
  "CompressionStream" in globalThis ? new CompressionStream(format) : fallbackStream(format, "compress");

/** @param {Format} format */
export const decompressor = (format) =>
  "DecompressionStream" in globalThis ? new DecompressionStream(format) : fallbackStream(format, "decompress");

/** @param {Format} format @param {"compress" | "decompress"} direction @returns {TransformStream} */
function fallbackStream(format, direction) {
  /** @type {{push: (piece: Uint8Array, isLast?: boolean) => void}} */
  let coder;
  return new TransformStream({
    async start(output) {
      const { CODERS } = await import("./packing-fallback.js");
      coder = new CODERS[format][direction]((piece) => output.enqueue(piece));
    },
    transform: (piece) => coder.push(piece),
    flush: () => coder.push(new Uint8Array(), true),
  });
}

/** Read it with `.json()` or `.blob()`, which reject if the data is damaged. @param {BlobPart} packed */
export const gunzipped = (packed) => new Response(new Blob([packed]).stream().pipeThrough(decompressor("gzip")));

/** @param {string} text */
export const gzipped = (text) => new Blob([text]).stream().pipeThrough(compressor("gzip"));

/** Throws if it is not base64. Not `fetch` of a data address, which a host's policy may forbid. @param {string} base64 */
export function fromBase64(base64) {
  // Newer browsers decode the megabytes of Python much faster by themselves.
  const decoded = /** @type {{fromBase64?: (text: string) => Uint8Array<ArrayBuffer>}} */ (Uint8Array).fromBase64?.(
    base64,
  );
  if (decoded) return decoded;
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** @param {BodyInit} content a text is written as UTF-8 */
export async function toBase64(content) {
  const bytes = new Uint8Array(await new Response(content).arrayBuffer());
  let text = "";
  for (let at = 0; at < bytes.length; at += PIECE_BYTES)
    text += String.fromCharCode(...bytes.subarray(at, at + PIECE_BYTES));
  return btoa(text);
}
