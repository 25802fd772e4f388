// Where this page lies, and what it lacks. Scripts name a page by its path on Parley's server, such as "/raft/?n=3".
// A published folder may lie under any path, so its pages give the way to its root in `<html data-root>`.

/** @typedef {"server" | "pages" | "python"} Means classes and short links; Parley's other pages; changes to a run */

const settings = () => globalThis.document?.documentElement?.dataset ?? {};

/** The path of the root, without its last slash: "" on the server. Found once, before the address can change. */
const ROOT = settings().root ? new URL(settings().root ?? "", location.href).pathname.slice(0, -1) : "";

/** For an `href`, a request or the address bar. @param {string} path begins with a slash */
export const addressOfPath = (path) => ROOT + path;

/** What stands before a path in a link for others. */
export const siteOrigin = () => location.origin + ROOT;

/** The path of this page, without query and fragment. @param {Pick<Location, "pathname">} [page] */
export const currentPath = (page = location) => page.pathname.slice(ROOT.length);

/** Elements with `data-needs` are hidden for the same reasons; see css/standalone.css. @param {Means} means */
export const lacks = (means) => (settings().lacks ?? "").split(" ").includes(means);
