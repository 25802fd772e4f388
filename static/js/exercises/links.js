// The link to an exercise: `?hints=0` hides the hints, and `#src=` has the file of a teacher's own.
import { encodedSourceIn } from "../editor/source-link.js";
import { fragmentOf } from "../text/link-text.js";
import { copyText } from "../ui/clipboard.js";
import { button, byId, el, set, show } from "../ui/dom.js";
import { howToCopy } from "../ui/how-to-copy.js";
import { linkCopied } from "../ui/link-reach.js";
import { openModal } from "../ui/modal.js";
import { publicLink } from "../ui/public-link.js";
import { currentPath, siteOrigin } from "../ui/site.js";

/** @typedef {{path: string, hints: boolean, src: string}} Link */

/** @param {{pathname: string, search: string, hash: string}} address @returns {Link} */
export const readLink = (address) => ({
  path: currentPath(address),
  hints: !/\bhints(=|%3D)0/i.test(address.search),
  src: encodedSourceIn(fragmentOf(address)),
});

/** @param {Link} link */
export const writeLink = ({ path, hints, src }) => `${path}${hints ? "" : "?hints=0"}${src && `#src=${src}`}`;

/** Connects the menu Share. A page without hints leads only to pages without hints.
 * @param {Link} link @param {(sentence: string) => void} toast */
export function offerLinks(link, toast) {
  async function copy(/** @type {boolean} */ hints) {
    const address = publicLink(siteOrigin() + writeLink({ ...link, hints }));
    if (await copyText(address)) toast(`${linkCopied(address)} It does not contain your answer.`);
    else showLink(address);
  }
  byId("share-with-hints").addEventListener("click", () => copy(true));
  byId("share-without-hints").addEventListener("click", () => copy(false));
  show(byId("share-with-hints"), link.hints);
  for (const other of [...byId("exercise-menu").children, byId("next-exercise")].filter((one) => one.matches("[data-exercise]"))) {
    set(other, { href: writeLink({ path: other.getAttribute("href") ?? "", hints: link.hints, src: "" }) });
  }
}

/** For a browser that refuses to copy. @param {string} address */
function showLink(address) {
  const field = el("input", { class: "field link", readonly: true, value: address, "aria-label": "Link" });
  const dialog = openModal({ "aria-label": "Link" }, el("h2", {}, howToCopy("link")), field,
    button({ class: "button" }, () => dialog.close(), "Close"));
  field.select();
}
