// Shows the HTML that puts a tour into a course page.
import { lessonFragment, OWN, stepAddress } from "../lesson/link.js";
import { readLesson } from "../lesson/load.js";
import { frameCode } from "../share/addresses.js";
import { copyText } from "../ui/clipboard.js";
import { button, el, setText } from "../ui/dom.js";
import { howToCopy } from "../ui/how-to-copy.js";
import { reachWarning } from "../ui/link-reach.js";
import { openModal } from "../ui/modal.js";
import { publicLink } from "../ui/public-link.js";
import { addressOfPath } from "../ui/site.js";

const FRAME_HEIGHT_PX = 680;

/** @param {import("./tour.js").Tour} tour @param {string} markdown with or without the teacher's notes
 * @param {string} origin */
export async function openEmbedDialog({ name, lesson }, markdown, origin) {
  const fragment = name === OWN ? await lessonFragment((await readLesson(markdown)).markdown) : "";
  const path = stepAddress({ name, lesson, fragment, embedded: true }, 1);
  const link = publicLink(new URL(addressOfPath(path), origin).href);
  const code = frameCode(link, lesson.title, FRAME_HEIGHT_PX);
  const warning = reachWarning(link, "This code");
  const field = el("textarea", { class: "field", readonly: true, rows: 5, "aria-label": "Code to embed" }, code);
  const status = el("span", { role: "status" });
  async function copy() {
    field.select();
    setText(status, (await copyText(code)) ? "✓ Copied" : howToCopy("code"));
  }
  const dialog = openModal(
    { class: "dialog tour-embed-dialog", "aria-label": "Embed this tour", closedby: "any" },
    el("h2", {}, "Embed this tour"),
    el(
      "p",
      {},
      "Paste this code into the HTML view of a page in Moodle, Canvas or your own site. " +
        "The tour starts at step 1, shows no teacher’s notes, and stores nothing in the reader’s browser.",
    ),
    warning && el("p", {}, el("strong", {}, warning)),
    field,
    el(
      "div",
      {},
      button({ class: "button button-main", autofocus: true }, copy, "Copy code"),
      button({ class: "button" }, () => dialog.close(), "Close"),
      status,
    ),
  );
}
