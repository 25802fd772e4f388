// The share dialog: the link, and the run as a picture, animation, text, embed and QR code.
import { request } from "../connection/request.js";
import { button, byId, el, fill, icon, set, show } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";
import { loadSheet } from "../ui/style-sheet.js";
import { embedCode, fileAddress, pathOf, qrAddress } from "./addresses.js";
import { createButtons } from "./buttons.js";

/** @typedef {ReturnType<import("../store.js").Store["get"]>} State */
/** @typedef {import("../ui/dom.js").Child} Child */
/**
 * @typedef {object} Shared
 * @property {State} state
 * @property {URL} link
 * @property {import("./addresses.js").PictureOptions} options as chosen in the dialog
 * @property {(suffix: string) => string} address of the run as a file
 * @property {(suffix: string) => string} name of that file
 * @property {ReturnType<typeof createButtons>} buttons
 */

/** @param {State} state @param {string} address of this run at this event
 * @param {Promise<boolean>} copying whether the address is on the clipboard */
export async function openShareDialog(state, address, copying) {
  const [copied] = await Promise.all([copying, loadSheet(byId("share").dataset.sheet ?? "")]);
  const link = new URL(address);
  const notice = el("div", { class: "share-notice", role: "alert" });
  // While the stage hides the future, the picture must not show it.
  const options = { theme: "light", part: state.spoilers ? "" : `events=${state.count}` };
  /** @type {Shared} */
  const shared = {
    state, link, options, buttons: createButtons(notice),
    address: (suffix) => fileAddress(link, suffix, options),
    name: (suffix) => `${link.pathname.replaceAll("/", "")}.${suffix}`,
  };
  const field = /** @type {HTMLInputElement} */ (el("input", { class: "field link", id: "share-link", readonly: true, value: address }));
  const dialog = openModal({ id: "share-dialog", class: "dialog share", "aria-labelledby": "share-title", closedby: "any" },
    el("div", { class: "share-head" },
      el("h2", { id: "share-title" }, "Share this run ",
        el("span", { "data-copied": copied }, copied ? "✓ Link copied" : "Press Ctrl+C to copy the link")),
      button({ class: "button button-icon", "aria-label": "Close" }, () => dialog.close(), icon("close"))),
    pictureColumn(shared),
    el("div", { class: "share-others" },
      el("label", { for: "share-link" }, el("strong", {}, "Link")),
      el("div", { class: "share-line" }, field,
        shared.buttons.action("Copy", "Copy the link", () => shared.buttons.copy(Promise.resolve(field.value)))),
      ...formatRows(shared), ...shortLinkRows(shared, field)),
    notice);
  dialog.addEventListener("close", () => byId("share-open").focus());
  field.addEventListener("focus", () => field.select());
  if (!copied) field.focus();
}

/** @param {Shared} shared */
function pictureColumn({ state, options, address, name, buttons: { action, save, copyPicture } }) {
  const preview = serverImage("The picture of this run");
  const choose = (/** @type {Partial<Shared["options"]>} */ change) => {
    Object.assign(options, change);
    preview.load(address("svg"));
  };
  choose({});
  const main = action("Copy picture", "Copy picture", () => copyPicture(name("png"), address("png")));
  main.classList.add("button-main");
  return el("div", { class: "share-picture" },
    el("div", { class: "share-preview", tabindex: 0, role: "group", "aria-label": "Preview" }, ...preview.nodes),
    el("div", { class: "share-line" },
      choice("Colours", { Light: "light", Dark: "dark", Print: "print" }, options.theme, (theme) => choose({ theme })),
      ...partChoice(state, options.part, (part) => choose({ part }))),
    el("div", { class: "share-line" }, main,
      action("Save PNG", "Save PNG picture", () => save(name("png"), address("png"))),
      action("Save SVG", "Save SVG picture", () => save(name("svg"), address("svg")))));
}

/** The choice of the part of the run, and the fields for a range of ticks.
 * @param {State} state @param {string} chosen @param {(part: string) => void} onChoice */
function partChoice({ trace, count }, chosen, onChoice) {
  const max = trace.events[trace.events.length - 1]?.at ?? 0;
  const [first, last] = [0, max].map((value) =>
    /** @type {HTMLInputElement} */ (el("input", { class: "field", type: "number", min: 0, max, value })));
  const ticks = () => `ticks=${first.value || 0}-${last.value || max}`;
  const range = el("div", { class: "share-ticks", hidden: true }, el("label", {}, "From tick ", first), el("label", {}, " to tick ", last));
  range.addEventListener("input", () => onChoice(ticks()));
  const parts = choice("Part", { "Whole run": "", "Up to now": `events=${count}`, "Ticks…": "ticks" }, chosen, (part) => {
    show(range, part === "ticks");
    onChoice(part === "ticks" ? ticks() : part);
  });
  return [parts, range];
}

/** @param {Shared} shared */
function formatRows({ state, link, address, name, buttons: { action, save, copy } }) {
  const copyFile = (/** @type {string} */ suffix) => copy(request(address(suffix)).then((response) => response.text()));
  const faults = /** @type {HTMLInputElement} */ (el("input", { type: "checkbox" }));
  const code = async () => embedCode(link, { title: state.description.title, count: state.count, faults: faults.checked });
  return [
    row("Animation", "plays the run in a loop", action("Save GIF", "Save GIF animation", () => save(name("gif"), address("gif")))),
    row("Text", "for chats and documents",
      action("Plain", "Copy as plain text", () => copyFile("txt")),
      action("Mermaid", "Copy as Mermaid", () => copyFile("mmd"))),
    row("Embed in your web page", el("label", { class: "switch" }, faults, "readers may add faults"),
      action("Copy code", "Copy code to embed", () => copy(code()))),
  ];
}

/** The short link replaces the link in `field` and in the QR code.
 * @param {Shared} shared @param {HTMLInputElement} field */
function shortLinkRows({ link, name, buttons: { action, save, copy } }, field) {
  const qr = serverImage("QR code of the link");
  const qrFile = (/** @type {string} */ suffix) => qrAddress(new URL(field.value), suffix);
  async function shorten() {
    const response = await request("/s/", { method: "POST", body: pathOf(link) });
    field.value = link.origin + (await response.json()).path;
    qr.load(qrFile("svg"));
    return field.value;
  }
  qr.load(qrFile("svg"));
  return [
    row("Short link", "stored on this server permanently", action("Create", "Create a short link", () => copy(shorten()))),
    el("div", { class: "share-qr" }, ...qr.nodes,
      row("QR code", "opens this run on a phone",
        action("Save QR code", "Save QR code", () => save(name("qr.png"), qrFile("png"))))),
  ];
}

/** An image, or the server's reason why there is none. @param {string} alt */
function serverImage(alt) {
  const image = el("img", { alt, hidden: true });
  const status = el("p", { class: "small muted", role: "status" }, "Drawing…");
  let wanted = "";
  /** An image element cannot read the reason, so a request comes first; the browser caches it.
   * @param {string} address */
  async function load(address) {
    wanted = address;
    const reason = await request(address).then((response) => response.blob()).then(() => "", (error) => error.message);
    if (address !== wanted) return;
    set(image, { src: !reason && address, hidden: Boolean(reason) });
    fill(status, reason);
    show(status, Boolean(reason));
  }
  return { nodes: [image, status], load };
}

/** @param {string} title @param {Child} detail @param {Child[]} actions */
function row(title, detail, ...actions) {
  return el("div", { class: "share-row" },
    el("div", {}, el("strong", {}, title), el("div", { class: "small muted" }, detail)), ...actions);
}

/** @param {string} name @param {{[label: string]: string}} values @param {string} chosen
 * @param {(value: string) => void} onChoice */
function choice(name, values, chosen, onChoice) {
  return el("div", { class: "share-choice", role: "radiogroup", "aria-label": name },
    ...Object.entries(values).map(([label, value]) => {
      const input = el("input", { type: "radio", name, checked: value === chosen });
      input.addEventListener("change", () => onChoice(value));
      return el("label", {}, input, el("span", {}, label));
    }));
}
