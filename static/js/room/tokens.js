/**
 * Remembers this browser's tokens for the rooms it was in: one for its seat, and the secrets of
 * a host. The seat of a host or a screen belongs to one tab, the seat of a viewer to the whole
 * browser.
 *
 * @typedef {{code: string, token?: string, secret?: string, cohost?: string, projector?: string}} Keys
 */

import { rememberTeacherKey } from "./teacher-keys.js";
import { recall, recallInTab, remember, rememberInTab } from "../ui/dom.js";

const KEY = "parley.rooms";
const MOST = 8;
const SECRET_FIELDS = { secret: "k", cohost: "c", projector: "p" };

/** @param {string} text @returns {Keys[]} */
function parsed(text) {
  try {
    const found = JSON.parse(text);
    return Array.isArray(found) ? found.filter((one) => typeof one?.code === "string") : [];
  } catch {
    return [];
  }
}

/** The list with these keys first. Pure. @param {Keys[]} all @param {Keys} keys */
export function withKeysFirst(all, keys) {
  const before = all.find(({ code }) => code === keys.code);
  const merged = { ...before, ...keys };
  // A host who tries the projector's secret on the host's page must not lose the room.
  if (before?.secret && merged.secret === merged.projector) merged.secret = before.secret;
  return [merged, ...all.filter((one) => one !== before)].slice(0, MOST);
}

/** @param {string} code @param {boolean} tab whether the seat is this tab's alone */
export function createTokens(code, tab) {
  const here = `${KEY}.${code}`;
  const find = () => parsed(recall(KEY, "[]")).find((one) => one.code === code) ?? { code };
  /** @param {Partial<Keys>} keys */
  const put = (keys) => {
    const all = withKeysFirst(parsed(recall(KEY, "[]")), { ...keys, code });
    remember(KEY, JSON.stringify(all));
    if (all[0].secret) rememberTeacherKey({ code, secret: all[0].secret });
  };
  return {
    get: () => find(),
    put,
    token: () => (tab && recallInTab(here, "")) || (tab && find().secret ? "" : find().token ?? ""),
    /** @param {string} token */
    seated: (token) => (tab ? rememberInTab(here, token) : put({ token })),
  };
}

/** The secrets that a link has behind its `#`. Pure. @param {string} fragment
 * @returns {Partial<Keys>} */
export function readSecrets(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const secrets = Object.entries(SECRET_FIELDS).map(([name, field]) => [name, fields.get(field)?.slice(0, 64)]);
  return Object.fromEntries(secrets.filter(([, secret]) => secret));
}
