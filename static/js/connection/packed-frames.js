// Safari is not given the WebSocket extension for compression; transport/socket_compression.py has the reason. There
// the page asks for compressed payloads, which come as binary frames. A server that does not know them sends texts.
import { isWebKit } from "../ui/browser-engine.js";
import { decompressor } from "../ui/packing.js";

const FORMAT = "deflate-raw";
/** How far a frame may refer back into the binary frames before it. */
const WINDOW_BYTES = 32_768;

/** Inflating has failed once, perhaps because its script for Safari 15 did not load. */
let hasFailed = false;

/** An argument for the query of a socket's address, or nothing. */
export const packingQuery = () => (isWebKit() && !hasFailed ? `packed=${FORMAT}` : "");

/** A decompressor takes no dictionary, so `before` goes in front as a stored block (RFC 1951, section 3.2.4).
 * @param {Uint8Array} before @param {ArrayBuffer} packed @returns `before`, and then the frame's bytes */
async function inflate(before, packed) {
  const size = before.length;
  const header = [0, size, size >> 8, ~size, ~size >> 8];
  const blocks = new Uint8Array(header.length + size + packed.byteLength);
  blocks.set(header);
  blocks.set(before, header.length);
  blocks.set(new Uint8Array(packed), header.length + size);
  return new Uint8Array(await new Response(new Response(blocks).body?.pipeThrough(decompressor(FORMAT))).arrayBuffer());
}

/** Inflating is asynchronous, so what follows a binary frame waits for it.
 * @param {(text: string) => void} onText @param {() => void} onFailure nothing is passed on afterwards */
export function createUnpacker(onText, onFailure) {
  /** @type {(() => Promise<void> | void)[]} the first one is under way */
  const steps = [];
  let before = new Uint8Array();

  /** @param {ArrayBuffer} packed */
  async function unpack(packed) {
    const bytes = await inflate(before, packed);
    const text = new TextDecoder().decode(bytes.subarray(before.length));
    before = bytes.slice(-WINDOW_BYTES);
    return text;
  }

  async function work() {
    while (steps.length) {
      const pending = steps[0]?.();
      if (pending) await pending;
      steps.shift();
    }
  }

  /** @param {() => Promise<void> | void} step */
  function inTurn(step) {
    if (steps.push(step) === 1) work();
  }

  function fail() {
    hasFailed = true;
    steps.length = 0;
    onFailure();
  }

  return {
    /** @param {string | ArrayBuffer} data */
    take: (data) => inTurn(() => (typeof data === "string" ? onText(data) : unpack(data).then(onText, fail))),
    afterFrames: inTurn,
  };
}
