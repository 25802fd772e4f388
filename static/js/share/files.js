// A run as pictures and texts. The server writes them, or Python in the browser where there is no server.
import { localSource } from "../connection/local-source.js";
import { request } from "../connection/request.js";
import { fileAddress } from "./addresses.js";
import { sandboxFiles } from "./sandbox-files.js";

/** @typedef {import("./addresses.js").Files} Files */

/** @param {string} address */
export const download = async (address) => (await request(address)).blob();

/** An image element cannot read why the server refuses, so a request comes first; the browser caches it.
 * @param {string} address */
export const checked = (address) => download(address).then(() => address);

/** @param {string} link that the files carry @param {string} scenario of the link @returns {Files} */
export function filesOf(link, scenario) {
  const call = localSource()?.call;
  if (call) return sandboxFiles(call, link, async () => scenario);
  return {
    load: (suffix, options) => download(fileAddress(new URL(link), suffix, options)),
    preview: (options) => checked(fileAddress(new URL(link), "svg", options)),
  };
}
