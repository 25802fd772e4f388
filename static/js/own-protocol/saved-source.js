// Keeps the edited source in the address, and the drafts of each page in this browser.
import { encodedSourceIn, encodeSource } from "../editor/source-link.js";
import { fragmentOf } from "../text/link-text.js";
import { recallInTab, rememberInTab } from "../ui/dom.js";
import { createDrafts, storedDrafts } from "../ui/drafts.js";
import { addressOfPath, currentPath } from "../ui/site.js";
import { editorAddress } from "./editor-link.js";

/** @typedef {import("../sandbox/sandbox.js").Source} Source */

/** Browsers refuse more than about ten changes of the address a second. */
const ADDRESS_DELAY_MS = 150;

/** @param {Source} source */
const encode = async (source) => (Object.keys(source.files).length > 0 ? encodeSource(source) : "");

export function createSavedSource() {
  const pathname = currentPath();
  const key = `parley.draft:${pathname}`;
  const opened = encodedSourceIn(fragmentOf(location));
  const keys = { newest: key, others: `parley.other-drafts:${pathname}` };
  const drafts = createDrafts(keys, opened, window);
  const isDraft = storedDrafts(keys).includes(opened);
  let encoded = opened;
  let [edits, savedEdits, timer] = [0, 0, 0];

  const withSource = (/** @type {string} */ source) => editorAddress(pathname, location.href, source);
  const writeAddress = () => history.replaceState(history.state, "", addressOfPath(withSource(encoded)));

  /** Rejects if the source is too large for a link. @param {Source} source */
  async function save(source) {
    const edit = ++edits;
    const text = await encode(source);
    if (edit !== edits) return;
    encoded = text;
    drafts.save(text);
    rememberInTab(key, text);
    clearTimeout(timer);
    timer = setTimeout(() => {
      writeAddress();
      savedEdits = edit;
    }, ADDRESS_DELAY_MS);
  }

  // Back and Forward undo changes of the scenario, never edits. An entry without state is another link.
  window.addEventListener("popstate", ({ state }) => {
    const linked = encodedSourceIn(fragmentOf(location));
    if (!state && linked && linked !== encoded) location.reload();
    else writeAddress();
  });
  window.addEventListener("beforeunload", (event) => edits === savedEdits || event.preventDefault());

  return {
    opened, save, drafts, isDraft,
    isForeign: !isDraft && ![recallInTab(key, ""), ""].includes(opened),
    /** @param {string} draft */
    draftAddress: (draft) => editorAddress(pathname, location.search, draft),
    /** @param {string} address of a run */
    address: (address) => editorAddress(pathname, address, encoded),
    /** The source of a page that was opened without one. @param {Source} source */
    startWith: async (source) => {
      encoded = await encode(source);
      drafts.follow(encoded);
      rememberInTab(key, encoded);
    },
  };
}
