// Draws the situation: the large sentence that says how things stand, with its tone and its icon.
import { el, fill, set } from "../ui/dom.js";
import { fitText } from "../ui/fit-text.js";

/** @typedef {{word: string, text: string, causes?: string, tone?: string}} Sentence `tone` colours the word, but not the box */

/** @type {{[word: string]: [tone: string, icon: string]}} */
const LOOKS = {
  Waiting: ["warn", "hourglass"],
  Stuck: ["warn", "stuck"],
  Lost: ["warn", "warning"],
  Inconsistent: ["warn", "warning"],
  Broken: ["bad", "broken"],
};

/** Heights are measured in whole pixels. */
const ROUNDING_LINES = 0.1;

/** @param {Omit<Sentence, "tone">} sentence */
export const plainText = ({ word, text, causes }) => `${word && `${word}: `}${text}${causes ? ` ${causes}` : ""}`;

/** @param {Element} line @param {Sentence} sentence @returns {boolean} whether it has changed */
export function writeSentence(line, sentence) {
  if (line.textContent === plainText(sentence)) return false;
  const { word, text, causes, tone = LOOKS[word]?.[0] } = sentence;
  fill(
    line,
    word ? el("strong", { class: `tone tone-${tone}` }, `${word}:`) : null,
    ...withNumbersKept(word ? ` ${text}` : text),
    causes ? el("span", { class: "causes" }, ...withNumbersKept(` ${causes}`)) : null,
  );
  return true;
}

/** No line ends between “Node” and “0”. A no-break space would hide the text from a search. @param {string} text */
const withNumbersKept = (text) =>
  text
    .split(/(\b[A-Za-z]{1,20} \d{1,9})/)
    .map((part, index) => (index % 2 ? el("span", { class: "unbroken" }, part) : part));

/** The box keeps its height: a long sentence gets smaller type, and the second line gets what is left, if anything.
 * Only a problem that does not fit even then makes the box reach over the diagram.
 * @param {HTMLElement} line a `.situation` in the markup of _partials/narration.html
 * @returns {(sentence: Sentence) => void} */
export function createSituationLine(line) {
  const lines = /** @type {HTMLElement} */ (line.parentElement);
  const second = /** @type {HTMLElement} */ (line.nextElementSibling);
  const box = /** @type {HTMLElement} */ (lines.parentElement);

  /** The observer fits the first sentence, so that a page that is being built is not laid out for it. */
  let observed = false;
  /** Whether the situation had the room of the second line too. */
  let wasAlone = false;

  function fit() {
    observed = true;
    set(lines, { "data-long": false });
    set(box, { "data-overflows": false });
    const lineHeight = Number.parseFloat(getComputedStyle(second).lineHeight);
    second.style.setProperty("--lines", "1");
    if (!fitText(line)) {
      set(lines, { "data-long": true });
      set(box, { "data-overflows": !fitText(line) && box.hasAttribute("data-tone") });
    }
    const left = (lines.clientHeight - line.offsetHeight) / lineHeight;
    second.style.setProperty("--lines", String(Math.max(Math.floor(left + ROUNDING_LINES) || 1, 1)));
  }

  new ResizeObserver(fit).observe(lines);
  return (sentence) => {
    const [tone, icon] = (sentence.tone ? null : LOOKS[sentence.word]) ?? [];
    set(box, { "data-tone": tone });
    if (icon) set(/** @type {Element} */ (box.querySelector("use")), { href: `#i-${icon}` });
    const isAlone = lines.hasAttribute("data-causes-only");
    if ((writeSentence(line, sentence) || isAlone !== wasAlone) && observed) fit();
    wasAlone = isAlone;
  };
}
