// The line that says that the page uses plain HTTP instead of WebSockets.
import { byId, show } from "./dom.js";

export const pollingNoteShown = () => !byId("polling-note").hidden;

/** @param {boolean} shown */
export const showPollingNote = (shown) => show(byId("polling-note"), shown);
