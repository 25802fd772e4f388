// The front page of a published folder filters the protocols by name, because the search is code of the server.
import { byId, el, setText } from "../ui/dom.js";

/** Lower case, without accents, and with a space for every run of other signs. @param {string} text */
const plain = (text) => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replace(/[^\p{L}\p{N}]+/gu, " ").trim();

/** @param {HTMLElement} card @param {string[]} words */
const hasWords = (card, words) => words.every((word) => plain(card.dataset.names ?? "").replaceAll(" ", "").includes(word));

/** @param {Element[]} unfiltered the sections that the page came with
 * @returns {(search: string) => Element[]} the sections for the query of an address */
export function createFilter(unfiltered) {
  const template = /** @type {HTMLTemplateElement} */ (byId("all-protocols"));
  return (search) => {
    const asked = new URLSearchParams(search);
    const query = (asked.get("q") ?? "").trim().slice(0, Number(byId("query").getAttribute("maxlength")));
    const section = /** @type {HTMLElement} */ (document.importNode(template.content.children[0], true));
    const cards = /** @type {HTMLElement[]} */ ([...section.querySelectorAll(".card")]);
    const family = cards.find(({ dataset }) => dataset.family === asked.get("family"))?.dataset.family;
    if (!query && !family) return unfiltered;
    const words = plain(query).split(" ");
    const found = cards.filter((card) => (!family || card.dataset.family === family) && hasWords(card, words));
    const within = family ? ` in ${family}` : "";
    if (found.length === 0) {
      const nothing = el("section", { class: "found", id: "nothing" },
        el("h2", {}, `No protocol’s name matches “${query}”${within}`),
        el("p", { class: "searches" }, "Try another word, or choose a protocol below."));
      return [nothing, ...unfiltered];
    }
    section.querySelector(".cards")?.replaceChildren(...found);
    const count = `${found.length} protocol${found.length === 1 ? "" : "s"}`;
    setText(/** @type {Element} */ (section.querySelector("h2")), `${count}${query ? ` for “${query}”` : ""}${within}`);
    return [section];
  };
}
