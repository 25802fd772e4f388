// The dialog that makes a challenge out of a run that violates a property: a link that asks others
// to do the same.
import { countedFaults } from "./check-solution.js";
import { allowableFaults, MOST_FAULTS, withoutFaults, writeChallenge } from "./link.js";
import { taskText } from "./task-and-result-texts.js";
import { faultsWord } from "../text/fault-counts.js";
import { joinUntil } from "../text/live-text.js";
import { button, el, set } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";
import { copyText } from "../ui/clipboard.js";
import { linkCopied } from "../ui/link-reach.js";
import { publicLink } from "../ui/public-link.js";

const NOTHING = "This run breaks no property. Break one first: the challenge then asks others to do the same.";

/** @typedef {{store: import("../store.js").Store, origin: string,
 *   toast: import("../ui/toast.js").Toast}} Stage */

/** @param {Stage} stage */
export function openCreateDialog({ store, origin, toast }) {
  const { header, report } = store.get().trace;
  const start = withoutFaults(joinUntil(store.get()));
  const goals = (report?.properties ?? []).filter(({ status }) => status === "violated" || status === "witnessed");
  if (!header || !report || goals.length === 0) return toast(NOTHING);
  const used = countedFaults(/** @type {any} */ (report));
  const free = report.budget.at_will;
  const kinds = allowableFaults(store.get().description.menu).filter((kind) => !free.includes(kind));
  const most = kinds.map((kind) => el("label", {}, faultsWord(kind), el("input", {
    type: "number", class: "field", name: kind, min: 0, max: MOST_FAULTS, value: Math.min(used[kind] ?? 0, MOST_FAULTS),
  })));
  const goal = el("select", { class: "field", name: "goal", "aria-label": "Goal" }, ...goals.map((one) =>
    el("option", { value: one.name }, taskText(one))));
  const locked = el("input", { type: "checkbox", name: "locked" });
  const link = el("input", { class: "field link", readonly: true, "aria-label": "Link to the challenge" });
  const form = el("form", { class: "challenge-form" }, goal,
    el("fieldset", {}, el("legend", { class: "over" }, "Allowed faults"), ...most),
    el("label", { class: "challenge-lock" }, locked, "Locked: no parameters, no scenarios, no help from the search"),
    link);

  /** The link of the form as it stands. */
  function written() {
    const values = new FormData(form);
    const allowed = Object.fromEntries(kinds.map((kind) => [kind, Number(values.get(kind))]));
    const aim = writeChallenge({ goal: String(values.get("goal")), allowed, locked: values.has("locked") });
    return origin + `/${start}#${aim}`;
  }

  const shared = () => publicLink(written());
  const write = () => set(link, { value: shared() });
  form.addEventListener("input", write);
  form.addEventListener("submit", (event) => event.preventDefault());
  const dialog = openModal({ "aria-labelledby": "challenge-set-title" },
    el("h2", { id: "challenge-set-title" }, "Create a challenge"),
    el("p", { class: "muted small" }, "A person who opens the link sees the run without your faults, and has to cause the same violation."),
    form, el("div", { class: "measure-hands" },
      button({ class: "button button-main" }, async () => {
        if (await copyText(shared())) toast(linkCopied(shared()), { hint: "A person who opens it takes the challenge." });
        else link.select();
      }, "Copy the link"),
      button({ class: "button" }, () => dialog.ownerDocument.defaultView?.open(written()), "Try it"),
      button({ class: "button button-quiet" }, () => dialog.close(), "Close")));
  write();
  return undefined;
}
