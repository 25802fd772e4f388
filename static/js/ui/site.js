// Where this page lies, and what it lacks. Scripts name a page by its path on Parley's server, such as "/raft/?n=3".
// A published folder may lie under any path, so its pages give the way to its root in `<html data-root>`.
// `set`, `el`, `send`, `request`, `openAddress` and `createHistory` convert the paths that they get.

/** @typedef {"server" | "pages" | "python"} Means classes and short links; Parley's other pages; changes to a run */

const settings = () => globalThis.document?.documentElement?.dataset ?? {};

/** The whole address of a folder's root, without its last slash; "" on the server. */
const ROOT = settings().root ? new URL(settings().root ?? "", location.href).href.slice(0, -1) : "";

/** For an `href`, a request or the address bar. Only a path that begins with one slash changes, so converting twice
 * does no harm. In a folder, a tour's step is a directory. @param {string} path */
export const addressOfPath = (path) =>
  ROOT && /^\/(?!\/)/.test(path) ? ROOT + path.replace(/^[^?#]*\/learn\/[\w-]+\/\d+(?=[?#]|$)/, "$&/") : path;

/** What stands before a path in a link for others. @param {Pick<Location, "origin">} [page] */
export const siteOrigin = (page = location) => ROOT || page.origin;

/** The path of this page, without query and fragment. @param {Pick<Location, "pathname">} [page] */
export const currentPath = (page = location) =>
  ROOT ? page.pathname.slice(new URL(`${ROOT}/`).pathname.length - 1).replace(/index\.html$/, "") : page.pathname;

/** The reverse of `addressOfPath`, also for the relative links of a folder's pages. @param {string} address */
export const pathOfAddress = (address) =>
  ROOT ? address.replace(/^[^?#]*/, (place) => currentPath(new URL(place, location.href))) : address;

/** Elements with `data-needs` are hidden for the same reasons; see css/standalone.css. @param {Means} means */
export const lacks = (means) => (settings().lacks ?? "").split(" ").includes(means);
