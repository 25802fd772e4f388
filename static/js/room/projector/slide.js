// What lessons, games and questions show on the projector. They are loaded later and
// reach the projector view through an event.
import { byId } from "../../ui/dom.js";

/** @typedef {import("../../ui/dom.js").Child} Child */
/**
 * @typedef {object} Slide sizes in its elements are in em, because the view scales them
 * @property {Child | Child[]} headline
 * @property {Child | Child[]} [explanation]
 * @property {Element | null} [clock] the caller keeps it up to date
 * @property {Element | null} [picture] replaces the diagram
 * @property {Element | null} [side] the right column, above the QR code
 * @property {boolean} [showsView] the state view stands between the diagram and `side`
 * @property {{isLong: boolean, isAnswered: boolean}} [question] moves `side` and the state view to the left
 * @property {Child} [foot] a question's bottom line; without one, the situation stands there
 * @property {string} [request] what the class is to do now
 * @property {{done: number, of: number, text: string} | null} [progress]
 */

/** The projector shows the first of these that has a slide. */
export const LAYERS = /** @type {const} */ (["question", "game", "lesson"]);
export const SLIDE_EVENT = "parley:slide";

/** Does nothing on other pages than the projector view.
 * @param {typeof LAYERS[number]} layer @param {Slide | null} slide null removes the layer's slide */
export function showOnProjector(layer, slide) {
  byId("stage").ownerDocument.dispatchEvent(new CustomEvent(SLIDE_EVENT, { detail: { layer, slide } }));
}
