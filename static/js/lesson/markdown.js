// Changes the Markdown of a lesson. Only the server reads what it means.

const EMPTY_LESSON = "# My lesson";

/** The lesson with one more step. @param {string} markdown may be empty
 * @param {{title: string, sentence: string, link: string}} moment */
export function withMoment(markdown, { title, sentence, link }) {
  const escaped = (/** @type {string} */ text) => text.replace(/[\\[\]*_<\x60]/g, "\\$&");
  return `${markdown.trimEnd() || EMPTY_LESSON}\n\n## ${escaped(title)}\n\n[${escaped(sentence)}](${link})\n`;
}

/** A name for the file, from the first heading. @param {string} markdown */
export function fileName(markdown) {
  const words = /^# .*/m.exec(markdown)?.[0].toLowerCase().match(/[\p{L}\p{N}]+/gu);
  return `${words?.join("-") ?? "lesson"}.md`;
}
