// The addresses and the HTML with which a run leaves Parley (docs/sharing.md).

/** @typedef {{theme: string, part: string}} PictureOptions `part` is `events=N`, `ticks=A-B` or empty */

const EMBED_HEIGHT_PX = 600;

/** @param {URL} link of the run @param {string} suffix @param {PictureOptions} options */
export function fileAddress({ pathname, search }, suffix, { theme, part }) {
  return `${pathname}run.${suffix}${search}&theme=${theme}${part && `&${part}`}`;
}

/** @param {URL} link */
export const pathOf = ({ pathname, search, hash }) => pathname + search + hash;

/** @param {URL} link @param {string} suffix */
export const qrAddress = (link, suffix) => `/qr.${suffix}?path=${encodeURIComponent(pathOf(link))}`;

/** @param {URL} link @param {{title: string, count: number, faults: boolean}} options */
export function embedCode({ origin, pathname, search }, { title, count, faults }) {
  const source = `${origin}/embed${pathname}${search}#e=${count}${faults ? "&faults=1" : ""}`;
  return `<iframe src="${escaped(source)}" title="${escaped(title)} in Parley" width="100%" `
    + `height="${EMBED_HEIGHT_PX}" frameborder="0" loading="lazy"></iframe>`;
}

/** For an HTML attribute. @param {string} text */
const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
