// The share dialog's first tab: the title and the steps, what a chat shows of the link, and the link itself.
import { request } from "../connection/request.js";
import { button, el, fill, set, setText, show } from "../ui/dom.js";
import { howToCopy } from "../ui/how-to-copy.js";
import { reachOf, reachWarning } from "../ui/link-reach.js";
import { lacks } from "../ui/site.js";
import { lengthWarning, pathOf, previewAddress, shortLinkWith, withPlace } from "./addresses.js";
import { checked } from "./files.js";
import { ownWords } from "./own-words.js";
import { imageOrReason, linkField, row, showsAllNodes } from "./pieces.js";

/** @typedef {import("./types.js").Shared} Shared */

const NO_ADDRESS =
  "This page has no address. Send this text or a saved picture to somebody who has Parley. " +
  "Pasted or dropped there, it opens this run with your changes.";
const CODE_IN_PICTURE = "So does a saved picture: dropping that file on Parley opens the same code and run.";
const WITHOUT_SEES = "Chat previews, new classes and “Turn into a tour”";

/** @param {Shared} shared @param {boolean} copied @param {import("./types.js").Teaching[]} teaching
 * @returns {import("./types.js").Tab} */
export function linkTab(shared, copied, teaching) {
  const foot = linkFoot(shared, copied);
  const fields = ownWords(shared, (title) => {
    shared.notes = { ...shared.notes, title };
    shared.stage.shared.write({ title, notes: shared.notes.notes });
    foot.changed();
  });
  const side = [
    ...(shared.hasCode
      ? [row("The link contains your code", CODE_IN_PICTURE)]
      : lacks("server")
        ? []
        : chatPreview(shared)),
    ...(teaching.length > 0 && shared.state.sees ? [showsAllNodes(WITHOUT_SEES, shared.state)] : []),
    ...teaching.map((one) => teachingRow(shared, one)),
  ];
  const columns = [el("div", {}, ...fields), side.length > 0 && el("div", { class: "share-side" }, ...side)];
  return { nodes: [el("div", { class: "share-body share-columns" }, ...columns), foot.node] };
}

/** @param {Shared} shared */
function chatPreview(shared) {
  const link = new URL(shared.link());
  const picture = imageOrReason("The picture that a chat shows", "Drawing…");
  const words = el("div", { class: "share-card-words" });
  void picture.load(checked(previewAddress(link, "png")));
  request(previewAddress(link, "json"))
    .then((response) => response.json())
    .then(({ site, title, description }) =>
      fill(words, el("p", { class: "muted" }, site), el("strong", {}, title), el("p", {}, description)),
    )
    .catch(({ message }) => fill(words, el("p", { class: "muted" }, message)));
  return [
    el("h3", { class: "share-label" }, "In a chat"),
    el("div", { class: "share-card" }, el("div", { class: "share-card-picture" }, ...picture.nodes), words),
    el("p", { class: "small muted" }, "Chats show these words, made from the run. Yours appear when the link opens."),
  ];
}

/** @param {Shared} shared @param {import("./types.js").Teaching} teaching */
function teachingRow(shared, { id, label, detail, act }) {
  const start = () => {
    shared.close();
    act({ ...shared.state, ...shared.notes });
  };
  return button(
    { class: "share-teaching", id },
    start,
    el("strong", {}, label),
    el("span", { class: "muted" }, ` ${detail}`),
  );
}

/** The link, Copy, and the line below them. @param {Shared} shared @param {boolean} copied */
function linkFoot(shared, copied) {
  const { action, copy } = shared.buttons;
  const [name, subject] = lacks("pages") ? ["Text to paste into Parley", "text"] : ["Link", "link"];
  const field = linkField(shared.link(), { id: "share-link", "aria-label": name });
  field.addEventListener("focus", () => field.select());
  let shortLink = "";
  const opens = el("span");
  const status = el("strong", { class: "share-status", role: "status" });
  if (!lacks("pages")) say(copied, howToCopy("link"));
  const main = action("Copy", `Copy the ${subject}`, () => copyLink(Promise.resolve(field.value)));
  const tooLong = el("strong", { class: "small share-reach" });
  // A saved web page cannot save another, but a picture holds the link too.
  const showFile = () => shared.showTab(lacks("pages") ? "Picture" : "File");
  const fileFirst = el(
    "div",
    { class: "share-line share-file-first" },
    tooLong,
    button({ class: "button button-main" }, showFile, "Send a file"),
  );
  const isLocal = !lacks("pages") && reachOf(shared.link()) === "computer";
  const fileInstead = button({ class: "share-text-button" }, showFile, "Send a file instead");
  const short =
    !lacks("server") && !shared.hasCode && action("Make a short link", "Make a short link", () => copyLink(shorten()));
  if (short)
    set(short, { class: "share-text-button", title: "The server stores the run permanently, but not your words." });
  const node = el(
    "div",
    { class: "share-foot" },
    fileFirst,
    el("div", { class: "share-line" }, field, main),
    el("p", {}, status, " ", aboutLink(shared), " ", fileInstead, " ", opens, short),
  );
  describeLink();
  return { node, changed };

  function describeLink() {
    const warning = lengthWarning(field.value);
    setText(tooLong, warning);
    show(fileFirst, warning !== "");
    show(fileInstead, isLocal && !warning);
    main.classList.toggle("button-main", !warning);
    const { stepNumber } = shared.place();
    setText(opens, stepNumber ? `It opens at step ${stepNumber}. ` : "");
  }

  /** @param {boolean} isCopied @param {string} otherwise */
  function say(isCopied, otherwise) {
    setText(status, isCopied ? "✓ Copied." : otherwise);
    set(status, { "data-copied": isCopied });
  }

  function changed() {
    field.value = shortLink ? shortLinkWith(shortLink, shared.notes, shared.place()) : shared.link();
    describeLink();
    say(false, `Copy the changed ${subject}.`);
  }

  /** @param {Promise<string>} link */
  async function copyLink(link) {
    const confirmation = await copy(link);
    say(confirmation !== "", "");
    return confirmation;
  }

  async function shorten() {
    const stored = shared.state.step ? withPlace(shared.link(), { count: shared.place().count }) : shared.link();
    const response = await request("/s/", { method: "POST", body: pathOf(new URL(stored)) });
    shortLink = new URL((await response.json()).path, shared.link()).href;
    if (!shared.state.step) shared.shortLink = shortLink;
    changed();
    return field.value;
  }
}

/** What the link holds, or else who cannot open it. @param {Shared} shared */
function aboutLink(shared) {
  if (lacks("pages")) return NO_ADDRESS;
  const warning = reachWarning(shared.link());
  return warning ? el("strong", { class: "share-reach" }, warning) : "The link holds the run, the title and the steps.";
}
