// Draws the situation: the large sentence that says how things stand, with its tone and its icon.
import { button, el, fill, set } from "../ui/dom.js";
import { withFaultNumbers } from "./account/number.js";
import { writtenText } from "../ui/written.js";

/** @typedef {{word: string, text: string, causes?: string, causeParts?: (string | number)[], tone?: string}} Sentence
 * `tone` colours the word, but not the box */

/** @type {{[word: string]: [tone: string, icon: string]}} */
const LOOKS = {
  Waiting: ["warn", "hourglass"],
  Stuck: ["warn", "stuck"],
  Lost: ["warn", "warning"],
  Inconsistent: ["warn", "warning"],
  Broken: ["bad", "broken"],
};

/** The library's sentences are shorter. A longer one shows its first lines, and the rest on a tap. */
const WHOLE_MAX_CHARACTERS = 160;

/** @param {Omit<Sentence, "tone">} sentence */
export const plainText = ({ word, text, causes }) => `${word && `${word}: `}${text}${causes ? ` ${causes}` : ""}`;

/** @param {Element} line @param {Sentence} sentence */
export function writeSentence(line, sentence) {
  const { word, text, causes, causeParts = [causes ?? ""], tone = LOOKS[word]?.[0] } = sentence;
  if (writtenText(line) === plainText({ word, text, causes: causeParts.join("") })) return;
  const lead = word ? el("strong", { class: `tone tone-${tone}` }, `${word}:`) : null;
  const said = [lead, ...withNumbersKept(word ? ` ${text}` : text)];
  fill(
    line,
    ...(text.length > WHOLE_MAX_CHARACTERS ? [expandable(said)] : said),
    causes ? el("span", { class: "causes" }, " ", ...withFaultNumbers(causeParts)) : null,
  );
}

/** @param {(HTMLElement | string | null)[]} said */
function expandable(said) {
  const toggle = () => set(whole, { "aria-expanded": String(whole.matches('[aria-expanded="false"]')) });
  /** @type {HTMLElement} */
  const whole = button({ class: "long-sentence", "aria-expanded": "false" }, toggle, el("span", {}, ...said));
  return whole;
}

/** No line ends between “Node” and “0”. A no-break space would hide the text from a search. @param {string} text */
export const withNumbersKept = (text) =>
  text
    .split(/(\b[A-Za-z]{1,20} \d{1,9})/)
    .map((part, index) => (index % 2 ? el("span", { class: "unbroken" }, part) : part));

/** @param {HTMLElement} line a `.situation` in the markup of _partials/narration.html
 * @returns {(sentence: Sentence) => void} */
export function createSituationLine(line) {
  const box = /** @type {HTMLElement} */ (line.closest(".narration"));
  return (sentence) => {
    const [tone, icon] = (sentence.tone ? null : LOOKS[sentence.word]) ?? [];
    set(box, { "data-tone": tone });
    if (icon) set(/** @type {Element} */ (box.querySelector("use")), { href: `#i-${icon}` });
    writeSentence(line, sentence);
  };
}
