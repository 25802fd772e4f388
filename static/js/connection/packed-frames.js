// Safari is not given the WebSocket extension for compression; transport/socket_compression.py has the reason. There
// the page asks for compressed payloads, which come as binary frames. A server that does not know them sends texts.
import { isWebKit } from "../ui/browser-engine.js";
import { decompressor } from "../ui/packing.js";

const FORMAT = "deflate-raw";

/** Inflating has failed once, perhaps because its script for Safari 15 did not load. */
let hasFailed = false;

/** What to append to a socket's address. */
export const packingQuery = () => (isWebKit() && !hasFailed ? `?packed=${FORMAT}` : "");

/** @param {ArrayBuffer} packed */
const inflate = async (packed) => new Response(new Response(packed).body?.pipeThrough(decompressor(FORMAT))).text();

/** Inflating is asynchronous, so what follows a binary frame waits for it.
 * @param {(text: string) => void} onText @param {() => void} onFailure nothing is passed on afterwards */
export function createUnpacker(onText, onFailure) {
  /** @type {(() => Promise<void> | void)[]} the first one is under way */
  const steps = [];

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
    take: (data) => inTurn(() => (typeof data === "string" ? onText(data) : inflate(data).then(onText, fail))),
    afterFrames: inTurn,
  };
}
