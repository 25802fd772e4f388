// Loads the style sheet of a part that is loaded lazily.
import { el } from "./dom.js";

/** Resolves when the sheet applies, or has failed to load.
 * @param {string} href empty in a saved web page, which has all styles inline */
export async function loadSheet(href) {
  if (!href || document.querySelector(`link[href="${href}"]`)) return;
  const link = el("link", { rel: "stylesheet", href });
  document.head.append(link);
  await new Promise((resolve) => {
    link.onload = resolve;
    link.onerror = () => resolve(link.remove());
  });
}
