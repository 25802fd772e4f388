// Keeps a teacher's title and notes in the browser's tab, on the way into a class and over a reload.
import { recallInTab, rememberInTab } from "../ui/dom.js";

/**
 * @typedef {object} KeptWords
 * @property {string} words as a link has them
 * @property {string} [scenario] their run. Without one, they wait for the run that the class is about to get
 * @property {number} [after] the room's revision when the host asked for that run
 */

const KEY = "parley.class-words";

/** @param {string} code of the room @param {KeptWords} kept */
export const keepWords = (code, kept) => rememberInTab(`${KEY}.${code}`, JSON.stringify(kept));

/** @param {string} code @returns {KeptWords} */
export const keptWords = (code) => JSON.parse(recallInTab(`${KEY}.${code}`, '{"words":""}'));
