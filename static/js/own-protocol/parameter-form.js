// The parameter form of a protocol whose code can change. Its fields follow the description, and
// whatever runs the protocol checks the values.
import { drawForm, showOffer, takeOffers } from "../panels/parameter-form.js";
import { withChanges } from "../player/undo-history.js";
import { byId, el, fill, set } from "../ui/dom.js";

/** The valid scenario that is nearest to a text, and a sentence for each part that was left out.
 * `offer` is the value that the text's bug needs.
 * @typedef {{name: string, value: string, label: string}} Offer
 * @typedef {(text: string) => Promise<{scenario: string, problems: string[], offer?: Offer}>} Nearest */

/** @param {import("../stage/create-stage.js").Stage} stage @param {Nearest} nearest */
export function createDescribedForm({ store, openWithParameters }, nearest) {
  const form = /** @type {HTMLFormElement} */ (byId("parameters"));
  const fields = /** @type {Element} */ (form.querySelector("fieldset"));
  const notice = el("p", { class: "error", role: "alert" });
  const refusal = el("div", { class: "row-refusal" });
  form.prepend(notice);
  takeOffers();
  set(byId("drawer-parameters"), { disabled: false });

  /** Wrong values change nothing. Interventions that do not fit the new values are left out.
   * @returns {Promise<string>} what was wrong */
  async function apply() {
    const data = new FormData(form);
    // A switch sends a hidden 0 first; the map keeps the last value of each name.
    const values = [...new Map(data)].filter(([name, value]) => name !== "do" && value !== "");
    const query = values.map(([name, value]) => `${name}=${encodeURIComponent(String(value).replace(/\s/g, ""))}`);
    const plain = await nearest(`${store.get().description.slug}/?${query.join("&")}`);
    refusal.remove();
    if (plain.offer) {
      const { name, value, label } = plain.offer;
      const reason = plain.problems.join(" ") || "This bug has no effect with these parameters.";
      fill(refusal, el("p", { class: "error", role: "alert" }, reason),
        el("button", { type: "button", class: "button button-small row-offer", "data-name": name, "data-value": value }, label));
      byId("p-mutation").parentElement?.append(refusal);
      showOffer();
    }
    if (plain.problems.length > 0) return plain.offer ? "" : plain.problems.join(" ");
    const { scenario, problems } = await nearest(withChanges(plain.scenario, [], data.getAll("do").map(String)));
    if (scenario !== store.get().scenario) openWithParameters(scenario);
    return problems.length > 0 ? `Some faults or requests were left out. ${problems.join(" ")}` : "";
  }

  for (const type of ["change", "submit"]) {
    form.addEventListener(type, async (event) => {
      event.preventDefault();
      fill(notice, await apply().catch((error) => error.message));
    });
  }
  store.watch(["description"], ({ description }) => {
    fill(fields, fields.firstElementChild, ...description.parameters.map(row));
    fill(notice);
    form.dataset.scenario = ""; // the next run fills in its values
  });
  store.watch(["trace"], drawForm);
}

/** @param {import("../store.js").Description["parameters"][number]} parameter */
function row({ name, label, help, type, lo, hi, choices, labels }) {
  const common = { name, id: `p-${name}`, "aria-describedby": help ? `p-${name}_helptext` : null };
  const control = type === "switch" ? el("input", { ...common, type: "checkbox", value: 1 })
    : type === "choice" ? el("select", common, ...(choices ?? []).map(String).map((value) => el("option", { value }, labels?.[value] ?? value)))
      : el("input", { ...common, type: "number", min: lo, max: hi, step: type === "int" ? 1 : "any" });
  return el("div", { class: "row" },
    el("label", { for: common.id }, label),
    type === "switch" && el("input", { type: "hidden", name, value: 0 }), control,
    help && el("p", { class: "row-help", id: common["aria-describedby"] }, help));
}
