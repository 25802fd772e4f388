// A run as pictures and texts. The server writes them, or Python in the browser where there is no server.
import { localSource } from "../connection/local-source.js";
import { request } from "../connection/request.js";
import { linkWithSource } from "../editor/link-with-source.js";
import { notesIn } from "../text/link-notes.js";
import { publicLink } from "../ui/public-link.js";
import { lacks } from "../ui/site.js";
import { fileAddress } from "./addresses.js";
import { sandboxFiles } from "./sandbox-files.js";
import { dataAddress } from "./svg-to-png.js";

/** @typedef {import("./addresses.js").Files} Files */

/** @param {string} address @param {RequestInit} [options] */
export const download = async (address, options) => (await request(address, options)).blob();

/** An image element cannot read why the server refuses, so a request comes first; the browser caches it.
 * @param {string} address @param {AbortSignal} [signal] */
export const checked = (address, signal) => download(address, { signal }).then(() => address);

/** The link for others. A saved web page has no address, so its link has no host, and carries an own protocol.
 * @param {string} address @param {string} slug */
export async function linkToShare(address, slug) {
  if (!lacks("pages")) return publicLink(address);
  const path = `/${slug}/${address.slice(address.indexOf("?"))}`;
  const source = localSource()?.source;
  const link = source ? await linkWithSource(path, source).catch(() => path) : path;
  return link.slice(1); // chat programs take a first slash for a command
}

/** @param {string} link that the files carry @param {string} scenario of the link @returns {Files} */
export function filesOf(link, scenario) {
  const call = localSource()?.call;
  if (call) return sandboxFiles(call, link, async () => scenario);
  // The title and the notes are posted, so that no address on the server repeats them.
  const body = notesIn(link);
  /** @type {Files["load"]} */
  const load = (suffix, options, { signal }) =>
    download(fileAddress(new URL(link), suffix, options), body ? { method: "POST", body, signal } : { signal });
  return {
    load,
    preview: async (options, watcher) =>
      body
        ? dataAddress(await (await load("svg", options, watcher)).text())
        : checked(fileAddress(new URL(link), "svg", options), watcher.signal),
  };
}
