// htmx 4 puts every answer into the page, also a proxy's error page, and reports failures only as events.
import { errorSentence, OFFLINE } from "./request.js";

/** Keeps error answers out of the page, and tells of each failed request.
 * @param {EventTarget} root around the elements that ask @param {(sentence: string) => void} failed */
export function onHtmxFailure(root, failed) {
  root.addEventListener("htmx:before:response", (event) => {
    const { status } = /** @type {CustomEvent} */ (event).detail.ctx.response;
    if (status < 400) return;
    event.preventDefault();
    failed(errorSentence(status));
  });
  root.addEventListener("htmx:error", () => failed(OFFLINE));
}
