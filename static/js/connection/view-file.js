// Loads a whole state view from the server, or from what stands in for it.
import { localSource } from "./local-source.js";
import { request } from "./request.js";

/** @param {string} scenario @param {{event: number, view: string, theme: string}} options
 * @returns {Promise<string>} the text of an SVG file */
export async function fetchView(scenario, { event, view, theme }) {
  const call = localSource()?.call;
  if (call) return call("view", { scenario, event, view, theme });
  const [path, query] = scenario.split("?");
  const options = new URLSearchParams({ event: String(event), view, theme });
  return (await request(`/${path.split("/")[0]}/view.svg?${query ? `${query}&` : ""}${options}`)).text();
}
