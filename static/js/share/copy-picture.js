// “Copy picture and link”. Safari writes to the clipboard only during a click, so this small module is loaded before
// it, and gives the clipboard promises. picture-and-link.js is loaded afterwards, and fulfils them.
import { copyWhenLoaded } from "../ui/clipboard.js";
import { set } from "../ui/dom.js";
import { optionsByStore } from "./share-button.js";

/** A picture that takes longer is announced, or the user would paste what was on the clipboard before. */
const SILENT_MS = 1_000;

/** Call it during the click. @param {Pick<import("./types.js").Stage, "store" | "link" | "toast">} stage
 * @param {Element} button is busy meanwhile */
export async function copyPictureAndLink({ store, link, toast }, button) {
  if (button.hasAttribute("aria-busy")) return;
  set(button, { "aria-busy": "true" });
  const timer = setTimeout(() => toast("Drawing the picture…"), SILENT_MS);
  const [state, address] = [store.get(), link()];
  const loading = import("./picture-and-link.js").then(({ pictureAndLink }) =>
    pictureAndLink(state, address, optionsByStore.get(store)?.ownFiles),
  );
  const isCopied = await copyWhenLoaded({
    "image/png": loading.then(({ picture }) => picture),
    "text/plain": loading.then(({ text }) => text),
    "text/html": loading.then(({ html }) => html()),
  });
  clearTimeout(timer);
  await loading.then(
    ({ confirm, offer }) => (isCopied ? confirm(toast) : offer()),
    () => toast("Nothing was copied.", { hint: "Check the connection, and reload the page.", bad: true }),
  );
  set(button, { "aria-busy": null });
}
