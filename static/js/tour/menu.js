// What one can do with a whole tour: teach it, download it, edit it, share it, embed it and leave it.
import { lessonFragment, OWN } from "../lesson/link.js";
import { tourMarkdown } from "../lesson/load.js";
import { fileName } from "../lesson/markdown.js";
import { wholeMarkdown } from "../lesson/teachers-copy.js";
import { copyText } from "../ui/clipboard.js";
import { byId, setText } from "../ui/dom.js";
import { linkCopied } from "../ui/link-reach.js";
import { publicLink } from "../ui/public-link.js";
import { saveAs } from "../ui/save-file.js";
import { addressOfPath } from "../ui/site.js";

/** @param {import("../stage/create-stage.js").Stage} stage @param {import("./tour.js").Tour} tour @param {Window} tab */
export function createTourMenu({ toast, origin, link }, tour, tab) {
  const { name, lesson, fragment } = tour;
  /** @param {string} id @param {(markdown: string) => unknown} act */
  const withMarkdown = (id, act) => byId(id).addEventListener("click", () =>
    (name === OWN ? wholeMarkdown(fragment) : tourMarkdown(name)).then(act).catch(({ message }) => toast(message, { bad: true })));

  setText(byId("tour-title"), lesson.title);
  if (tour.embedded) return byId("tour-explore").addEventListener("click", () => tab.open(link(), "_blank", "noopener"));
  withMarkdown("tour-embed", async (markdown) => (await import("./embed-dialog.js")).openEmbedDialog(tour, markdown, origin));
  withMarkdown("tour-download", (markdown) => saveAs(fileName(markdown), markdown, "text/markdown"));
  withMarkdown("tour-edit", async (markdown) => tab.location.assign(addressOfPath(`/learn/${OWN}/${await lessonFragment(markdown)}`)));
  withMarkdown("tour-teach", async (markdown) =>
    (await import("../room/lesson/start-class.js")).startClass(markdown, lesson.steps[0].moment.scenario, origin, toast));
  byId("tour-copy").addEventListener("click", async () => {
    const step = publicLink(tab.location.href);
    toast(await copyText(step) ? linkCopied(step) : "Copy the link from the address bar.");
  });
  for (const id of ["tour-leave", "tour-explore"]) byId(id).addEventListener("click", () => tab.location.assign(link()));
}
