// The Share button of the table and of two protocols side by side. It copies the link, and offers the page as a picture.
import { copyText, copyWhenLoaded } from "../ui/clipboard.js";
import { byId, el, fill } from "../ui/dom.js";
import { howToCopy } from "../ui/how-to-copy.js";
import { linkCopied, reachWarning } from "../ui/link-reach.js";
import { closeButton, openModal } from "../ui/modal.js";
import { pageAsSvg } from "../ui/page-as-svg.js";
import { publicLink } from "../ui/public-link.js";
import { loadSheet } from "../ui/style-sheet.js";
import { createButtons } from "./buttons.js";
import { pastedHtml } from "./pasted-html.js";
import { linkField, option } from "./pieces.js";
import { asPng, dataAddress } from "./svg-to-png.js";

/** @typedef {{title: string, link: string, fileName: string}} Comparison `fileName`: without a suffix */

/** @param {HTMLElement} root the part of the page that the picture shows, with the heading
 * @param {() => string} prepare stops what moves, and returns the link to what is shown then
 * @param {{namePart?: () => string, arrange?: () => () => void}} [options] `namePart`: the label of a part that the
 *   picture can be limited to, or ""; `arrange` adds what only the picture has, and returns what takes it away */
export function shareComparison(root, prepare, { namePart = () => "", arrange } = {}) {
  const opener = byId("share");
  opener.addEventListener("click", async () => {
    const link = publicLink(prepare());
    const [isCopied] = await Promise.all([copyText(link), loadSheet(opener.dataset.sheet ?? "")]);
    if (root.ownerDocument.querySelector(".share-comparison")) return; // a double click
    const title = root.querySelector("h1")?.textContent ?? "";
    const comparison = { title, link, fileName: opener.dataset.fileName ?? "" };
    openDialog(comparison, (isPart) => pictureOf(root, comparison, isPart, arrange), namePart(), isCopied);
  });
}

/** While `root` has `data-picture`, style sheets hide its controls. The browser never paints that state.
 * @param {HTMLElement} root @param {Comparison} comparison @param {boolean} isPart @param {() => () => void} [arrange] */
function pictureOf(root, comparison, isPart, arrange) {
  const scrolled = [...root.ownerDocument.querySelectorAll("*")]
    .filter((one) => one.scrollTop > 0)
    .map((one) => ({ one, px: one.scrollTop }));
  const restore = arrange?.();
  const source = root.appendChild(el("p", { class: "picture-source" }, `Parley · ${comparison.link}`));
  root.setAttribute("data-picture", isPart ? "part" : "");
  try {
    return pageAsSvg(root, comparison);
  } finally {
    root.removeAttribute("data-picture");
    source.remove();
    restore?.();
    for (const { one, px } of scrolled) one.scrollTop = px;
  }
}

/** @param {Comparison} comparison @param {(isPart: boolean) => string} draw
 * @param {string} part its label @param {boolean} isCopied the link */
function openDialog({ title, link, fileName }, draw, part, isCopied) {
  let svg = draw(part !== "");
  const image = el("img", { src: dataAddress(svg), alt: `The picture: ${title}` });
  const onlyPart = option(part);
  onlyPart.input.checked = true;
  onlyPart.input.addEventListener("change", () => {
    svg = draw(onlyPart.input.checked);
    image.setAttribute("src", dataAddress(svg));
  });
  const notice = el("p", { class: "small muted", role: "status" }, isCopied ? linkCopied(link) : reachWarning(link));
  const { action, save } = createButtons(notice, new AbortController().signal);
  const field = linkField(link);
  const file = async (/** @type {string} */ text, /** @type {string} */ type) => new Blob([text], { type });
  const copy = action("Copy picture and link", "Copy picture and link", async () => {
    const png = asPng(svg, link);
    const texts = { "text/plain": file(link, "text/plain"), "text/html": pastedHtml(png, link, title) };
    if (await copyWhenLoaded({ "image/png": png, ...texts })) {
      fill(notice, `Picture and link copied. ${reachWarning(link)}`);
      return "Copied";
    }
    const hasLink = await copyText(link);
    if (!hasLink) field.select();
    const outcome = hasLink ? linkCopied(link) : howToCopy("link");
    fill(notice, `${outcome} Your browser does not let this page copy pictures: use “Save PNG”.`);
    return "";
  });
  copy.classList.add("button-main");
  openModal(
    { class: "dialog share-offer share-comparison", "aria-labelledby": "share-title", closedby: "any" },
    el("div", { class: "share-line" }, el("h2", { id: "share-title" }, "Share this comparison"), closeButton()),
    el(
      "div",
      { class: "share-line share-actions" },
      field,
      copy,
      action("Save PNG", "Save PNG picture", () => save(`${fileName}.png`, asPng(svg, link))),
      action("Save SVG", "Save SVG picture", () => save(`${fileName}.svg`, file(svg, "image/svg+xml"))),
    ),
    notice,
    part ? onlyPart.node : null,
    image,
  );
  copy.focus();
}
