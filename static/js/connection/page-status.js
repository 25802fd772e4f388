// Asks the server whether one of its pages exists.
import { addressOfPath } from "../ui/site.js";

const ANSWER_MS = 3_000;

/** The HTTP status of a page; 0 if the server does not answer. @param {string} path */
export function pageStatus(path) {
  const waiting = new AbortController();
  const timer = setTimeout(() => waiting.abort(), ANSWER_MS);
  return fetch(addressOfPath(path), { method: "HEAD", signal: waiting.signal })
    .then(({ status }) => status, () => 0)
    .finally(() => clearTimeout(timer));
}
