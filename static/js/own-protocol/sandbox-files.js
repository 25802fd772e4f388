// The run of an edited protocol as pictures and texts. The sandbox writes them, so they are a
// stranger's data. Each gets the editor's link in place of the link to the library's protocol.
import { asPng, dataAddress } from "../share/svg-to-png.js";
import { safeSvg } from "../ui/safe-svg.js";
import { siteOrigin } from "../ui/site.js";

/** @typedef {import("../share/addresses.js").PictureOptions} PictureOptions */

const DRAWING_SECONDS = 20;

/** @param {import("../sandbox/sandbox.js").Sandbox} sandbox @param {string} link
 * @param {() => Promise<string>} loadedScenario resolves when the sandbox has the code of the link
 * @returns {import("../share/dialog.js").Files} */
export function sandboxFiles(sandbox, link, loadedScenario) {
  const origin = siteOrigin(new URL(link));

  /** @param {string} format @param {PictureOptions} options */
  async function write(format, { theme, part, panels }) {
    const scenario = await loadedScenario();
    const [name, value] = part.split("=");
    const ticks = name === "ticks" ? value.split("-").map(Number) : null;
    const events = name === "events" ? Number(value) : null;
    const args = { scenario, origin, theme, ticks, events, ...panels && { panels } };
    return String(await sandbox.call(format, args, { seconds: DRAWING_SECONDS }));
  }

  /** @param {PictureOptions} options */
  async function svg(options) {
    const picture = safeSvg(await write(options.kind === "run" ? "svg" : options.kind, options));
    const metadata = picture.querySelector("metadata");
    if (metadata) Object.assign(metadata, { id: "parley-link", textContent: link });
    return new XMLSerializer().serializeToString(picture);
  }

  /** @param {string} suffix @param {PictureOptions} options */
  async function load(suffix, options) {
    if (suffix === "svg") return new Blob([await svg(options)], { type: "image/svg+xml" });
    if (suffix === "png") return asPng(await svg(options), link);
    const text = await write(suffix === "mmd" ? "mermaid" : "text", options);
    return new Blob([text.replace(/\S+/g, (word) => (word.startsWith(`${origin}/`) ? link : word))], { type: "text/plain" });
  }

  return { load, preview: async (options) => dataAddress(await svg(options)) };
}
