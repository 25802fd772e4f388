// Puts a drawn diagram into the embed page, in the place of the sequence diagram and its playback.
import { button, byId, el, set } from "../ui/dom.js";
import { createAnswers } from "./answers.js";
import { createEditButtons, createEventButtons, createHeadline, createSwitches } from "./controls.js";
import { createEditor } from "./editor.js";
import { createNaming } from "./naming.js";
import { createSheet } from "./sheet.js";

/** @param {import("./editor.js").Page & Parameters<typeof createNaming>[0]} page @param {string} fragment */
export function drawInEmbed(page, fragment) {
  const { store } = page;
  const naming = createNaming(page, fragment);
  const originalNames = store.get().names ?? "";
  const [embed, diagram, editor] = [byId("embed"), byId("diagram"), createEditor({ ...page, naming })];
  set(embed.ownerDocument.body, { "data-drawn": true });
  const headline = createHeadline(store, editor, diagram);
  byId("open-stage").after(headline.element);
  createSheet(diagram, store, editor, headline.explainDrag);
  diagram.after(createAnswers(store, editor));
  if (!store.get().offersActions) return;
  const original = embed.dataset.scenario ?? "";
  const restore = button(
    { class: "button button-small", id: "restore" },
    () => {
      naming.expect(original, originalNames);
      if (store.get().scenario === original) naming.rename(originalNames);
      else page.open(original);
      diagram.focus({ preventScroll: true }); // the button is about to be disabled
    },
    "Restore the diagram",
  );
  store.watch(["scenario", "names"], ({ scenario, names }) =>
    restore.toggleAttribute("disabled", scenario === original && names === originalNames),
  );
  const buttons = [createEventButtons(store, editor, diagram), createEditButtons(store, editor), restore];
  embed.append(el("div", { class: "od-embed-bar" }, createSwitches(store, editor, false), ...buttons));
}
