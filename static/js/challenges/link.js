/**
 * Writes the link of a challenge. read-link.js reads it.
 *
 * The link has the run to begin with, and behind the # the property to violate and the faults
 * that may be used: `#goal=agreement&with=drop.1,crash.2&locked`.
 *
 * @typedef {object} Challenge
 * @property {string} goal a property to break, a witness to see, or other conditions (goal.js)
 * @property {{[kind: string]: number}} allowed how often each fault may happen; no other may
 * @property {boolean} locked neither parameters nor the search's help
 */

import { isRequest } from "../text/intervention-text.js";
import { comparableStart } from "../text/run-names.js";

/** A bound in a link is one digit. */
export const MOST_FAULTS = 9;

/** The faults that a challenge or a search may allow: the protocol's, and twins. @param {string[]} menu */
export const allowableFaults = (menu) => [...menu, "twin"];

/** @param {Challenge} challenge */
export function writeChallenge({ goal, allowed, locked }) {
  const bounds = Object.entries(allowed).filter(([, most]) => most > 0);
  const many = bounds.map(([kind, most]) => `${kind}.${most}`).join(",");
  return [`goal=${goal}`, many && `with=${many}`, locked && "locked"].filter(Boolean).join("&");
}

/** The run before anything was done to it: what is asked of the nodes stays. @param {string} text */
export const withoutFaults = (text) => text.split("&")
  .filter((part) => !part.startsWith("do=") || isRequest(part.slice(3))).join("&");

/** What tells a challenge from others, whatever has been done to its run: by its link.
 * @param {string} link with or without the slash in front */
export function challengeKey(link) {
  const [text, aim = ""] = link.replace(/^\//, "").split("#");
  return `${comparableStart(text)}#${aim.replace(/&?locked\b/, "")}`;
}
