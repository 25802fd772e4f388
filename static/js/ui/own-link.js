// Tells the stage that its user has made the run of a link on another page, and has not received it from somebody.
import { recallInTab, rememberInTab } from "./dom.js";

const KEY = "parley.own-link";

/** @param {string} address that this tab opens next */
export const rememberOwnLink = (address) => rememberInTab(KEY, address);

/** @param {string} address */
export const isOwnLink = (address) => recallInTab(KEY, "") === address;
