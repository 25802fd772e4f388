// What stands in for the server on a page that has none. js/standalone/ sets it before the page's own script runs.

/**
 * @typedef {object} LocalSource
 * @property {(path: "" | "lab/") => import("./reconnecting-socket.js").Wire} connect
 * @property {(name: string, args: any, options?: any) => Promise<any>} [call] a function of
 *   protocols/frontends/browser/requests.py; missing if the page has only recordings
 * @property {{main: string, files: Record<string, string>}} [source] of the page's protocol, unless it is the library's
 */

/** @type {LocalSource | undefined} */
let source;

/** Undefined on a page of the server. */
export const localSource = () => source;

/** @param {LocalSource} local */
export function useLocalSource(local) {
  source = local;
}
