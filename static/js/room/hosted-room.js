// The room that this browser has led last, so that a teacher who left its page finds the way back.
import { pageStatus } from "../connection/page-status.js";
import { el, recall, remember } from "../ui/dom.js";

const KEY = "parley.hosted";

/** @param {string} code */
export const rememberHostedRoom = (code) => remember(KEY, code);

/** @param {string} code */
export function forgetHostedRoom(code) {
  if (recall(KEY, "") === code) remember(KEY, "");
}

/** The address of the host's page; null if there is no such room or the server does not answer. */
export async function hostedRoomAddress() {
  const code = recall(KEY, "");
  if (!code) return null;
  const address = `/room/${encodeURIComponent(code)}/host`;
  const status = await pageStatus(address);
  if (status === 404) forgetHostedRoom(code);
  return status === 200 ? address : null;
}

/** Puts a link to the room at the top of `parent`, if the room is open. @param {Element} parent */
export async function linkToHostedRoom(parent) {
  const href = await hostedRoomAddress();
  if (href) parent.prepend(el("p", { class: "hosted-room" }, el("a", { class: "button button-main", href }, "Your room is open: return")));
}
