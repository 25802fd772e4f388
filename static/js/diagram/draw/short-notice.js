// Says that the diagram shows the short version, offers the other version, and lists the shown events for screen readers.
// Of a close-up, it says what is left out.
import { sentBefore } from "../../run/messages-and-faults.js";
import { wholeFrom } from "../../run/trace.js";
import { plural } from "../../text/format.js";
import { html, reconcile, setAttributes, write } from "../../ui/svg.js";

/** Makes the notice, which `drawShortNotice` fills. */
export const makeShortNotice = () =>
  html("div", { class: "dg-short", hidden: true }, [
    html("span", { role: "status" }),
    html("button", { type: "button" }),
    html("ol", { class: "visually-hidden" }),
  ]);

/** Words each shown event. Of an arrival, only one with a label or a remark has more to say than its send.
 * @param {import("../layout/view.js").View} view @param {number[]} shown */
function listed({ trace: { events }, short, closeUp }, shown) {
  const lines = [];
  for (const seq of [...shown].sort((a, b) => a - b)) {
    const { at, kind, text, marks, instead, quorum } = events[seq];
    const remarks = [
      instead && `This is a lie: ${instead}.`,
      seq === short?.bug && "The bug acts here.",
      short?.quorums.includes(seq) && `${quorum?.text}.`,
    ].filter(Boolean);
    if (kind === "message-delivered" && !(marks || remarks.length > 0 || short?.sides.includes(seq))) continue;
    lines.push({ seq, text: [`Tick ${at}: ${text}`, ...remarks].join(" ") });
  }
  const sentences = closeUp?.sentences ?? [];
  return [...lines, ...sentences].sort((a, b) => a.seq - b.seq);
}

/** @param {import("../layout/view.js").CloseUp} closeUp @param {import("../layout/scale-types.js").Only} only */
function omission({ others }, { events }) {
  const leftOut = others.filter((seq) => !events.has(seq)).length;
  return leftOut === 0 ? "" : `${plural(leftOut, "other message")} left out`;
}

/** @param {HTMLElement} notice @param {import("../layout/layout-types.js").Marks} marks
 * @param {import("../layout/view.js").View} view @param {boolean} isOffered the other version can be shown */
export function drawShortNotice(notice, { scale: { only }, lanes }, view, isOffered) {
  const closeUp = only && view.closeUp;
  const shown = only?.events ?? new Set();
  const isWorded = closeUp ? closeUp.isWhole || omission(closeUp, only) !== "" : Boolean(only);
  setAttributes(notice, {
    hidden: !(isOffered || closeUp),
    "data-in-margin": lanes.margin && !closeUp,
    "data-short": isWorded,
  });
  if (!(isOffered || closeUp)) return;
  const [sentence, button, list] = notice.children;
  const arrows = [...shown].filter((seq) => view.trace.events[seq].arrow).length;
  const all = plural(sentBefore(view.story.messages, view.count), "message");
  // A newcomer in a class does not know how many messages the skipped past has.
  const share = wholeFrom(view.trace.events) > 0 ? plural(arrows, "message") : `${arrows} of ${all}`;
  if (closeUp) write(sentence, closeUp.isWhole ? `Drawn: ${share}` : omission(closeUp, only));
  else write(sentence, only ? `Short version: ${share}` : "");
  setAttributes(button, { hidden: Boolean(closeUp) });
  write(button, only ? "Show everything" : "Show the short version");
  setAttributes(list, { hidden: !only, "aria-label": closeUp ? "The events of this step" : "The short version" });
  reconcile(
    list,
    listed(view, [...shown]),
    ({ seq, text }) => `${seq} ${text}`,
    () => html("li"),
    (item, { text }) => write(item, text),
  );
}
