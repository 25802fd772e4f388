// A teacher's own lesson. With a step in the path, the page leads on to that step or shows the
// lesson's mistakes. Without one, it edits the lesson in the fragment, or else this browser's draft.
import { listenForImports } from "../import/drop-and-paste.js";
import { findingsOfImport } from "../import/lesson.js";
import { linkedPath } from "../import/open.js";
import { lessonFragment, OWN, readPath, stepAddress } from "../lesson/link.js";
import { problemsOf, readLesson } from "../lesson/load.js";
import { studentsFragment, wholeMarkdown } from "../lesson/teachers-copy.js";
import { draftOfTab, draftsBesideNewest, keptAsDraft } from "../lesson-editor/draft.js";
import { createLessonEditor } from "../lesson-editor/editor.js";
import { byId, el, fill, setText } from "../ui/dom.js";
import { addressOfPath, currentPath } from "../ui/site.js";

const editorAddress = async (/** @type {string} */ markdown) => addressOfPath(`/learn/${OWN}/${await lessonFragment(markdown)}`);
const writeAddress = async (/** @type {string} */ markdown) => history.replaceState(null, "", await editorAddress(markdown));

/** @param {string} markdown @returns {import("../lesson-editor/draft.js").Keeping} */
const keptInAddress = (markdown) => ({
  drafts: draftsBesideNewest(markdown, window),
  changed: writeAddress,
  open: (draft) => editorAddress(draft).then((address) => location.assign(address)),
  note: "Your changes are saved as a draft in this browser. This page’s address has them too, including the teacher’s notes.",
});

listenForImports(document);
window.addEventListener("hashchange", () => location.reload());
open().catch(({ message }) => show("This tour cannot be opened", el("p", { role: "alert" }, message)));

async function open() {
  const { step } = readPath(currentPath());
  if (!step && !location.hash) return show("My tour", createLessonEditor(keptAsDraft(draftOfTab(), window), document).root);
  const markdown = await wholeMarkdown(location.hash);
  const editor = createLessonEditor(keptInAddress(markdown), document);
  const imported = findingsOfImport(location.hash);
  if (!step && !imported) return show("Edit this tour", editor.root);
  if (!step && imported) {
    show(imported.refused ? "This tour cannot be opened yet" : "Check this tour before you use it", editor.root);
    editor.showProblems(imported.findings);
    return imported.refused && offerRun(markdown);
  }
  try {
    const { lesson, markdown: withoutNotes } = await readLesson(markdown);
    const tour = { name: OWN, lesson, fragment: await studentsFragment(markdown, withoutNotes) };
    return location.replace(addressOfPath(stepAddress(tour, Math.min(step, lesson.steps.length))));
  } catch (error) {
    await writeAddress(markdown);
    show("This tour cannot be opened yet", editor.root);
    return editor.showProblems(problemsOf(error));
  }
}

/** The dropped text may be other Markdown that links to a run. @param {string} text */
async function offerRun(text) {
  const href = await linkedPath([text], location.host).catch(() => null);
  if (href) byId("lesson-body").append(el("p", { class: "small muted" }, "Not a tour? ", el("a", { href }, "Open only its first link"), "."));
}

/** @param {string} heading @param {Element} body */
function show(heading, body) {
  setText(byId("lesson-heading"), heading);
  fill(byId("lesson-body"), body);
}
