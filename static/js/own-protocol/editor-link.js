// Reads and writes the editor's addresses: `/SLUG/edit/?SCENARIO#src=…&e=N`, and the same at `/new/`.
import { FILES_MAX, protocolFiles } from "../editor/package-files.js";
import { decodeSource } from "../editor/source-link.js";

const PATH = /^(?:library(?:\/_shared)?(?:\/[\w-]{1,100})?|services)\/[\w-]{1,100}\.py$/;

/** The query and fragment of `address` at the page `path`, with this source.
 * @param {string} path @param {string} address @param {string} encoded empty for the original code */
export function editorAddress(path, address, encoded) {
  const [place, fragment = ""] = address.split("#");
  const query = place.split("?")[1];
  const fields = [encoded && `src=${encoded}`, ...fragment.split("&").filter((field) => !field.startsWith("src="))].filter(Boolean);
  return path + (query ? `?${query}` : "") + (fields.length > 0 ? `#${fields.join("&")}` : "");
}

/** Rejects with an Error whose message is for the reader.
 * @param {string} encoded @param {string | null} libraryFile the `main` that the page edits; null at /new/
 * @returns {Promise<import("../sandbox/sandbox.js").Source>} */
export async function readSource(encoded, libraryFile) {
  const { main, files } = await decodeSource(encoded) ?? {};
  const entries = Object.entries(files ?? {});
  if (entries.length > FILES_MAX || !entries.every(([path, text]) => PATH.test(path) && typeof text === "string")) {
    throw new Error(`A link may carry up to ${FILES_MAX} Python files in library/ and services/. This link has something else.`);
  }
  const hasProtocol = PATH.test(main) && Object.keys(protocolFiles(String(main), Object.fromEntries(entries))).length > 0;
  if (libraryFile ? main !== libraryFile : !hasProtocol) {
    throw new Error(`This link must carry ${libraryFile ? `changes to ${libraryFile}` : "the protocol’s file"}, but does not.`);
  }
  return { main, files: Object.fromEntries(entries) };
}
