// An example of the guide: its code, its scenario, and the picture and verdict of its run.
import { createCodeField } from "../editor/code-field.js";
import { encodeSource } from "../editor/source-link.js";
import { button, el, fill, recallInTab, rememberInTab, set, show } from "../ui/dom.js";

/** @type {Record<string, string>} */
const VERDICTS = { holds: "holds", violated: "is broken", pending: "is not reached", witnessed: "occurred" };

/** @param {HTMLElement} root @param {{file: string, query: string, text: string}} original
 * @param {ReturnType<typeof import("./runner.js").createExampleRunner>} run */
export function createExample(root, original, run) {
  const { file } = original;
  const main = `library/${file}`;
  const draftKey = `parley.example.${file}`;
  const field = createCodeField(root, {
    text: recallInTab(draftKey, "") || original.text, label: `Source of ${file}`, onChange: edited, onSubmit: submit,
  });
  const scenario = /** @type {HTMLInputElement} */ (el("input", {
    class: "field", value: original.query, placeholder: "no faults", spellcheck: "false", autocapitalize: "off",
  }));
  const editorLink = el("a", { class: "button" }, "Open in the editor");
  const restoreButton = button({ class: "button" }, restore, "Restore");
  const form = el("form", {},
    el("button", { class: "button button-main" }, "Run"), el("label", {}, "Scenario", scenario), restoreButton, editorLink);
  const result = el("div", { class: "example-result", role: "status" });
  const output = el("pre", { role: "log", tabindex: 0, "aria-label": "Printed output" });

  const source = () => ({ main, files: { [main]: `${field.text()}\n` } });
  // A reader may paste a whole link.
  const query = () => scenario.value.trim().replace(/#.*|^[^?#]*\?/g, "");

  function edited() {
    const changed = field.text() !== original.text;
    rememberInTab(draftKey, changed ? field.text() : "");
    show(restoreButton, changed || scenario.value !== original.query);
    const text = field.text();
    encodeSource(source()).then(
      (encoded) => text === field.text() && set(editorLink, { href: `/new/?${query()}#src=${encoded}` }),
      (error) => fill(result, mistakeView({ sentence: error.message })),
    );
  }

  function restore() {
    scenario.value = original.query;
    field.setText(original.text);
    field.showMistake(null);
    field.focus();
    fill(result);
    fill(output);
  }

  async function submit() {
    const onProgress = (/** @type {string} */ sentence) => fill(result, el("p", { class: "muted" }, sentence));
    onProgress("Running…");
    fill(output);
    const outcome = await run(source(), query(), { onProgress, onOutput: (text) => output.append(text) });
    field.showMistake("mistake" in outcome && outcome.mistake.file === main ? outcome.mistake : null);
    fill(result, ...("mistake" in outcome ? [mistakeView(outcome.mistake)] : runView(outcome.run)));
    await Promise.allSettled([...result.querySelectorAll("img")].map((picture) => picture.decode()));
    if (form.matches(":focus-within")) result.scrollIntoView({ block: "nearest" });
  }

  set(root, { class: "example", role: "group", "aria-label": `Example ${file}` });
  root.append(form, result, output);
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
