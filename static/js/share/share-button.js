// The Share button: copies the link at once, and loads the dialog.
import { copyText } from "../ui/clipboard.js";
import { byId } from "../ui/dom.js";
import { publicLink } from "../ui/public-link.js";

/** The page's options also hold for “Copy picture and link”, which the side panel calls.
 * @type {WeakMap<import("../store.js").Store, import("./types.js").ShareOptions>} */
export const optionsByStore = new WeakMap();

/** @param {import("./types.js").Stage} stage @param {import("./types.js").ShareOptions} options */
export function connectShareButton(stage, options) {
  optionsByStore.set(stage.store, options);
  byId("share").addEventListener("click", async () => {
    const [state, address] = [stage.store.get(), publicLink(stage.link())];
    stage.session.writeAddress();
    const copying = copyText(address); // before any `await`, for Safari
    const { openShareDialog } = await import("./dialog.js");
    await openShareDialog(stage, { ...options, state, address, copying });
  });
}
