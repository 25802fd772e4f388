// Saves a file as a download.
import { el } from "./dom.js";

const DOWNLOAD_START_MS = 10_000;

/** @param {string} name @param {string | Blob} content @param {string} type */
export function saveAs(name, content, type) {
  const href = URL.createObjectURL(new Blob([content], { type }));
  el("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_START_MS);
}
