// Remembers which challenges have been solved in this browser, and marks the links to them.
import { challengeKey } from "./link.js";
import { el, recall, remember, set } from "../ui/dom.js";
import { pathOfAddress } from "../ui/site.js";

const KEY = "parley.solved";

/** @returns {string[]} */
function solved() {
  try {
    const kept = JSON.parse(recall(KEY, "[]"));
    return Array.isArray(kept) ? kept : [];
  } catch {
    return [];
  }
}

/** @param {string} link */
export const isSolved = (link) => solved().includes(challengeKey(link));

/** @param {string} link */
export const rememberSolved = (link) => remember(KEY, JSON.stringify([...new Set([...solved(), challengeKey(link)])]));

/** @param {Element} root @returns {[link: Element, key: string][]} */
const links = (root) => [...root.querySelectorAll('a[href*="#goal="]')]
  .map((link) => [link, challengeKey(pathOfAddress(link.getAttribute("href") ?? ""))]);

/** The link to the one that is taken, if it is one of these. @param {Element} root @param {string} taken */
export function markCurrent(root, taken) {
  for (const [link, key] of links(root)) set(link, { "aria-current": key === challengeKey(taken) ? "true" : null });
}

/** A tick at each link to one that is solved; how many there are. @param {Element} root */
export function markSolved(root) {
  const done = new Set(solved());
  const ticked = links(root).flatMap(([link, key]) => (done.has(key) ? [link] : []));
  for (const link of ticked) {
    if (link.hasAttribute("data-solved")) continue;
    set(link, { "data-solved": true });
    link.append(el("span", { class: "visually-hidden" }, " (solved)"));
  }
  return ticked.length;
}
