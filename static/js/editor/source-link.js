// Writes source code into the value of a link's `#src=` and reads it back.
//
// Version 1 is the digit 1, then JSON as UTF-8, deflate-raw and base64url without padding, in which
// `-`, `_` and `Z` are written `Za`, `Zb` and `Zc`. The value then has only letters and digits:
// chat programs read `_` as emphasis, turn `--` into a dash and end a link before a last `-`.
import { compressor, decompressor } from "../ui/packing.js";

const VERSION = "1";
/** The limit for the JSON. A short link could otherwise inflate to a thousand times its size. */
export const SOURCE_BYTES_MAX = 500_000;
/** How much is inflated before the limit is checked again. */
const PIECE_BYTES = 1024;
/** The characters of plain base64 that are escaped, and the letter after `Z` for each. */
const ESCAPED = "+/Z";
const ESCAPES = "abc";

const LIMIT = `A link can carry at most ${SOURCE_BYTES_MAX / 1000} kB`;
/** @param {string} noun */
const damaged = (noun) => `The ${noun} in this link is incomplete or damaged. Some programs cut long links: `
  + "ask for the whole link, for example in a text file.";

/** The value of `src`; empty if there is none. @param {string} fragment with its # */
export const encodedSourceIn = (fragment) => new URLSearchParams(fragment.slice(1)).get("src") ?? "";

/** Rejects with an Error whose message is for the reader if the JSON is too large.
 * @param {unknown} json @returns {Promise<string>} */
export async function encodeSource(json) {
  const plain = new Blob([JSON.stringify(json)]);
  if (plain.size > SOURCE_BYTES_MAX) {
    throw new RangeError(`${LIMIT} of code. This code has ${Math.ceil(plain.size / 1000)} kB.`);
  }
  const deflated = plain.stream().pipeThrough(compressor("deflate-raw"));
  const bytes = new Uint8Array(await new Response(deflated).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return VERSION + base64.replaceAll("=", "")
    .replace(/[+/Z]/g, (character) => `Z${ESCAPES[ESCAPED.indexOf(character)]}`);
}

/** The JSON that `encodeSource` was given. Anybody can write a link, so the caller checks its shape.
 * Rejects with an Error whose message is for the reader.
 * @param {string} text @param {string} [noun] what the link carries @returns {Promise<any>} */
export async function decodeSource(text, noun = "code") {
  if (/^[2-9]/.test(text)) {
    throw new Error(`The ${noun} in this link has format ${text[0]}, and this Parley reads format `
      + `${VERSION}. Open the link in a newer Parley.`);
  }
  if (!text.startsWith(VERSION)) throw new Error(damaged(noun));
  const base64 = text.slice(1).replace(/Z([abc])/g, (_, letter) => ESCAPED[ESCAPES.indexOf(letter)]);
  try {
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    return JSON.parse(await inflate(bytes));
  } catch (cause) {
    throw cause instanceof RangeError ? cause : new Error(damaged(noun), { cause });
  }
}

/** Rejects with a RangeError beyond the limit. @param {Uint8Array} bytes */
async function inflate(bytes) {
  const reader = new ReadableStream({
    start(pieces) {
      for (let at = 0; at < bytes.length; at += PIECE_BYTES) pieces.enqueue(bytes.slice(at, at + PIECE_BYTES));
      pieces.close();
    },
  }).pipeThrough(decompressor("deflate-raw")).getReader();
  const decoder = new TextDecoder("utf-8", { fatal: true });
  let text = "";
  let size = 0;
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    size += piece.value.length;
    if (size > SOURCE_BYTES_MAX) {
      await reader.cancel();
      throw new RangeError(`${LIMIT}. This link has more.`);
    }
    text += decoder.decode(piece.value, { stream: true });
  }
  return text;
}
