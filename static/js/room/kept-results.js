// Asks the server for the results of classes that it has deleted.
import { forgetOldTeacherKeys, isTeacherKey, rememberTeacherKey, teacherKeys } from "./teacher-keys.js";
import { readSecrets } from "./tokens.js";
import { request } from "../connection/request.js";

/** @typedef {import("./teacher-keys.js").TeacherKey} TeacherKey */
/** @typedef {TeacherKey & {creator: boolean, title: string, created: number, until: number}} KeptResults
 *   times in seconds since 1970 */

/** They take under 10 kB, which any proxy passes, while a browser keeps up to 1,000 keys. */
const KEYS_PER_REQUEST = 100;

/** @param {string} action @param {object} body */
const post = async (action, body) =>
  (await request(`/room/results/${action}`, { method: "POST", body: JSON.stringify(body) })).json();

/** @param {TeacherKey} key */
const bare = ({ code, secret }) => ({ code, secret });

/** Those that this browser's secrets open, the newest first. @returns {Promise<KeptResults[]>} */
export async function listKeptResults() {
  const keys = teacherKeys();
  /** @type {{kept: (KeptResults & {expired: number})[], open: string[], seconds: number}[]} */
  const answers = [];
  for (let start = 0; start < keys.length; start += KEYS_PER_REQUEST) {
    answers.push(await post("list", keys.slice(start, start + KEYS_PER_REQUEST).map(bare)));
  }
  if (answers.length === 0) return [];
  const { seconds } = answers[0];
  const kept = answers.flatMap((one) => one.kept);
  forgetOldTeacherKeys([...answers.flatMap((one) => one.open), ...kept.map(({ code }) => code)], seconds * 1000);
  // Two requests may each have a key of one class. The creator's key comes last, so the map keeps it.
  const byCode = new Map(kept.sort((a, b) => Number(a.creator) - Number(b.creator)).map((one) => [one.code, one]));
  return [...byCode.values()]
    .sort((a, b) => b.created - a.created)
    .map((one) => ({ ...one, until: one.expired + seconds }));
}

/** Whether this browser, or the secret in the link's fragment, opens results of this class.
 * @param {string} code @param {string} fragment */
export async function hasKeptResults(code, fragment) {
  const key = { code, secret: readSecrets(fragment).secret ?? "" };
  if (isTeacherKey(key)) rememberTeacherKey(key);
  const isOwn = (/** @type {TeacherKey} */ one) => one.code === code;
  return teacherKeys().some(isOwn) && (await listKeptResults()).some(isOwn);
}

/** @param {TeacherKey} key @returns {Promise<{file: string, text: string}>} */
export const fetchKeptTable = (key) => post("table", bare(key));

/** @param {TeacherKey} key */
export const deleteKeptResults = (key) => post("delete", bare(key));
