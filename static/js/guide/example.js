// An example of the guide: its code, its scenario, and the picture and verdict of its run.
import { createCodeField } from "../editor/code-field.js";
import { encodedSourceIn, encodeSource } from "../editor/source-link.js";
import { button, el, fill, recallInTab, rememberInTab, set, show } from "../ui/dom.js";

/** @type {Record<string, string>} */
const VERDICTS = { holds: "holds", unjudged: "is not judged", violated: "is broken", pending: "is not reached", witnessed: "occurred" };

/** @typedef {{root: HTMLElement, path: string, query: string, text: string}} ExampleFile */

const draftKey = (/** @type {string} */ path) => `parley.example.${path}`;

/** The last file has the scenario, and gets the buttons and the result.
 * @param {string} name of the file, without ".py", or of the package @param {ExampleFile[]} originals
 * @param {ReturnType<typeof import("./runner.js").createExampleRunner>} run */
export function createExample(name, originals, run) {
  const main = `library/${name}.py`;
  const last = originals[originals.length - 1];
  const files = originals.map(({ root, path, text }) => {
    set(root, { class: "example", role: "group", "aria-label": `Example ${path}` });
    const field = createCodeField(root, {
      text: recallInTab(draftKey(path), "") || text, label: `Source of ${path}`, onChange: edited, onSubmit: submit,
    });
    return { path, original: text, field };
  });
  const scenario = el("input", {
    class: "field", value: last.query, placeholder: "no faults", spellcheck: "false", autocapitalize: "off",
  });
  const editorLink = el("a", { class: "button" }, "Open in the editor");
  const restoreButton = button({ class: "button" }, restore, "Restore");
  const form = el("form", {},
    el("button", { class: "button button-main" }, "Run"), el("label", {}, "Scenario", scenario), restoreButton, editorLink);
  const result = el("div", { class: "example-result", role: "status" });
  const output = el("pre", { role: "log", tabindex: 0, "aria-label": "Printed output" });

  const source = () => ({
    main, files: Object.fromEntries(files.map(({ path, field }) => [`library/${path}`, `${field.text()}\n`])),
  });
  // A reader may paste a whole link.
  const query = () => scenario.value.trim().replace(/#.*|^[^?#]*\?/g, "");

  function edited() {
    const changed = files.filter(({ field, original }) => field.text() !== original);
    for (const file of files) rememberInTab(draftKey(file.path), changed.includes(file) ? file.field.text() : "");
    show(restoreButton, changed.length > 0 || scenario.value !== last.query);
    const texts = files.map(({ field }) => field.text());
    const isCurrent = () => files.every(({ field }, place) => field.text() === texts[place]);
    encodeSource(source()).then(
      (encoded) => isCurrent() && set(editorLink, { href: `/new/?${query()}#src=${encoded}` }),
      (error) => fill(result, mistakeView({ sentence: error.message })),
    );
  }

  function restore() {
    scenario.value = last.query;
    for (const { field, original } of files) {
      field.setText(original);
      field.showMistake(null);
    }
    files[files.length - 1].field.focus();
    fill(result);
    fill(output);
  }

  async function submit() {
    const onProgress = (/** @type {string} */ sentence) => fill(result, el("p", { class: "muted" }, sentence));
    onProgress("Running…");
    fill(output);
    const outcome = await run(source(), query(), { onProgress, onOutput: (text) => output.append(text) });
    const mistake = "mistake" in outcome ? outcome.mistake : null;
    for (const { path, field } of files) field.showMistake(mistake?.file === `library/${path}` ? mistake : null);
    fill(result, ...("mistake" in outcome ? [mistakeView(outcome.mistake)] : runView(outcome.run)));
    await Promise.allSettled([...result.querySelectorAll("img")].map((picture) => picture.decode()));
    if (form.matches(":focus-within")) result.scrollIntoView({ block: "nearest" });
  }

  last.root.append(form, result, output);
  // So that the editor does not call the example somebody else's link.
  editorLink.addEventListener("click", () => rememberInTab("parley.draft:/new/", encodedSourceIn(editorLink.hash)));
  scenario.addEventListener("input", edited);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    submit();
  });
  edited();
}

/** @param {import("../editor/mistake-line.js").Mistake} mistake */
const mistakeView = ({ sentence, file, line }) =>
  el("p", { class: "error" }, line ? `${file?.split("/").at(-1)}, line ${line}: ` : "", sentence);

/** @param {import("./runner.js").ExampleRun} run */
function runView({ properties, ineffective, light, dark }) {
  const verdicts = properties
    .filter(({ type, status }) => type !== "witness" || status === "witnessed")
    .map(({ title, status, reason }) =>
      el("li", {}, el("strong", { class: status }, `${title} ${VERDICTS[status]}.`), " ", reason));
  // As an image, an SVG from the sandbox can neither run a script nor load anything.
  const pictures = Object.entries({ light, dark }).map(([theme, svg]) =>
    el("img", { class: theme, alt: "Diagram of the run", src: `data:image/svg+xml,${encodeURIComponent(svg)}` }));
  return [
    el("ul", {}, ...verdicts),
    ...ineffective.map((one) => el("p", { class: "muted" }, `“${one}” had no effect on this run.`)),
    ...pictures,
  ];
}
