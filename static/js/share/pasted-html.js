// A picture with its link below, as documents and mail programs paste it.
import { el } from "../ui/dom.js";
import { lacks } from "../ui/site.js";

/** About the width of a page's text. The PNG has twice the pixels of its drawing, and would be pasted far too large. */
const PASTED_WIDTH_PX = 640;

/** @param {Promise<Blob>} picture @param {string} link @param {string} title */
export async function pastedHtml(picture, link, title) {
  const image = el("img", { src: await dataAddressOf(await picture), alt: title, width: PASTED_WIDTH_PX });
  const below = lacks("pages") ? link : el("a", { href: link }, `${title} (open in Parley)`);
  const paragraphs = [image, below].map((part) => new XMLSerializer().serializeToString(el("p", {}, part)));
  return new Blob(paragraphs, { type: "text/html" });
}

/** @param {Blob} file @returns {Promise<string>} */
export function dataAddressOf(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => resolve(String(reader.result)));
    reader.addEventListener("error", () => reject(reader.error));
    reader.readAsDataURL(file);
  });
}
