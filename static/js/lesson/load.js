// Asks the server to read a lesson's Markdown, and to solve a task.
import { errorSentence, request, send } from "../connection/request.js";
import { lacks } from "../ui/site.js";

/** @typedef {import("../wire.js").LessonError} LessonError */

const FILE_MAX_CHARS = 32_000;
const TAKES_A_TOUR = /\/(?:read|lesson)$/;
/** A very large file is refused before the server can read it and answer with these sentences. */
const TOO_LONG = "The file has more than 32,000 characters. Split the tour.";
const LONG_PICTURE = "This pasted picture makes the file too long. Delete it, or link to it.";
const NEEDS_SERVER = "Only Parley’s server can read a tour. Start it with “parley serve”.";

/** @param {string | Blob} file @returns {Promise<LessonError>} */
async function tooLong(file) {
  const text = await new Blob([file]).text();
  const [before, picture] = text.split("data:image/", 2);
  if (picture) return { line: before.split("\n").length, sentence: LONG_PICTURE };
  return { line: 0, sentence: text.length > FILE_MAX_CHARS ? TOO_LONG : errorSentence(413) };
}

/** The mistakes behind any error of this module; line 0 where no line is at fault.
 * @param {any} error @returns {LessonError[]} */
export const problemsOf = (error) => error.problems ?? [{ line: 0, sentence: error.message }];

/** Whether the text is at fault. After any other error of this module, the same request may succeed.
 * @param {Error} error */
export const isMistake = ({ cause }) => cause === 400 || cause === 413;

/** @param {string} path @param {string | Blob} body @param {HeadersInit} [headers] */
export async function post(path, body, headers = {}) {
  const response = await send(path, { method: "POST", body, headers });
  if (response.ok) return response.json();
  const { errors } = await response.json().catch(() => ({}));
  const fallback = response.status === 413 && TAKES_A_TOUR.test(path) ? await tooLong(body)
    : { line: 0, sentence: errorSentence(response.status) };
  /** @type {LessonError[]} */
  const problems = errors ?? [fallback];
  throw Object.assign(new Error(problems[0].sentence, { cause: response.status }), { problems });
}

/** @param {string | Blob} markdown @returns {Promise<import("../wire.js").LessonFile>} */
export const readLesson = (markdown) => (lacks("server") ? Promise.reject(new Error(NEEDS_SERVER)) : post("/learn/read", markdown));

/** @param {import("../wire.js").LessonTask} task @returns {Promise<import("../wire.js").SolutionStep[]>} */
export const solveTask = async (task) => (await post("/learn/solve", task.link)).steps;

/** @param {string} name as in /learn/NAME/1 */
export const tourMarkdown = async (name) => (await request(`/learn/${name}.md`)).text();
