// The addresses of lessons. A teacher's own lesson stands in the fragment: /learn/own/STEP#lesson=….
import { decodeSource, encodeSource, SOURCE_BYTES_MAX } from "../editor/source-link.js";

export const OWN = "own";

/** Rejects with an Error whose message is for the reader if no link can carry the lesson. @param {string} markdown */
export async function lessonFragment(markdown) {
  try {
    return `#lesson=${await encodeSource(markdown)}`;
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(tooLarge(markdown)) : error;
  }
}

/** @param {string} markdown */
function tooLarge(markdown) {
  const picture = markdown.search(/data:image\//i);
  const advice = picture < 0 ? "Split the tour."
    : `Line ${markdown.slice(0, picture).split("\n").length} contains a pasted picture. Remove the pictures, or link to them.`;
  const kilobytes = Math.ceil(new Blob([JSON.stringify(markdown)]).size / 1000);
  return `This tour has ${kilobytes} kB, and a link can carry at most ${SOURCE_BYTES_MAX / 1000} kB. ${advice}`;
}

/** @param {string} markdown */
export const ownLessonPath = async (markdown) => `/learn/${OWN}/1${await lessonFragment(markdown)}`;

/** The tour's name and the step, which is 0 if the path has none. @param {string} path */
export function readPath(path) {
  const [, , name, step] = path.replace(/^\/embed/, "").split("/");
  return { name, step: Number(step) };
}

/** Rejects with an Error whose message is for the reader. @param {string} fragment @returns {Promise<string>} */
export async function markdownIn(fragment) {
  const markdown = await decodeSource(/lesson(?:=|%3D)([a-z\d]*)/i.exec(fragment)?.[1] ?? "", "tour");
  if (typeof markdown !== "string") throw new Error("This link contains no tour. Ask its author for a new link.");
  return markdown;
}

/** Whether a text has steps, so that its author would want to see why the parser refuses it.
 * Mails and logs have underlines too, so those count only beside a Markdown link. @param {string} text */
export const hasSteps = (text) => /^[^\S\n]{0,3}\\?#\\?#/m.test(text)
  || (/^ {0,3}(?:={3}|# )/m.test(text) && /^ {0,3}-{3}/m.test(text) && /\][(:]/.test(text));

/** For a room, which must decide during the paste event and so cannot ask the parser first. Markdown without
 * an address that may be a run's is perhaps private. @param {string} text */
export const looksLikeLesson = (text) => hasSteps(text)
  && /\]\\?[(:] *<?(?![ <]|https?:)|\/\/parley\.example|\/\/[^\s/]{1,253}\/(?:embed\/)?[\w-]+\/?[?#]|\/exercises\//.test(text);

/** The path of the first link to a lesson or a step. Many sites have a /learn/, so a tour must be this server's.
 * @param {string} text @param {string} host */
export function lessonLinkIn(text, host) {
  const own = /\/learn\/own\/\d*(?:\?protocol=[\w-]+)?#lesson=[A-Za-z\d]+/.exec(text)?.[0];
  const tour = text.replaceAll("/embed/learn/", "/learn/").split(`//${host}/learn/`)[1]?.match(/^[\w-]+\/\d+/)?.[0];
  return own ?? (tour && `/learn/${tour}`);
}

/** @param {{scenario: string}} moment */
export const protocolOf = ({ scenario }) => scenario.split("/")[0];

/** The server never sees the fragment, so the query tells it which protocol an own lesson needs.
 * @param {{name: string, lesson: import("../wire.js").Lesson, fragment: string, embedded?: boolean}} tour
 * @param {number} step from 1 */
export function stepAddress({ name, lesson, fragment, embedded }, step) {
  const query = name === OWN ? `?protocol=${protocolOf(lesson.steps[step - 1].moment)}` : "";
  return `${embedded ? "/embed" : ""}/learn/${name}/${step}${query}${fragment}`;
}
