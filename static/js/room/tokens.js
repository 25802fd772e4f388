/**
 * Remembers this browser's tokens for the rooms it was in: one for its seat, and the secrets of
 * a host. The seat of a host or a screen belongs to one tab, the seat of a viewer to the whole
 * browser.
 *
 * Only the server knows what a secret is worth. So a link replaces no stored secret: the page sends
 * all that it has, and stores the one that the server has chosen.
 *
 * @typedef {{code: string, token?: string, secret?: string, cohost?: string, projector?: string}} Keys
 */

import { rememberTeacherKey, teacherKeys } from "./teacher-keys.js";
import { recall, recallInTab, remember, rememberInTab } from "../ui/dom.js";
import { askForPersistentStorage } from "../ui/persistent-storage.js";

const KEY = "parley.rooms";
const MOST = 8;
/** The server reads so many spare secrets. */
const SPARE_MOST = 8;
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
  return [{ ...before, ...keys }, ...all.filter((one) => one !== before)].slice(0, MOST);
}

/** @param {string} code @param {string} mode of the page @param {string} fragment of the opened address */
export function createTokens(code, mode, fragment) {
  const here = `${KEY}.${code}`;
  const tab = mode !== "viewer";
  const field = mode === "screen" ? "projector" : "secret";
  const linked = readSecrets(fragment);
  /** @type {string[]} the secrets of the last join */
  let tried = [];
  /** @returns {Keys} */
  const find = () => parsed(recall(KEY, "[]")).find((one) => one.code === code) ?? { code };
  /** @param {Partial<Keys>} keys */
  const put = (keys) => {
    const all = withKeysFirst(parsed(recall(KEY, "[]")), { ...keys, code });
    remember(KEY, JSON.stringify(all));
    if (all[0].secret) rememberTeacherKey({ code, secret: all[0].secret });
  };
  put({ ...linked, ...find() });
  if (linked.secret) rememberTeacherKey({ code, secret: linked.secret });

  function secrets() {
    const stored = find();
    const earlier = teacherKeys().filter((one) => one.code === code).map(({ secret }) => secret);
    if (mode === "host") return distinct(linked.secret, stored.secret, ...earlier);
    if (mode === "viewer") return [];
    const own = distinct(linked.projector, stored.projector);
    // The projector links of earlier releases have the co-host's secret.
    return own.length > 0 ? own : distinct(linked.cohost, stored.cohost);
  }

  return {
    get: find,
    put,
    /** What to join with. */
    credentials() {
      tried = secrets();
      const [secret = "", ...spare] = tried;
      const token = (tab && recallInTab(here, "")) || (tab && (find().secret || secret) ? "" : find().token ?? "");
      return { token, secret, ...(spare.length > 0 && { spare: spare.slice(0, SPARE_MOST) }) };
    },
    /** @param {{token: string, role: string, secret?: string}} me with the secret that the server has chosen */
    seated({ token, role, secret }) {
      if (tab) rememberInTab(here, token);
      else put({ token });
      if (secret && role === "screen") put({ projector: secret });
      if (!secret || role === "screen" || mode !== "host") return;
      put({ secret });
      askForPersistentStorage();
    },
    /** After its link was voided, a page joins again once another tab or the address bar has the new secret.
     * @param {Window} page */
    awaitNewSecret(page) {
      const look = () => {
        const stored = find()[field];
        if (stored && !tried.includes(stored)) page.location.reload();
      };
      page.addEventListener("storage", look);
      look();
      // The new link differs only behind its #, so the browser loads no page for it.
      page.addEventListener("hashchange", ({ newURL }) => {
        if (!readSecrets(new URL(newURL).hash)[field]) return;
        page.history.replaceState(null, "", newURL);
        page.location.reload();
      });
    },
  };
}

/** @param {(string | undefined)[]} secrets */
const distinct = (...secrets) => [...new Set(secrets.flatMap((one) => one || []))];

/** The secrets that a link has behind its `#`. Pure. @param {string} fragment
 * @returns {Partial<Keys>} */
export function readSecrets(fragment) {
  const fields = new URLSearchParams(fragment.replace(/^#/, ""));
  const secrets = Object.entries(SECRET_FIELDS).map(([name, field]) => [name, fields.get(field)?.slice(0, 64)]);
  return Object.fromEntries(secrets.filter(([, secret]) => secret));
}
