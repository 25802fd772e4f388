// Copies a link of a class. It may have a secret and the screen may be mirrored, so it is shown only if copying fails.
import { copyText } from "../ui/clipboard.js";
import { setText, show } from "../ui/dom.js";
import { linkCopied } from "../ui/link-reach.js";

/** @param {string} link @param {string} hint
 * @param {{status: HTMLElement, row: HTMLElement, field: HTMLInputElement}} parts `row` has the field */
export async function giveLink(link, hint, { status, row, field }) {
  const copied = await copyText(link);
  setText(status, `${copied ? linkCopied(link) : "Copy this link."} ${hint}`);
  show(row, !copied);
  if (copied) return;
  field.value = link;
  field.select();
}
