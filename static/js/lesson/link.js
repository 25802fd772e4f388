// The addresses of lessons. A teacher's own lesson stands in the fragment: /learn/own/STEP#lesson=….
import { decodeSource, encodeSource } from "../editor/source-link.js";

export const OWN = "own";

/** @param {string} markdown */
export const lessonFragment = async (markdown) => `#lesson=${await encodeSource(markdown)}`;

/** @param {string} markdown @param {number} [step] from 1 */
export const ownLessonPath = async (markdown, step = 1) => `/learn/${OWN}/${step}${await lessonFragment(markdown)}`;

/** The tour's name and the step, which is 0 if the path has none. @param {string} path */
export function readPath(path) {
  const [, , name, step] = path.split("/");
  return { name, step: Number(step) };
}

/** Rejects with an Error whose message is for the reader. @param {string} fragment @returns {Promise<string>} */
export async function markdownIn(fragment) {
  const markdown = await decodeSource(/lesson(?:=|%3D)([a-z\d]*)/i.exec(fragment)?.[1] ?? "").catch(({ message }) => {
    throw new Error(message.replace("The code", "The lesson"));
  });
  if (typeof markdown !== "string") throw new Error("This link contains no lesson. Ask its author for a new link.");
  return markdown;
}

/** Whether a text has the heading of a step and a link to a run or an exercise. Other Markdown may
 * be private, and is not sent to the server. @param {string} text */
export const looksLikeLesson = (text) => /^ {0,3}##[ \t]|^ {0,3}={3,}\s*$/m.test(text)
  && /\](?:\(|:[ \t]*)\S{0,300}?(?:\w\/[?#]|\/exercises\/)/.test(text);

/** The path of the first link to a lesson. Many sites have a /learn/, so a tour must be this server's.
 * @param {string} text @param {string} host */
export function lessonLinkIn(text, host) {
  const own = /\/learn\/own\/\d*(?:\?protocol=[\w-]+)?#lesson=[A-Za-z\d]+/.exec(text)?.[0];
  const tour = text.split(`//${host}/learn/`)[1]?.match(/^[\w-]+\/\d+/)?.[0];
  return own ?? (tour && `/learn/${tour}`);
}

/** @param {{scenario: string}} moment */
export const protocolOf = ({ scenario }) => scenario.split("/")[0];

/** The server never sees the fragment, so the query tells it which protocol an own lesson needs.
 * @param {{name: string, lesson: import("../wire.js").Lesson, fragment: string}} tour @param {number} step from 1 */
export function stepAddress({ name, lesson, fragment }, step) {
  const path = `/learn/${name}/${step}`;
  return name === OWN ? `${path}?protocol=${protocolOf(lesson.steps[step - 1].moment)}${fragment}` : path;
}
