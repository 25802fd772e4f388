// The lesson that is being written in this browser.
import { recall, remember } from "../ui/dom.js";

const KEY = "parley.lesson-draft";

export const savedDraft = () => recall(KEY, "");

/** @param {string} markdown */
export const saveDraft = (markdown) => remember(KEY, markdown);

export const DRAFT = { save: saveDraft, saved: savedDraft, note: "This browser keeps your draft." };
