// Downloads what the editor needs from the server: Python files and the help texts.
import { addressOfPath } from "../ui/site.js";

/** A name of the authoring interface, as protocols/frontends/reference.py describes it.
 * @typedef {{name: string, module: string, owner: string, kind: string, signature: string,
 *   doc: string}} Definition */

/** The text of a file such as "services/quorums.py"; null if Parley has no such file.
 * Rejects if the server does not answer. @param {string} path */
export async function fetchOriginal(path) {
  const response = await fetch(addressOfPath(`/source/${path}`));
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(`The server answered ${response.status} for ${path}.`);
  return response.text();
}

/** Rejects if the server does not answer. @returns {Promise<Definition[]>} */
export async function fetchDefinitions() {
  return (await fetch(addressOfPath("/write/definitions.json"))).json();
}
