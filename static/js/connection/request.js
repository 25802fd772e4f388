// Single HTTP requests to Parley's server.
import { addressOfPath } from "../ui/site.js";

export const OFFLINE = "The server did not answer. Check your connection, then try again.";
/** Until the answer begins. The server may have to draw an animation first. */
const ANSWER_MS = 90_000;

/** @param {number} status */
export const errorSentence = (status) => `The server answered with error ${status}. Try again.`;

/** The response, whatever its status. Options with a `signal` have their own time limit.
 * @param {string} path @param {RequestInit} [options] */
export function send(path, options) {
  const waiting = new AbortController();
  const timer = setTimeout(() => waiting.abort(), ANSWER_MS);
  return fetch(addressOfPath(path), { ...options, signal: options?.signal ?? waiting.signal })
    .catch(() => Promise.reject(new Error(OFFLINE)))
    .finally(() => clearTimeout(timer));
}

/** The successful response. Otherwise it throws an Error with a sentence for the user, and with
 * the HTTP status as its `cause`. @param {string} path @param {RequestInit} [options] */
export async function request(path, options) {
  const response = await send(path, options);
  if (response.ok) return response;
  const sentence = response.headers.get("Content-Type")?.startsWith("text/plain") ? await response.text() : "";
  throw new Error(sentence || errorSentence(response.status), { cause: response.status });
}
