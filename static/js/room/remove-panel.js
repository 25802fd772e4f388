import { byId, focused } from "../ui/dom.js";

/** Removes the panel of a question, a game or a step. Its focus goes to the sentence that says what the class does now.
 * @param {Element} panel */
export function removePanel(panel) {
  if (panel.contains(focused())) byId("room-say").focus();
  panel.remove();
}
