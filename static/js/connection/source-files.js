// Downloads what the editor needs from the server: Python files and the help texts.
import { errorSentence, request, send } from "./request.js";

/** A name of the authoring interface, as protocols/frontends/reference.py describes it.
 * @typedef {{name: string, module: string, owner: string, kind: string, signature: string,
 *   doc: string}} Definition */

/** The text of a file such as "services/quorums.py"; null if Parley has no such file.
 * Rejects if the server does not answer. @param {string} path */
export async function fetchOriginal(path) {
  const response = await send(`/source/${path}`);
  if (response.status === 404) return null;
  if (!response.ok) throw new Error(errorSentence(response.status));
  return response.text();
}

/** Rejects if the server does not answer. @returns {Promise<Definition[]>} */
export async function fetchDefinitions() {
  return (await request("/write/definitions.json")).json();
}
