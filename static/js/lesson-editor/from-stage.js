// Makes steps of a lesson from the run on the stage: “Turn into a tour” and “Add this moment to my tour”.
import { lessonFragment, OWN } from "../lesson/link.js";
import { tourOf, withMoment } from "../lesson/markdown.js";
import { toldCount } from "../panels/account/follow.js";
import { sentencesAt } from "../panels/narration.js";
import { plainText } from "../panels/situation.js";
import { addressOf } from "../player/undo-history.js";
import { accountAt } from "../run/account.js";
import { joinUntil } from "../text/live-text.js";
import { byId, el } from "../ui/dom.js";
import { closeButton, openModal } from "../ui/modal.js";
import { addressOfPath } from "../ui/site.js";
import { loadSheet } from "../ui/style-sheet.js";
import { keptAsDraft, savedDraft } from "./draft.js";
import { createLessonEditor } from "./editor.js";
import { tourSteps } from "./tour-steps.js";

/** The editor opens this lesson from its address, so the drafts stay as they are.
 * @param {import("../store.js").State} state @param {string} origin @param {Location} page */
export async function openAsTour(state, origin, page) {
  const { trace, description } = state;
  const told = toldCount(state);
  const steps = tourSteps(state, told);
  const now = { text: description.title, tick: state.tick, count: state.count, detail: "", note: "" };
  const scenario = description.presets.find(({ query }) => query === state.scenario);
  const title = state.title || scenario?.title || accountAt(trace, told).title || description.title;
  const markdown = tourOf(title, origin + addressOf(joinUntil(state), null, ""), steps.length > 0 ? steps : [now]);
  page.assign(addressOfPath(`/learn/${OWN}/${await lessonFragment(markdown)}`));
}

/** Appends a step to the draft, and opens the editor over the stage.
 * @param {import("../store.js").State} state @param {string} origin */
export async function addMoment(state, origin) {
  const { count, trace, whatif, description, aim, sees } = state;
  const markdown = withMoment(savedDraft(), {
    title: `${description.title}, tick ${trace.events[count - 1]?.at ?? 0}`,
    sentence: count > 0 ? plainText(sentencesAt(state)[0]) : "The run starts.",
    link: origin + addressOf(joinUntil(state), count, "", whatif.other, aim, { title: "", notes: new Map(), sees }),
  });
  const page = byId("stage").ownerDocument;
  const editing = new AbortController();
  const keeping = keptAsDraft(savedDraft(), /** @type {Window} */ (page.defaultView), editing.signal);
  keeping.drafts.save(markdown);
  await loadSheet(byId("share").dataset.lessonSheet ?? "");
  const editor = createLessonEditor(keeping, page);
  const dialog = openModal(
    { class: "dialog dialog-wide", "aria-label": "My tour" },
    el("div", { class: "dialog-head" }, el("h2", {}, "Added to your tour"), closeButton()),
    el(
      "p",
      { class: "small muted" },
      "For another step, close this dialog, go to another moment and add it in the same way.",
    ),
    editor.root,
  );
  dialog.addEventListener("close", () => {
    editing.abort();
    (page.getElementById("share-open") ?? byId("share")).focus();
  });
  editor.goToLine(Infinity);
}
