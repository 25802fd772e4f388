// Gets Python's files: from the server, from a published folder, or from the end of this page.
// playground/features/sandbox/without_server.py packs them for the last two.
import { request } from "../connection/request.js";
import { fromBase64, gunzipped } from "../ui/packing.js";
import { addressOfPath } from "../ui/site.js";

/**
 * @typedef {object} FileList
 * @property {Record<string, string>} addresses URLs; if packed, paths in the folder or ids of elements
 * @property {Record<string, number>} sizes in bytes, without gzip
 * @property {"folder" | "page"} [packedIn]
 */

export const CUT_OFF =
  "This file is incomplete: its end is missing or damaged. Download it again, or ask for a new copy.";
/** The options of an Error that another attempt would only repeat. */
export const LASTING = { cause: "lasting" };
const GZIP_START = [0x1f, 0x8b];

/** A host that sends `Content-Encoding: gzip` has had the browser unpack the file already.
 * @param {Blob} file @returns {Promise<Blob>} empty if the file is damaged */
async function unpacked(file) {
  const start = new Uint8Array(await file.slice(0, GZIP_START.length).arrayBuffer());
  if (!GZIP_START.every((byte, at) => start[at] === byte)) return file;
  return gunzipped(file)
    .blob()
    .catch(() => new Blob());
}

/** A network's filter may answer with its own page and status 200, and the browser may have kept
 * that page. @param {string} address @param {number} bytes */
async function download(address, bytes) {
  for (const cache of /** @type {const} */ (["default", "reload"])) {
    const file = await unpacked(await (await request(address, { cache })).blob());
    if (file.size === bytes) return file;
  }
  throw new Error(
    `The download of ${address} was changed on its way, probably by a filter in your network. Ask the network's administrator to allow this file, or use another network.`,
  );
}

/** The names contain a digest, so a page that was open during an update asks for files that are gone.
 * @param {string} path @param {number} bytes */
const fromFolder = (path, bytes) =>
  download(addressOfPath(`/${path}`), bytes).catch((error) => {
    if (error.cause !== 404) throw error;
    throw new Error(`The site has no file ${path}. It has probably been updated: reload the page.`, LASTING);
  });

/** @param {string} id @param {number} bytes */
async function fromPage(id, bytes) {
  await new Promise((resolve) => setTimeout(resolve)); // the page may draw between two files
  let packed;
  try {
    packed = new Blob([fromBase64(document.getElementById(id)?.textContent ?? "")]);
  } catch {
    throw new Error(CUT_OFF, LASTING);
  }
  const file = await unpacked(packed);
  if (file.size !== bytes) throw new Error(CUT_OFF, LASTING);
  return file;
}

/** Rejects with a sentence for the user. @param {FileList} list @returns {Promise<Record<string, Blob>>} */
export async function pythonFiles({ addresses, sizes, packedIn }) {
  const get = packedIn ? { folder: fromFolder, page: fromPage }[packedIn] : download;
  const files = Object.entries(addresses).map(async ([key, address]) => [key, await get(address, sizes[key])]);
  return Object.fromEntries(await Promise.all(files));
}
