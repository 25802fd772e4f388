// The addresses and the HTML with which a run leaves Parley (docs/sharing.md).
import { readAim } from "../player/opening-position.js";
import { withCommas } from "../text/format.js";
import { NO_NOTES, withNotes, withoutNotes, writeNotes } from "../text/link-notes.js";
import { currentPath, siteOrigin } from "../ui/site.js";

/**
 * @typedef {object} PictureOptions
 * @property {"slide" | "run" | "storyboard"} kind
 * @property {string} theme
 * @property {string} part of the run: `events=N`, `ticks=A-B` or empty
 * @property {boolean} [showsAll] quiet ticks are not folded
 * @property {boolean} [isDecisive] only the short version is drawn, or else the ticks around the faults
 * @property {string} [panels] the ticks of a storyboard as typed, or empty for the default
 */
/**
 * @typedef {object} Watcher of work that may take long
 * @property {AbortSignal} signal cancels the work
 * @property {(tick: number) => void} [onTick] the tick that it has reached, where that is known
 */
/**
 * @typedef {object} Files the run as files; both reject with a sentence for the user
 * @property {(suffix: string, options: PictureOptions, watcher: Watcher) => Promise<Blob>} load
 * @property {(options: PictureOptions, watcher: Watcher) => Promise<string>} preview the address of an image
 */
/** @typedef {import("../text/link-notes.js").Notes} Notes */
/** @typedef {{count: number, stepNumber?: number}} Place where a link opens; a step has the playhead of its story's end */

const EMBED_HEIGHT_PX = 600;
/** The length of a message on Discord. */
const CHAT_MAX_CHARS = 2_000;

/** A sentence, or "" if the link fits into a chat's message. @param {string} link */
export const lengthWarning = ({ length }) =>
  length > CHAT_MAX_CHARS
    ? `The link has ${withCommas(length)} characters, and some chats allow only ${withCommas(CHAT_MAX_CHARS)}.`
    : "";

/** @param {URL} link of the run @param {string} suffix @param {PictureOptions} options */
export function fileAddress(link, suffix, { kind, theme, part, panels, showsAll, isDecisive }) {
  const challenge = readAim(link.hash).replace(/\blocked$/, "locked=1"); // for the link inside the picture
  const shown = isDecisive ? "show=decisive" : showsAll && "show=all";
  const options = [`theme=${theme}`, part, panels && `panels=${encodeURIComponent(panels)}`, shown, challenge].filter(Boolean);
  return `${currentPath(link)}${kind}.${suffix}${link.search}&${options.join("&")}`;
}

/** For the server, so without the title and the notes. @param {URL} link */
export const pathOf = (link) => withoutNotes(currentPath(link) + link.search + link.hash);

/** The picture (`png`) or the words (`json`) that a chat gets for this link. @param {URL} link @param {string} suffix */
export const previewAddress = (link, suffix) => `${currentPath(link)}preview.${suffix}${link.search}`;

/** @param {Place} place */
const placeFields = ({ count, stepNumber }) => `${stepNumber ? `step=${stepNumber}&` : ""}e=${count}`;

/** The link of a step, with another step or playhead. @param {string} link @param {Place} place */
export const withPlace = (link, place) =>
  link.replace(/([#&])step=\d+&/, "$1").replace(/([#&])e=\d+/, `$1${placeFields(place)}`);

/** The server stores neither the notes nor the step, whose number depends on them. The playhead is repeated after the
 * notes, so that punctuation behind the link does not become a part of them.
 * @param {string} shortLink @param {Notes} notes @param {Place} place */
export const shortLinkWith = (shortLink, notes, place) =>
  writeNotes(notes) || place.stepNumber ? withNotes(`${shortLink}#${placeFields(place)}`, notes) : shortLink;

/** @param {URL} link @param {string} suffix */
export const qrAddress = (link, suffix) => `/qr.${suffix}?path=${encodeURIComponent(pathOf(link))}`;

/** @param {URL} link @param {Place & {title: string, faults: boolean, notes?: Notes}} options */
export function embedCode(link, { title, faults, notes = NO_NOTES, ...place }) {
  const fields = [readAim(link.hash), placeFields(place), faults && "faults=1"].filter(Boolean);
  const source = `${siteOrigin(link)}/embed${currentPath(link)}${link.search}#${fields.join("&")}`;
  return frameCode(withNotes(source, notes), notes.title || title, EMBED_HEIGHT_PX);
}

/** @param {string} source @param {string} title @param {number} height in px */
export function frameCode(source, title, height) {
  return `<iframe src="${escaped(source)}" title="${escaped(title)} in Parley" width="100%" `
    + `height="${height}" frameborder="0" loading="lazy"></iframe>`;
}

/** For HTML, as text or in an attribute. @param {string} text */
export const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
