// Finds the terms of the glossary in a text. `mentions` in protocols/story/glossary.py does the same.
import { TERMS } from "../terms.js";

/** @typedef {import("../terms.js").Term} Term */
/** @typedef {{forms: Map<string, Term>, pattern: RegExp}} Lexicon */

/** The terms by the forms in which the texts of one protocol write them: its own meaning of a word
 * counts, not the general one. @param {string} slug @returns {Map<string, Term>} */
function formsIn(slug) {
  const everywhere = TERMS.filter(({ protocols }) => protocols.length === 0);
  const own = TERMS.filter(({ protocols }) => protocols.includes(slug));
  return new Map([...everywhere, ...own].flatMap((term) => term.forms.map((form) => [form, term])));
}

/** What is explained on a page about these protocols. A word that means one thing in one of them and
 * another in the next is left out. @param {string[]} slugs @returns {Lexicon} */
export function lexiconOf(slugs) {
  const each = slugs.map(formsIn);
  const all = new Map(each.flatMap((forms) => [...forms]));
  for (const [form, term] of all) {
    if (each.some((forms) => forms.has(form) && forms.get(form) !== term)) all.delete(form);
  }
  const longestFirst = [...all.keys()].sort((a, b) => b.length - a.length);
  const either = longestFirst.map((form) => `[${form[0]}${form[0].toUpperCase()}]${form.slice(1)}`);
  return { forms: all, pattern: new RegExp(`(^|[^\\w-])(${either.join("|")})(?![\\w-])`, "g") };
}

/** A text in pieces; a term that is not among the `seen` is a piece of its own, and is seen then.
 * @param {string} text @param {Lexicon} lexicon @param {Set<Term>} seen
 * @returns {{text: string, term: Term | null}[]} */
export function piecesOf(text, { forms, pattern }, seen) {
  const pieces = [];
  let done = 0;
  for (const found of text.matchAll(pattern)) {
    const [, before, word] = found;
    const term = forms.get(word) ?? forms.get(word[0].toLowerCase() + word.slice(1));
    if (!term || seen.has(term)) continue;
    seen.add(term);
    const start = found.index + before.length;
    if (start > done) pieces.push({ text: text.slice(done, start), term: null });
    pieces.push({ text: word, term });
    done = start + word.length;
  }
  if (done < text.length) pieces.push({ text: text.slice(done), term: null });
  return pieces;
}
