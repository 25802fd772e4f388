// The secrets of the classes that this browser has led. They open a class's results long after the class is deleted.
import { recall, remember } from "../ui/dom.js";

/** @typedef {{code: string, secret: string}} TeacherKey */
/** @typedef {TeacherKey & {seen: number}} StoredKey when the server last knew its class, in milliseconds since 1970 */

const KEY = "parley.teacher-keys";
/** The server's `teacher_keys_max`. */
const MOST = 1_000;

/** Whether the server would read it. @param {any} key */
export const isTeacherKey = (key) => /^[0-9A-Z]{8}$/.test(key?.code) && /^[\w-]{1,64}$/.test(key?.secret ?? "");

/** @returns {StoredKey[]} the newest first */
export function teacherKeys() {
  try {
    return JSON.parse(recall(KEY, "[]")).filter(isTeacherKey);
  } catch {
    return [];
  }
}

/** @param {StoredKey[]} keys */
const store = (keys) => remember(KEY, JSON.stringify(keys.slice(0, MOST)));

/** A class may have several secrets here, so that a wrong link cannot replace the right one. @param {TeacherKey} key */
export function rememberTeacherKey({ code, secret }) {
  const others = teacherKeys().filter((one) => one.code !== code || one.secret !== secret);
  store([{ code, secret, seen: Date.now() }, ...others]);
}

/** A key that the server does not know may work again after a restore, so it stays for as long as results do.
 * @param {string[]} known the codes that the server knows @param {number} lifetime milliseconds */
export function forgetOldTeacherKeys(known, lifetime) {
  const now = Date.now();
  const renewed = teacherKeys().map((one) => (known.includes(one.code) ? { ...one, seen: now } : one));
  store(renewed.filter(({ seen }) => now - seen <= lifetime));
}
