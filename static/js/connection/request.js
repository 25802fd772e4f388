// Single HTTP requests to Parley's server.
import { addressOfPath } from "../ui/site.js";

export const OFFLINE = "The server did not answer. Check your connection.";
/** Until the answer begins, and between its pieces. The server may have to draw an animation first. */
const ANSWER_MS = 90_000;

/** @param {number} status */
export const errorSentence = (status) =>
  status === 413 || status === 414
    ? `This is too long for this server (error ${status}). Make it shorter.`
    : `The server answered with error ${status}. It may work again in a moment.`;

/** The response, whatever its status, once all of it has come. A `signal` can end the wait earlier.
 * @param {string} path @param {RequestInit} [options] */
export async function send(path, options) {
  const waiting = new AbortController();
  const giveUp = () => waiting.abort();
  let timer = setTimeout(giveUp, ANSWER_MS);
  if (options?.signal?.aborted) giveUp();
  options?.signal?.addEventListener("abort", giveUp);
  try {
    const response = await fetch(addressOfPath(path), { ...options, signal: waiting.signal });
    // An answer can also stall or break off after it has begun.
    const pieces = response.body && response.clone().body?.getReader();
    do {
      clearTimeout(timer);
      timer = setTimeout(giveUp, ANSWER_MS);
    } while (pieces && !(await pieces.read()).done);
    return response;
  } catch {
    throw new Error(OFFLINE);
  } finally {
    clearTimeout(timer);
    options?.signal?.removeEventListener("abort", giveUp);
  }
}

/** The successful response. Otherwise it throws an Error with a sentence for the user, and with
 * the HTTP status as its `cause`. @param {string} path @param {RequestInit} [options] */
export async function request(path, options) {
  const response = await send(path, options);
  if (response.ok) return response;
  const sentence = response.headers.get("Content-Type")?.startsWith("text/plain") ? await response.text() : "";
  throw new Error(sentence || errorSentence(response.status), { cause: response.status });
}
