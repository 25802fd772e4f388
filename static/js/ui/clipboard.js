// Writes to the clipboard. On plain HTTP only text can be copied. Safari refuses after a click has ended.
import { el, focused } from "./dom.js";

/** Whether it went onto the clipboard. @param {string} text */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyByCommand(text);
  }
}

/** Only this deprecated command works on plain HTTP. Safari runs it only if something is selected. Selecting a text
 * field would move the focus, and so close menus. @param {string} text */
function copyByCommand(text) {
  const active = focused();
  const holder = el("span", {}, text);
  holder.style.cssText = "position:fixed;top:0;opacity:0;-webkit-user-select:text";
  // Nothing outside a modal dialog can be selected.
  (active?.closest("dialog") ?? document.querySelector("dialog[open]") ?? document.body).append(holder);
  getSelection()?.selectAllChildren(holder);
  /** @param {ClipboardEvent} event */
  function write(event) {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
    event.stopPropagation(); // a code editor would copy its own selection
  }
  addEventListener("copy", write, true);
  const isCopied = document.execCommand("copy");
  removeEventListener("copy", write, true);
  holder.remove();
  active?.focus({ preventScroll: true });
  if (active?.matches("[readonly]")) /** @type {HTMLInputElement} */ (active).select();
  return isCopied;
}

/** The same for content that is still loading. @param {Record<string, Promise<Blob>>} contents by media type */
export async function copyWhenLoaded(contents) {
  void Promise.allSettled(Object.values(contents)); // a browser that refuses never handles their errors
  try {
    await navigator.clipboard.write([new ClipboardItem(contents)]);
    return true;
  } catch {
    return false;
  }
}
