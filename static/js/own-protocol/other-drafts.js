// The list of the other drafts above the source.
import { fetchOriginal } from "../connection/source-files.js";
import { isImportedFile } from "../editor/package-files.js";
import { decodeSource } from "../editor/source-link.js";
import { createDraftList } from "../ui/draft-list.js";
import { openAddress } from "../ui/open-address.js";
import { changedLines } from "./changed-lines.js";

/** @typedef {import("../sandbox/sandbox.js").Source} Source */

/** The page comes without the originals of most services. A file whose original does not arrive counts as new.
 * @param {Source} draft @param {Source} original */
async function changesIn({ files }, original) {
  const missing = Object.keys(files).filter((path) => isImportedFile(path) && !(path in original.files));
  const fetched = missing.map(async (path) => [path, (await fetchOriginal(path).catch(() => null)) ?? ""]);
  return changedLines(files, { ...original.files, ...Object.fromEntries(await Promise.all(fetched)) }).join("\n");
}

/** @param {ReturnType<typeof import("./saved-source.js").createSavedSource>} saved @param {Source} original */
export const listOtherDrafts = ({ drafts, draftAddress, isDraft }, original) =>
  createDraftList(drafts, {
    open: (draft) => openAddress(draftAddress(draft), location),
    textOf: (draft) =>
      decodeSource(draft)
        .then((source) => changesIn(source, original))
        .catch(() => "A damaged draft"),
    isExpanded: !isDraft,
  });
