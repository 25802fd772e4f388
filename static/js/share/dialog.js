// The share dialog: its tabs, and the link with the title and the notes that all of them share.
import { linkedPlace, sharedPlace } from "../player/opening-position.js";
import { captionsOf } from "../run/captions.js";
import { withNotes } from "../text/link-notes.js";
import { joinUntil } from "../text/live-text.js";
import { button, byId, el, fill, set, show } from "../ui/dom.js";
import { closeButton, openModal } from "../ui/modal.js";
import { lacks } from "../ui/site.js";
import { loadSheet } from "../ui/style-sheet.js";
import { numberAmong } from "../watch/steps.js";
import { withPlace } from "./addresses.js";
import { createButtons } from "./buttons.js";
import { embedTab, fileTab } from "./file-and-embed-tabs.js";
import { filesOf, linkToShare } from "./files.js";
import { linkTab } from "./link-tab.js";
import { pictureTab } from "./picture-tab.js";

/** @typedef {import("./types.js").Shared} Shared */
/** @typedef {import("./types.js").Tab} Tab */

/** @param {import("./types.js").Stage} stage @param {import("./types.js").ShareOptions} [options] */
export async function openShareDialog(stage, options = {}) {
  const { state = stage.store.get(), address = stage.link(), copying, own, ownFiles, teaching = [] } = options;
  const [copied = false, link, webPage] = await Promise.all([
    copying,
    linkToShare(address, state.description.slug),
    lacks("pages") ? null : import("./web-page-section.js"), // a saved web page does not contain it
    loadSheet(byId("share").dataset.sheet ?? ""),
  ]);
  const page = byId("share").ownerDocument;
  if (page.getElementById("share-dialog")) return; // a double click
  const notice = el("div", { class: "share-notice", role: "alert" });
  const closing = new AbortController();
  const linkAt = (/** @type {import("./addresses.js").Place} */ place) => (state.step ? withPlace(link, place) : link);
  /** @type {Shared} */
  const shared = {
    stage,
    state,
    own,
    hasCode: ownFiles !== undefined,
    notes: { title: state.title, notes: state.notes, names: state.names },
    shortLink: state.step ? linkAt(placeWithoutNotes(state)) : "",
    place: () => ({
      count: linkedPlace(state).count,
      stepNumber: state.step ? (sharedPlace(state).stepNumber ?? 0) : 0,
    }),
    link: () => withNotes(linkAt(shared.place()), shared.notes),
    files: () => (ownFiles ?? filesOf)(shared.link(), joinUntil(state)),
    // While the stage hides the future, the picture must not show it.
    options: { kind: "run", theme: "light", part: state.spoilers ? "" : `events=${state.count}` },
    buttons: createButtons(notice, closing.signal),
    closed: closing.signal,
    close: () => dialog.close(),
    showTab: (name) => tabs.choose(name, true),
  };
  const tabs = createTabs(
    {
      [lacks("pages") ? "Text" : "Link"]: linkTab(shared, copied, teaching),
      Picture: pictureTab(shared),
      File: fileTab(shared, webPage?.webPageSection(shared)),
      ...(!lacks("pages") && { Embed: embedTab(shared) }),
    },
    () => fill(notice),
  );
  const dialog = openModal(
    { id: "share-dialog", class: "dialog share", "aria-labelledby": "share-title", closedby: "any" },
    el("div", { class: "share-head" }, el("h2", { id: "share-title" }, "Share this run"), tabs.list, closeButton()),
    ...tabs.panels,
    notice,
  );
  dialog.addEventListener("close", () => {
    closing.abort();
    stage.session.writeAddress();
    // A tour has the button in a menu.
    if (!page.querySelector("dialog[open], [data-writing]"))
      (page.getElementById("share-open") ?? byId("share")).focus();
  });
  if (!copied) byId("share-link").focus();
}

/** Without its note, a step is only a place of the playhead. @param {import("../store.js").State} state */
function placeWithoutNotes(state) {
  const stepNumber = state.step ? numberAmong(state.step, captionsOf(state)) : 0;
  return stepNumber ? { count: linkedPlace(state).count, stepNumber } : { count: state.count };
}

/** @param {Record<string, Tab>} tabs by their names @param {() => void} onChange */
function createTabs(tabs, onChange) {
  const names = Object.keys(tabs);
  const buttons = names.map((name) =>
    button({ role: "tab", id: `share-tab-${name}`, "aria-controls": `share-panel-${name}` }, () => choose(name), name),
  );
  const panels = names.map((name) =>
    el(
      "div",
      { class: "share-panel", role: "tabpanel", id: `share-panel-${name}`, "aria-labelledby": `share-tab-${name}` },
      ...tabs[name].nodes,
    ),
  );
  const list = el("div", { class: "share-tabs", role: "tablist", "aria-label": "Share as" }, ...buttons);
  list.addEventListener("keydown", ({ key, target }) => {
    const at = buttons.indexOf(/** @type {HTMLElement} */ (target));
    const next = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[key];
    if (next !== undefined) choose(names[(next + names.length) % names.length], true);
  });
  choose(names[0]);
  return { list, panels, choose };

  /** @param {string} chosen */
  function choose(chosen, focuses = false) {
    names.forEach((name, at) => {
      set(buttons[at], { "aria-selected": String(name === chosen), tabindex: name === chosen ? 0 : -1 });
      show(panels[at], name === chosen);
    });
    if (focuses) buttons[names.indexOf(chosen)].focus();
    onChange();
    tabs[chosen].shown?.();
  }
}
