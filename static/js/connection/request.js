// Single HTTP requests to Parley's server.
import { addressOfPath } from "../ui/site.js";

const OFFLINE = "The server did not answer. Check your connection, then try again.";

/** The response, whatever its status. @param {string} path @param {RequestInit} [options] */
export const send = (path, options) => fetch(addressOfPath(path), options).catch(() => Promise.reject(new Error(OFFLINE)));

/** The successful response. Otherwise it throws an Error with a sentence for the user, and with
 * the HTTP status as its `cause`. @param {string} path @param {RequestInit} [options] */
export async function request(path, options) {
  const response = await send(path, options);
  if (response.ok) return response;
  const sentence = response.headers.get("Content-Type")?.startsWith("text/plain") ? await response.text() : "";
  throw new Error(sentence || `The server answered with error ${response.status}. Try again.`, { cause: response.status });
}
