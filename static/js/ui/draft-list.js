// Lists the drafts that a page does not show, and warns while the browser cannot save the one that it shows.
import { button, el, fill, setText, show } from "./dom.js";
import { isStoragePersistent } from "./persistent-storage.js";

/** @typedef {import("./drafts.js").Drafts} Drafts */

const NOT_SAVED = "This browser could not save your changes, because its storage is full or turned off.";

/** @param {Drafts} drafts @param {string} advice how to keep the text in another way */
export function storageWarning(drafts, advice) {
  const warning = el("p", { class: "drafts-warning", role: "alert" });
  drafts.watch(() => {
    show(warning, !drafts.isSaved());
    setText(warning, drafts.isSaved() ? "" : `${NOT_SAVED} ${advice}`);
  });
  return warning;
}

/** Advice to keep the work as a file. It stays hidden if the browser's storage is persistent.
 * @param {string} text @param {Element[]} buttons */
export function fileOffer(text, ...buttons) {
  const offer = el("div", { class: "file-offer", hidden: true }, el("p", {}, text), ...buttons);
  void isStoragePersistent().then((isPersistent) => show(offer, !isPersistent));
  return offer;
}

const linesOf = (/** @type {string} */ text) =>
  text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);

/** For each text, its first line that no other text has, or else its first line.
 * @param {string[]} texts @param {string[]} unlisted further texts to tell them from */
function distinguishingLines(texts, unlisted) {
  const all = [...texts, ...unlisted].map((text) => new Set(linesOf(text)));
  const isUnique = (/** @type {string} */ line) => all.filter((lines) => lines.has(line)).length === 1;
  return texts.map(linesOf).map((lines) => lines.find(isUnique) ?? lines[0] ?? "");
}

/**
 * @param {Drafts} drafts
 * @param {{open: (draft: string) => unknown, textOf?: (draft: string) => Promise<string>,
 *   isExpanded: boolean}} options `textOf` gives the lines of a draft that may stand for it
 */
export function createDraftList(drafts, { open, textOf = async (draft) => draft, isExpanded }) {
  const [summary, list] = [el("summary"), el("ul")];
  const details = el("details", { open: isExpanded, hidden: true }, summary, list);
  /** Deleted drafts keep their rows until the page closes. @type {Set<string>} */
  const deleted = new Set();
  /** @type {string[]} */
  let listed = [];
  let drawn = "";

  /** @param {string} draft @param {string} label @param {number} place */
  function row(draft, label, place) {
    const isDeleted = deleted.has(draft);
    const action = isDeleted ? "Restore" : "Delete";
    const look = "button button-small";
    const toggle = el(
      "button",
      {
        type: "button",
        class: `${look} button-quiet`,
        "aria-label": `${action}: ${label}`,
        "data-key": `draft ${place}`,
      },
      action,
    );
    toggle.addEventListener("click", ({ detail }) => {
      if (detail > 1) return; // the second click of a double click would take back the first
      deleted.add(draft);
      if (isDeleted) drafts.restore(draft);
      else drafts.remove(draft);
    });
    return el(
      "li",
      {},
      el(isDeleted ? "del" : "span", {}, label),
      !isDeleted && button({ class: look, "aria-label": `Open: ${label}` }, () => open(draft), "Open"),
      toggle,
    );
  }

  async function draw() {
    const others = drafts.others();
    for (const draft of others) deleted.delete(draft);
    const kept = listed.filter((draft) => others.includes(draft) || deleted.has(draft));
    listed = [...others.filter((draft) => !kept.includes(draft)), ...kept];
    const wanted = JSON.stringify([listed, [...deleted]]);
    if (wanted === drawn) return;
    drawn = wanted;
    const [shown, ...texts] = await Promise.all((listed.length > 0 ? [drafts.shown(), ...listed] : []).map(textOf));
    if (wanted !== drawn) return;
    const labels = distinguishingLines(texts, [shown ?? ""]);
    setText(summary, `Your other drafts (${others.length})`);
    fill(list, ...listed.map((draft, place) => row(draft, labels[place].slice(0, 100), place)));
    show(details, listed.length > 0);
  }

  drafts.watch(draw);
  return el(
    "div",
    { class: "drafts" },
    storageWarning(drafts, "Download your work, or delete another draft."),
    details,
  );
}
