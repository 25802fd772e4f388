// Asks the browser not to delete what Parley has stored in it, and says whether the browser has agreed.
// Chromium decides by how much the site is used, and Firefox asks the user. Safari agrees only for sites that it
// already exempts from its deletion after days without a visit, such as a web app on the Home Screen (WebKit's
// `NetworkStorageManager::persistOrigin`). A page on plain http cannot ask. So a refusal is the usual answer.
import { isEmbedded, recallInTab, rememberInTab } from "./dom.js";

const ASKED = "parley.asked-for-persistent-storage";

/** Why a page offers a file or a link while the storage is not persistent. */
export const MAY_BE_DELETED = "A browser may delete stored data. Safari does so after a week without a visit.";

/** Call this when a person's work is saved. It asks once in each tab, so that Firefox does not repeat its question.
 * It returns nothing, because that question may stay unanswered. */
export function askForPersistentStorage() {
  if (isEmbedded() || recallInTab(ASKED, "")) return;
  rememberInTab(ASKED, "yes");
  navigator.storage?.persist?.().catch(() => {});
}

/** Asks the user nothing, and is false while Firefox's question is open. @returns {Promise<boolean>} */
export async function isStoragePersistent() {
  return !isEmbedded() && Boolean(await navigator.storage?.persisted?.().catch(() => false));
}
