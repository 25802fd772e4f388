// Runs before the embed's script in a published folder. Python loads when a recording does not suffice.
import { useLinkedRun } from "../published/linked-run.js";
import { byId, el, set, show } from "../ui/dom.js";

const embed = byId("embed");
useLinkedRun(embed, showProblems);
const link = `/${embed.dataset.scenario}`;
set(byId("open-stage"), { href: link });

/** As on the server: the text around the frame would not describe the nearest valid run. @param {string[]} problems */
function showProblems(problems) {
  show(embed, false);
  embed.after(
    el(
      "main",
      { class: "embed-problem" },
      el("h1", {}, "This link does not describe a run"),
      el("p", {}, problems.join(" ")),
      el("p", {}, el("a", { href: link, target: "_blank", rel: "noopener" }, "Open in Parley")),
    ),
  );
}
