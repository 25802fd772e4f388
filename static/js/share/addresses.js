// The addresses and the HTML with which a run leaves Parley (docs/sharing.md).
import { currentPath, siteOrigin } from "../ui/site.js";

/**
 * @typedef {object} PictureOptions
 * @property {"slide" | "run" | "storyboard"} kind
 * @property {string} theme
 * @property {string} part of the run: `events=N`, `ticks=A-B` or empty
 * @property {string} [panels] the ticks of a storyboard as typed, or empty for the default
 */

const EMBED_HEIGHT_PX = 600;

/** @param {URL} link of the run @param {string} suffix @param {PictureOptions} options */
export function fileAddress(link, suffix, { kind, theme, part, panels }) {
  const options = [`theme=${theme}`, part, panels && `panels=${encodeURIComponent(panels)}`].filter(Boolean);
  return `${currentPath(link)}${kind}.${suffix}${link.search}&${options.join("&")}`;
}

/** @param {URL} link */
export const pathOf = (link) => currentPath(link) + link.search + link.hash;

/** @param {URL} link @param {string} suffix */
export const qrAddress = (link, suffix) => `/qr.${suffix}?path=${encodeURIComponent(pathOf(link))}`;

/** @param {URL} link @param {{title: string, count: number, faults: boolean}} options */
export function embedCode(link, { title, count, faults }) {
  return frameCode(`${siteOrigin(link)}/embed${currentPath(link)}${link.search}#e=${count}${faults ? "&faults=1" : ""}`, title, EMBED_HEIGHT_PX);
}

/** @param {string} source @param {string} title @param {number} height in px */
export function frameCode(source, title, height) {
  return `<iframe src="${escaped(source)}" title="${escaped(title)} in Parley" width="100%" `
    + `height="${height}" frameborder="0" loading="lazy"></iframe>`;
}

/** For an HTML attribute. @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
