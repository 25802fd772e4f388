// Keeps one snapshot of Python's memory in IndexedDB, with the unpacked files from which it was made. It only saves
// time, so failures are ignored.

/** @typedef {{worker: string, shapes: Record<string, any>}} Setup the worker's script, and the schemas of its replies */
/** @typedef {{setup: Setup, files: Record<string, Blob>}} Download */
/** @typedef {{version: string, snapshot: Blob, download?: Download}} Kept */

const DATABASE = "parley-sandbox";
const STORE = "snapshots";
const KEY = "python";
/** Opening a database can hang, for example while another tab deletes it. */
const READ_MS = 3_000;

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
const resultOf = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

/** @param {IDBTransactionMode} mode @param {(store: IDBObjectStore) => IDBRequest} act */
async function withStore(mode, act) {
  // In some browsers all files on a disk share one database. Any of them could leave its own code as a snapshot.
  if (location.protocol === "file:") return undefined;
  const opening = indexedDB.open(DATABASE);
  opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
  const database = await resultOf(opening);
  try {
    return await resultOf(act(database.transaction(STORE, mode).objectStore(STORE)));
  } finally {
    database.close();
  }
}

/** @returns {Promise<Kept | undefined>} */
export function readSnapshot() {
  const late = new Promise((resolve) => setTimeout(resolve, READ_MS));
  return Promise.race([withStore("readonly", (store) => store.get(KEY)).catch(() => {}), late]);
}

/** Replaces the snapshot of any other version. @param {Kept} kept */
export const keepSnapshot = (kept) => withStore("readwrite", (store) => store.put(kept, KEY)).catch(() => {});
