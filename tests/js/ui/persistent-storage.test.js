import assert from "node:assert/strict";
import { test } from "node:test";
import { createDrafts } from "../../../static/js/ui/drafts.js";
import { isStoragePersistent } from "../../../static/js/ui/persistent-storage.js";

const KEYS = { newest: "newest", others: "others" };

/** A new tab of a browser whose `navigator.storage` is `storage`. */
function openTab(storage) {
  const memory = (items) => ({ getItem: (key) => items.get(key), setItem: (key, value) => items.set(key, value) });
  const globals = { navigator: { storage }, localStorage: memory(new Map()), sessionStorage: memory(new Map()) };
  for (const [name, value] of Object.entries(globals))
    Object.defineProperty(globalThis, name, { value, configurable: true });
  return createDrafts(KEYS, "", new EventTarget());
}

test("the first saved draft asks for persistent storage, and later ones do not ask again", async () => {
  let asked = 0;
  const drafts = openTab({ persist: async () => ++asked > 0, persisted: async () => asked > 0 });
  assert.equal(await isStoragePersistent(), false);
  drafts.save("a");
  drafts.save("ab");
  assert.equal(asked, 1);
  assert.equal(await isStoragePersistent(), true);
});

test("a draft from a file asks too", async () => {
  let asked = 0;
  openTab({ persist: async () => ++asked > 0 }).switchTo("a");
  assert.equal(asked, 1);
});

const REFUSALS = {
  "a refusal": { persist: async () => false, persisted: async () => false },
  "an unanswered question": { persist: () => new Promise(() => {}), persisted: async () => false },
  "an error": { persist: () => Promise.reject(new TypeError()), persisted: () => Promise.reject(new TypeError()) },
  "plain http": undefined,
};
for (const [name, storage] of Object.entries(REFUSALS)) {
  test(`with ${name}, the draft is saved and the storage is not persistent`, async () => {
    const drafts = openTab(storage);
    drafts.save("a");
    assert.equal(drafts.newest(), "a");
    assert.equal(await isStoragePersistent(), false);
  });
}
