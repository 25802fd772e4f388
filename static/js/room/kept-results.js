// Asks the server for the results of classes that it has deleted.
import { forgetOldTeacherKeys, isTeacherKey, rememberTeacherKey, teacherKeys } from "./teacher-keys.js";
import { readSecrets } from "./tokens.js";
import { request } from "../connection/request.js";

/** @typedef {import("./teacher-keys.js").TeacherKey} TeacherKey */
/** @typedef {TeacherKey & {creator: boolean, title: string, created: number, until: number}} KeptResults
 *   times in seconds since 1970 */

/** @param {string} action @param {object} body */
const post = async (action, body) =>
  (await request(`/room/results/${action}`, { method: "POST", body: JSON.stringify(body) })).json();

/** @param {TeacherKey} key */
const bare = ({ code, secret }) => ({ code, secret });

/** Those that this browser's secrets open, the newest first. @returns {Promise<KeptResults[]>} */
export async function listKeptResults() {
  const keys = teacherKeys();
  if (keys.length === 0) return [];
  /** @type {{kept: (KeptResults & {expired: number})[], open: string[], seconds: number}} */
  const { kept, open, seconds } = await post("list", keys.map(bare));
  forgetOldTeacherKeys([...open, ...kept.map(({ code }) => code)], seconds * 1000);
  return kept.map((one) => ({ ...one, until: one.expired + seconds }));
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
