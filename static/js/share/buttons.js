// The buttons of the share dialog, which copy or save something and then say what they did.
import { copyText, copyWhenLoaded } from "../ui/clipboard.js";
import { button, el, fill, set } from "../ui/dom.js";
import { howToCopy } from "../ui/how-to-copy.js";
import { saveAs } from "../ui/save-file.js";
import { withProgress } from "./progress.js";

const CONFIRMATION_MS = 2_000;

/** @param {HTMLElement} notice where errors and progress appear, and texts to copy by hand
 * @param {AbortSignal} closed */
export function createButtons(notice, closed) {
  /** @param {string} label @param {string} name for screen readers; it contains the label
   * @param {() => Promise<string>} act resolves to the confirmation, or to nothing */
  function action(label, name, act) {
    let timer = 0;
    const node = button({ class: "button", "aria-label": name, title: name, "aria-live": "polite" }, async () => {
      if (node.hasAttribute("aria-busy")) return;
      clearTimeout(timer);
      fill(notice);
      node.style.minWidth = `${node.offsetWidth}px`;
      say("Wait…");
      set(node, { "aria-busy": "true" });
      say(await act().catch((error) => fill(notice, error.message)) || label);
      set(node, { "aria-busy": null });
      timer = setTimeout(() => say(label), CONFIRMATION_MS);
    }, label);
    /** @param {string} words */
    function say(words) {
      node.textContent = words;
      set(node, { "aria-label": words === label ? name : `${words} (${name})` });
    }
    return node;
  }

  /** @param {string} name @param {Promise<Blob>} loading */
  async function save(name, loading) {
    const file = await loading;
    saveAs(name, file, file.type);
    return "Saved";
  }

  /** @param {string} name of the file, if the browser refuses @param {Promise<Blob>} picture */
  async function copyPicture(name, picture) {
    const [copied, file] = await Promise.all([copyWhenLoaded({ "image/png": picture }), picture]);
    if (copied) return "Copied";
    saveAs(name, file, file.type);
    fill(notice, `Your browser does not let this page copy pictures, so it saved ${name}.`);
    return "Saved";
  }

  /** @param {Promise<string>} text */
  async function copy(text) {
    const content = text.then((loaded) => new Blob([loaded], { type: "text/plain" }));
    const [copied] = await Promise.all([copyWhenLoaded({ "text/plain": content }), content]);
    return copied ? "Copied" : copyOrOffer(await text);
  }

  /** The click may have ended while the text was loading. Then a second click can still copy it. @param {string} text */
  async function copyOrOffer(text, offersButton = true) {
    if (await copyText(text)) return "Copied";
    const field = el("textarea", { class: "field link", readonly: true, rows: 3 }, text);
    const again = button({ class: "button", "aria-live": "polite" }, async () => {
      if (!await copyOrOffer(text, false)) return;
      again.textContent = "Copied";
      label.firstChild?.replaceWith("The copied text");
    }, "Copy now");
    const label = el("label", {}, `Nothing was copied yet. ${howToCopy("text")}`, field);
    fill(notice, label, offersButton && again);
    field.focus();
    field.select();
    return "";
  }

  /** @param {(watcher: import("./addresses.js").Watcher) => Promise<Blob>} load */
  const watched = (load) => withProgress(notice, closed, load);

  return { action, watched, save, copyPicture, copy };
}
