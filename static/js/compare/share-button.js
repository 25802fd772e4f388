// Copies the link to both runs; where the browser refuses, shows it in a dialog to be copied by hand.
import { copyText } from "../ui/clipboard.js";
import { byId, dialogById, inputById } from "../ui/dom.js";
import { linkCopied } from "../ui/link-reach.js";
import { publicLink } from "../ui/public-link.js";

/** @param {() => string} link @param {import("../ui/toast.js").Toast} toast @param {string} hint */
export function createShare(link, toast, hint) {
  byId("share").addEventListener("click", async () => {
    const text = publicLink(link());
    if (await copyText(text)) return toast(linkCopied(text), { hint });
    inputById("share-link").value = text;
    dialogById("share-dialog").showModal();
    inputById("share-link").select();
  });
}
