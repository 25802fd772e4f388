// Lets the server judge the parameter form.
import { request } from "../connection/request.js";
import { createParameterForm } from "./parameter-form.js";

/** @param {import("./create-stage.js").Stage} stage @param {(text: string) => void} open */
export function connectParameterForm(stage, open) {
  createParameterForm(stage, { judge, open });

  /** The server answers with the form, of which only the messages are taken: the user may have typed on.
   * @type {import("./parameter-form.js").Judge} */
  async function judge(values, interventions, _changed, signal) {
    const query = new URLSearchParams([...values, ...interventions.map((text) => ["do", text])]);
    const response = await request(`/${stage.store.get().description.slug}/parameters/?${query}`, { signal });
    const [form] = new DOMParser().parseFromString(await response.text(), "text/html").forms;
    const messages = [...form.querySelectorAll(":is(form, .row) > :is(.error, .note, .row-refusal)")].map(
      (element) => ({
        element,
        field: element.closest(".row")?.querySelector("[name]")?.getAttribute("name") ?? undefined,
      }),
    );
    return { scenario: form.dataset.scenario ?? "", messages };
  }
}
