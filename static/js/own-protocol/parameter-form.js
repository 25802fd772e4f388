// The parameter form of a protocol whose code can change. Its fields follow the description, and
// whatever runs the protocol checks the values.
import { createParameterForm } from "../stage/parameter-form.js";
import { withChanges } from "../player/undo-history.js";
import { byId, el, fill } from "../ui/dom.js";

/** The valid scenario that is nearest to a text, and a sentence for each part that was left out.
 * `offer` is the value that the text's bug needs.
 * @typedef {{name: string, value: string, label: string}} Offer
 * @typedef {(text: string) => Promise<{scenario: string, problems: string[], offer?: Offer}>} Nearest */

/** @param {import("../stage/create-stage.js").Stage} stage @param {Nearest} nearest */
export function createDescribedForm(stage, nearest) {
  const { store } = stage;
  const fields = /** @type {Element} */ (byId("parameters").querySelector("fieldset"));
  const form = createParameterForm(stage, { judge, open: stage.openWithParameters });
  store.watch(["description"], ({ description }) =>
    form.replaceFields(() => fill(fields, fields.firstElementChild, ...description.parameters.map(row))));

  /** Wrong values change nothing. Interventions that do not fit the new values are left out.
   * @type {import("../stage/parameter-form.js").Judge} */
  async function judge(given, interventions, changed) {
    const { slug, parameters } = store.get().description;
    const typed = (/** @type {string} */ name) => given.get(name)?.trim() ?? "";
    const texts = parameters.filter(({ name, example, choices, named }) =>
      example && typed(name) && (named?.includes(typed(name)) || !choices?.includes(typed(name))));
    const left = texts.map(({ nodes }) => nodes); // the number of nodes follows from a given state
    const values = [...given].filter(([name, value]) => !left.includes(name) && value !== "");
    const query = values.map(([name, value]) => `${name}=${encodeURIComponent(withoutSpaces(value))}`);
    const plain = await nearest(`${slug}/?${query.join("&")}`);
    const reason = plain.problems.join(" ");
    const wrong = !plain.offer && parameters.find(({ name }) => plain.problems[0]?.startsWith(`${name}=`));
    if (wrong) return { scenario: "", messages: [{ field: wrong.name, element: error(reason) }] };
    const offers = plain.offer ? [{ field: "mutation", element: offerOf(plain.offer, reason) }] : [];
    if (reason) return { scenario: "", messages: plain.offer ? offers : [{ element: error(reason) }] };
    const notes = texts.filter(({ nodes }) => nodes && changed.includes(nodes)).map(({ label, nodes }) => ({
      field: nodes,
      element: el("p", { class: "row-refusal small", role: "status" }, `This number follows from “${label}”. Clear that field to choose another.`),
    }));
    const { scenario, problems } = await nearest(withChanges(plain.scenario, [], interventions));
    const leftOut = problems.length > 0 ? [{ element: error("Some faults or requests were left out, because they do not fit the new values.") }] : [];
    return { scenario, messages: [...offers, ...notes, ...leftOut] };
  }
}

/** @param {string} sentence */
const error = (sentence) => el("p", { class: "error", role: "alert" }, sentence);

/** @param {Offer} offer @param {string} reason */
const offerOf = ({ name, value, label }, reason) => el("div", { class: "row-refusal" },
  error(reason || "This bug has no effect with these parameters."),
  el("button", { type: "button", class: "button button-small row-offer", "data-name": name, "data-value": value }, label));

/** A space that is the only separator becomes a hyphen, so that two parts are not joined. @param {string} text */
const withoutSpaces = (text) => text.trim().replace(/\s*([-,])\s*/g, "$1").replace(/\s+/g, /[-,]/.test(text) ? " " : "-");

/** @param {import("../store.js").Description["parameters"][number]} parameter */
function row({ name, label, help: format, type, lo, hi, choices, labels, example }) {
  const help = example ? `${format} Example: ${example}`.trim() : format;
  const common = { name, id: `p-${name}`, "aria-describedby": help ? `p-${name}_helptext` : null };
  const control = type === "switch" ? el("input", { ...common, type: "checkbox", value: 1 })
    : example ? el("input", { ...common, type: "text", class: "state-text", placeholder: example, list: `p-${name}_words`,
      autocomplete: "off", autocapitalize: "off", spellcheck: "false" })
    : type === "choice" ? el("select", common, ...(choices ?? []).map(String).map((value) => el("option", { value }, labels?.[value] ?? value)))
      : el("input", { ...common, type: "number", min: lo, max: hi, step: type === "int" ? 1 : "any" });
  return el("div", { class: "row" },
    el("label", { for: common.id }, label),
    type === "switch" && el("input", { type: "hidden", name, value: 0 }), control,
    example && el("datalist", { id: `p-${name}_words` }, ...[...choices ?? [], example].map((value) => el("option", { value: String(value) }))),
    help && el("p", { class: "row-help", id: common["aria-describedby"] }, help));
}
