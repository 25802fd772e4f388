// Marks the terms of the glossary in the texts of a page, each once in a block of text.
import { createPopover } from "./definition-popover.js";
import { el } from "../ui/dom.js";
import { lexiconOf, piecesOf } from "./find-terms.js";

/** @typedef {import("../terms.js").Term} Term */
/**
 * @typedef {object} Hands of the module that redraws the panels
 * @property {(word: Element | null) => void} keep
 * @property {(act: (root: Element) => void) => void} onFill
 */

/** In each of these a term is marked once. */
const BLOCKS = [
  ...["#about > .lead", "#about > .facts", "#about > section", "#scenario-text", ".broken-card"],
  ...["#why", "#selected-title", "#selected-what", "#selected-why", "#selected-more", "#budget", "#challenge"],
  ...["#look", "#differs .more", "#tour-text", "#tour-reply"],
].join();
/** What is pressed for another reason, names and titles, and what is laid out piece by piece. */
const LEFT_ALONE = [
  ...["a, button, label, select, summary, code, kbd, .term, .definition"],
  ...[".sources, cite, #budget h3, #challenge h2, #differs span, .budget-word, .lesson-name"],
].join();
const TEXTS = 4; // NodeFilter.SHOW_TEXT

/** @param {Document} page @param {string[]} slugs of the protocols that the page is about
 * @param {Hands} hands */
export function markTerms(page, slugs, { keep, onFill }) {
  const lexicon = lexiconOf(slugs);
  /** @type {WeakMap<Element, Term>} */
  const terms = new WeakMap();

  /** @param {Element} block */
  function mark(block) {
    const seen = new Set([...block.querySelectorAll(".term")].map((word) => terms.get(word)));
    const walker = page.createTreeWalker(block, TEXTS);
    const texts = [];
    while (walker.nextNode()) texts.push(/** @type {Text} */ (walker.currentNode));
    for (const text of texts) {
      if (text.parentElement?.closest(LEFT_ALONE)) continue;
      const pieces = piecesOf(text.data, lexicon, /** @type {Set<Term>} */ (seen));
      if (pieces.some(({ term }) => term)) text.replaceWith(...pieces.map(written));
    }
  }

  /** @param {{text: string, term: Term | null}} piece */
  function written({ text, term }) {
    if (!term) return text;
    const word = el("span", {
      class: "term", role: "button", tabindex: 0, "aria-expanded": "false",
      "data-key": `term ${term.anchor}`,
    }, text);
    terms.set(word, term);
    return word;
  }

  /** @param {Element} root */
  function explain(root) {
    const around = root.closest(BLOCKS);
    for (const block of around ? [around] : root.querySelectorAll(BLOCKS)) mark(block);
  }

  createPopover(page, (word) => terms.get(word), keep);
  onFill(explain);
  explain(page.body);
}
