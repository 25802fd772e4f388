// Opens one of Parley's addresses. A room's host shows a run to the class instead of leaving the page.
import { addressOfPath, currentPath } from "./site.js";

/** @type {(path: string) => Promise<boolean>} */
let showHere = async () => false;

/** @param {typeof showHere} show resolves to false for an address that needs another page */
export function showAddressesWith(show) {
  showHere = show;
}

/** @param {string} path @param {Location} location */
export async function openAddress(path, location) {
  if (await showHere(path)) return;
  // A browser does not load the page again if only the fragment differs.
  const samePage = path.startsWith(`${currentPath(location)}${location.search}#`);
  location.assign(addressOfPath(path));
  if (samePage) location.reload();
}
