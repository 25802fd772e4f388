// A run as pictures and texts that Python in the browser writes. It may run a stranger's code, so they are a
// stranger's data. Each gets the page's link in place of the link to the library's protocol.
import { readAim } from "../player/opening-position.js";
import { notesIn } from "../text/link-notes.js";
import { safeSvg } from "../ui/safe-svg.js";
import { asPng, dataAddress } from "./svg-to-png.js";

/** @typedef {import("./addresses.js").PictureOptions} PictureOptions */
/** @typedef {import("./addresses.js").Watcher} Watcher */
/** @typedef {NonNullable<import("../connection/local-source.js").LocalSource["call"]>} Call */

const DRAWING_SECONDS = 20;
/** Only a longer export is worth starting the second worker, in which it can be cancelled. */
const SHORT_TICKS = 1_000;
const SHORT_EVENTS = 2_000;

/** @param {string} scenario @param {number[] | null} ticks @param {number | null} events */
function isShort(scenario, ticks, events) {
  const until = Number(/&until=(\d+)/.exec(scenario)?.[1] ?? 0);
  return Math.min(until, ticks?.[1] ?? until) <= SHORT_TICKS || (events !== null && events <= SHORT_EVENTS);
}

/** @param {Call} call @param {string} link with or without a host
 * @param {() => Promise<string>} loadedScenario resolves when the sandbox has the code of the link
 * @returns {import("./addresses.js").Files} */
export function sandboxFiles(call, link, loadedScenario) {
  const origin = /^https?:\/\/[^/]+/.exec(link)?.[0] ?? "";

  /** @param {string} format @param {PictureOptions} options @param {Watcher} watcher */
  async function write(format, { theme, part, panels, showsAll, isDecisive }, { signal, onTick }) {
    const scenario = await loadedScenario();
    const [name, value] = part.split("=");
    const ticks = name === "ticks" ? value.split("-").map(Number) : null;
    const events = name === "events" ? Number(value) : null;
    const words = notesIn(link);
    const optional = { ...(panels && { panels }), ...(showsAll && { show_all: true }), ...(words && { words }) };
    // The storyboard of a challenge has no captions.
    const challenge = format === "storyboard" && readAim(`#${link.split("#")[1] ?? ""}`);
    const flags = { ...(challenge && { challenge }), ...(isDecisive && { decisive: true }) };
    const args = { scenario, origin, theme, ticks, events, ...optional, ...flags };
    const limit = { seconds: DRAWING_SECONDS };
    if (isShort(scenario, ticks, events)) return String(await call(format, args, limit));
    return String(await call(format, { ...args, ...limit }, { ...limit, signal, onLine: onTick }));
  }

  /** @param {PictureOptions} options @param {Watcher} watcher */
  async function svg(options, watcher) {
    const picture = safeSvg(await write(options.kind === "run" ? "svg" : options.kind, options, watcher));
    const metadata = picture.querySelector("metadata");
    if (metadata) Object.assign(metadata, { id: "parley-link", textContent: link });
    return new XMLSerializer().serializeToString(picture);
  }

  /** @param {string} suffix @param {PictureOptions} options @param {Watcher} watcher */
  async function load(suffix, options, watcher) {
    if (suffix === "svg") return new Blob([await svg(options, watcher)], { type: "image/svg+xml" });
    if (suffix === "png") return asPng(await svg(options, watcher), link);
    const text = await write(suffix === "mmd" ? "mermaid" : "text", options, watcher);
    const start = `${origin}/${(await loadedScenario()).split("?")[0]}?`;
    return new Blob([text.replace(/\S+/g, (word) => (word.startsWith(start) ? link : word))], { type: "text/plain" });
  }

  return { load, preview: async (options, watcher) => dataAddress(await svg(options, watcher)) };
}
