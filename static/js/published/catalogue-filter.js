// The front page of a published folder filters the protocols by name, because the search is code of the server.
import { byId, el, setText } from "../ui/dom.js";

/** In lower case and without accents. @param {string} text */
const wordsOf = (text) =>
  text
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u);

/** “multipaxos” also finds “Multi-Paxos”, but “ring” does not find “ordering”.
 * @param {HTMLElement} card @param {string[]} typed */
function hasWords(card, typed) {
  const endings = wordsOf(card.dataset.names ?? "").map((_, first, words) => words.slice(first).join(""));
  return typed.every((word) => endings.some((ending) => ending.startsWith(word)));
}

/** @param {Element[]} unfiltered the sections that the page came with @param {string} search the address's query
 * @returns {Element[]} the sections to show */
export function filtered(unfiltered, search) {
  const asked = new URLSearchParams(search);
  const query = (asked.get("q") ?? "").trim().slice(0, Number(byId("query").getAttribute("maxlength")));
  const template = /** @type {HTMLTemplateElement} */ (byId("all-protocols"));
  const section = document.importNode(template.content.children[0], true);
  const cards = /** @type {HTMLElement[]} */ ([...section.querySelectorAll(".card")]);
  const family = cards.find(({ dataset }) => dataset.family === asked.get("family"))?.dataset.family;
  if (!query && !family) return unfiltered;
  const found = cards.filter((card) => (!family || card.dataset.family === family) && hasWords(card, wordsOf(query)));
  const within = family ? ` in ${family}` : "";
  if (found.length === 0) {
    const nothing = el(
      "section",
      { class: "found", id: "nothing" },
      el("h2", {}, `No protocol matches “${query}”${within}`),
      el("p", { class: "searches" }, "Try another word, or choose a protocol below."),
    );
    return [nothing, ...unfiltered];
  }
  section.querySelector(".cards")?.replaceChildren(...found);
  const count = `${found.length} protocol${found.length === 1 ? "" : "s"}`;
  setText(/** @type {Element} */ (section.querySelector("h2")), `${count}${query ? ` for “${query}”` : ""}${within}`);
  return [section];
}
