// Keeps one snapshot of Python's memory in IndexedDB. It only saves time, so failures are ignored.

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

/** @param {string} version @returns {Promise<Blob | undefined>} */
export async function readSnapshot(version) {
  const late = new Promise((resolve) => setTimeout(resolve, READ_MS));
  const kept = await Promise.race([withStore("readonly", (store) => store.get(KEY)).catch(() => {}), late]);
  return kept?.version === version ? kept.snapshot : undefined;
}

/** Replaces the snapshot of any other version. @param {string} version @param {Blob} snapshot */
export const keepSnapshot = (version, snapshot) => withStore("readwrite", (store) => store.put({ version, snapshot }, KEY)).catch(() => {});
