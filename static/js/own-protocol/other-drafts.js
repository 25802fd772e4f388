// The list of the other drafts above the source.
import { decodeSource } from "../editor/source-link.js";
import { createDraftList } from "../ui/draft-list.js";
import { openAddress } from "../ui/open-address.js";

/** @param {{files: Record<string, string>}} source */
const allText = ({ files }) => Object.values(files).join("\n");

/** @param {ReturnType<typeof import("./saved-source.js").createSavedSource>} saved
 * @param {import("../sandbox/sandbox.js").Source} original */
export const listOtherDrafts = ({ drafts, draftAddress, isDraft }, original) =>
  createDraftList(drafts, {
    open: (draft) => openAddress(draftAddress(draft), location),
    textOf: (draft) =>
      decodeSource(draft)
        .then(allText)
        .catch(() => "A damaged draft"),
    original: allText(original),
    isExpanded: !isDraft,
  });
