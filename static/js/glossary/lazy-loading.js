// Loads the glossary once somebody is at the page: the first picture needs no definitions.
import { byId, keepFromRedraw, onFill } from "../ui/dom.js";

const SIGNS = ["pointermove", "pointerdown", "keydown", "wheel"];
let begun = false;

/** A browser tells of the pointer after each layout, also where nobody has moved it.
 * @param {Event} event */
const stands = (event) => event.type === "pointermove"
  && !(/** @type {PointerEvent} */ (event).movementX || /** @type {PointerEvent} */ (event).movementY);

/** Called whenever there is a picture. Without a server it tries again with the next picture.
 * @param {string[]} slugs of its protocols */
export function loadGlossary(slugs) {
  if (begun) return;
  begun = true;
  const page = byId("toasts").ownerDocument;
  const begin = async (/** @type {Event | null} */ event) => {
    if (event && stands(event)) return;
    for (const sign of SIGNS) page.removeEventListener(sign, begin);
    try {
      const { markTerms } = await import("./mark-terms.js");
      markTerms(page, slugs, { keep: keepFromRedraw, onFill });
    } catch {
      begun = false;
    }
  };
  for (const sign of SIGNS) page.addEventListener(sign, begin, { passive: true });
  // A tour's texts are live regions: marking them at the first key would have them read aloud again.
  if (page.getElementById("tour-text")) void begin(null);
}
