// Changes the Markdown of a lesson. Only the server reads what it means.

const EMPTY_LESSON = "# My tour";
/** Those of protocols/teaching/lessons/limits.py. */
const STEPS_MAX = 50;
const HEADING_MAX_CHARS = 120;

/** @typedef {{text: string, tick: number, count: number | null, detail: string, note: string, keys?: string[]}} Step
 *   With `keys`, such as `view=logs`, the step names the run and opens at its playhead. Any other step stays
 *   where the one before is, and its link plays on. Without a `count`, its `keys` say where it opens. */

/** The server reads these as parts of an option, a step, a quote, a link or a teacher's note even after a backslash,
 * because exporters add backslashes. So they become entities. An index such as [1] stays legible. */
const MARKS = /\[(?!\d+\](?! ?[([:]))|\](?= ?[([:])|&(?=[gl]t;)|[<>#|＜＞＃☐☑☒⬜🔲]|%(?=%|23)|\/(?=[?*])|^[-+:!–—]/u;
const SIGNS = new RegExp(`(${MARKS.source})|${/[\\[\]*_\x60&~$]|:(?=\/\/)|^=/.source}`, "gu");

/** One line that Markdown reads as text, also at the start of a paragraph. @param {string} text */
const escaped = (text) =>
  text
    .replace(SIGNS, (sign, mark) => (mark ? `&#${sign.codePointAt(0)};` : `\\${sign}`))
    .replace(/^(\d+)([.)])/, "$1\\$2")
    .replace(/(notes?|teacher):/i, "$1&#58;");

/** An address becomes code, because the server would show its run in place of the step's. @param {string} note */
const quoted = (note) =>
  note
    .split(/(https?:\/\/[^\s<>[\]\x60]+)/i)
    .map((part, index) => (index % 2 === 1 ? `\x60${part}\x60` : escaped(part)))
    .join("");

/** @param {string} text */
function heading(text) {
  const letters = [...text.replace(/(^|[^.])\.$/, "$1")];
  return escaped(letters.length > HEADING_MAX_CHARS ? `${letters.slice(0, HEADING_MAX_CHARS - 1).join("")}…` : letters.join(""));
}

/** A lesson with a step for each moment. If there are too many, those with a note stay, and then the first ones.
 * @param {string} title @param {string} link to the run, without a fragment @param {Step[]} moments */
export function tourOf(title, link, moments) {
  const kept = new Set([...moments].sort((a, b) => Number(!a.note) - Number(!b.note)).slice(0, STEPS_MAX));
  const steps = moments
    .filter((moment) => kept.has(moment))
    .flatMap(({ text, tick, count, detail, note, keys }, index) => [
      `## ${heading(text) || `Tick ${tick}`}`,
      `[Tick ${tick}.](${index === 0 || keys ? link : ""}#${[...(count === null ? [] : [`e=${count}`]), ...(keys ?? [])].join("&")}) ${escaped(detail)}`.trim(),
      ...note.split("\n").map(quoted),
    ]);
  return `${[`# ${heading(title) || "My tour"}`, ...steps].filter(Boolean).join("\n\n")}\n`;
}

/** The lesson with one more step. @param {string} markdown may be empty
 * @param {{title: string, sentence: string, link: string}} moment */
export function withMoment(markdown, { title, sentence, link }) {
  return `${markdown.trimEnd() || EMPTY_LESSON}\n\n## ${escaped(title)}\n\n[${escaped(sentence)}](${link})\n`;
}

/** A name for the file, from the first heading. @param {string} markdown */
export function fileName(markdown) {
  const words = /^# .*/m.exec(markdown)?.[0].toLowerCase().match(/[\p{L}\p{N}]+/gu);
  return `${words?.join("-") ?? "tour"}.md`;
}
