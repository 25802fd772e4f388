// What “Copy picture and link” puts on the clipboard, and the dialog for a browser that cannot copy both.
import { joinUntil } from "../text/live-text.js";
import { copyText } from "../ui/clipboard.js";
import { button, byId, el, show } from "../ui/dom.js";
import { howToCopy } from "../ui/how-to-copy.js";
import { reachWarning } from "../ui/link-reach.js";
import { closeButton, openModal } from "../ui/modal.js";
import { saveAs } from "../ui/save-file.js";
import { lacks } from "../ui/site.js";
import { loadSheet } from "../ui/style-sheet.js";
import { lengthWarning } from "./addresses.js";
import { filesOf, linkToShare } from "./files.js";
import { dataAddressOf, pastedHtml } from "./pasted-html.js";
import { imageOrReason, linkField, showsAllNodes } from "./pieces.js";

const NO_ADDRESS = "This page has no address, so the link works only when it is pasted into Parley.";

/** @param {import("../store.js").State} state at the click @param {string} address of the run in that state
 * @param {typeof filesOf} [files] */
export async function pictureAndLink(state, address, files = filesOf) {
  const { description, account } = state;
  const link = await linkToShare(address, description.slug);
  const title = state.title || account.title || description.title;
  // While the future shows, the account on the screen may reach beyond the playhead.
  const isAhead = account.lines.some(({ seq }) => seq >= state.count);
  const part = `events=${isAhead ? state.trace.events.length : state.count}`;
  const picture = files(link, joinUntil(state)).load(
    "png",
    { kind: "run", theme: "light", part, isDecisive: true },
    { signal: new AbortController().signal },
  );
  const seen = showsAllNodes("Pictures", state);
  const tooLong = lengthWarning(link) && `${lengthWarning(link)} “Share” can save a file.`;
  const hint = [lacks("pages") ? NO_ADDRESS : reachWarning(link), tooLong, seen ? seen.textContent : ""]
    .filter(Boolean)
    .join(" ");
  return {
    picture,
    text: new Blob([link], { type: "text/plain" }),
    html: () => pastedHtml(picture, link, title),
    confirm: (/** @type {import("../ui/toast.js").Toast} */ toast) => toast("Picture and link copied.", { hint }),
    offer: () => copyLinkAndOffer(picture, link, { title, hint, fileName: `${description.slug}.png` }),
  };
}

/** @param {Promise<Blob>} picture @param {string} link @param {{title: string, hint: string, fileName: string}} words */
async function copyLinkAndOffer(picture, link, { title, hint, fileName }) {
  const [isCopied] = await Promise.all([copyText(link), loadSheet(byId("share").dataset.sheet ?? "")]);
  const field = linkField(link);
  const outcome = isCopied ? "Link copied, without the picture" : `Nothing was copied. ${howToCopy("link")}`;
  const heading = el("h2", { id: "copied-title" }, outcome);
  const preview = imageOrReason(title, "Drawing…");
  const save = button(
    { class: "button button-main", hidden: true },
    async () => saveAs(fileName, await picture, "image/png"),
    "Save picture",
  );
  openModal(
    { class: "dialog share-offer", "aria-labelledby": "copied-title", closedby: "any" },
    el("div", { class: "share-line" }, heading, closeButton()),
    el("div", { class: "share-line" }, field, save),
    hint && el("p", { class: "small muted" }, hint),
    ...preview.nodes,
  );
  field.focus();
  field.select();
  void preview.load(
    picture.then((file) => {
      show(save, true);
      return dataAddressOf(file);
    }),
  );
}
