// Opens a room for a lesson. The host's page finds the lesson in its address and uploads it.
import { encodeSource } from "../../editor/source-link.js";
import { openRoom } from "../open-room.js";
import { openOrReturn } from "../start-class.js";

/** @param {string} markdown with the teacher's notes @param {string} scenario of the first step
 * @param {string} origin @param {import("../../ui/toast.js").Toast} toast */
export async function startClass(markdown, scenario, origin, toast) {
  const field = `teach=${await encodeSource(markdown)}`;
  await openOrReturn(() => openRoom({ scenario, count: 0 }, origin, toast, `&${field}`), `#${field}`);
}
