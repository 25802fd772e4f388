// Asks the server whether one of its pages exists.
import { addressOfPath } from "../ui/site.js";

const ANSWER_MS = 3_000;

/** The HTTP status of a page; 0 if the server does not answer. @param {string} path */
export const pageStatus = (path) => fetch(addressOfPath(path), { method: "HEAD", signal: AbortSignal.timeout(ANSWER_MS) })
  .then(({ status }) => status, () => 0);
