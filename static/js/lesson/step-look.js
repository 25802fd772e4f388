// What the stage shows during a step, apart from its run: one state view, and perhaps no quiet messages.
import { namesIn, plainText } from "./spans.js";
import { parseIntervention } from "../text/intervention-text.js";

/** @typedef {import("../wire.js").LessonStep} Step */
/** @typedef {import("../types.js").WireEvent} WireEvent */

/** Everything that a reader may get to see of the step. @param {Step} step */
export const paragraphsOf = ({ text, question, hints, explanation }) => [
  ...text,
  ...(question ? [question.text, ...question.options.flatMap((option) => [option.text, option.reply])] : []),
  ...hints,
  ...explanation,
];

/** The name of the view that the step names or whose question it quotes. Without one, the first view
 * that the run writes into, so that a run without clients does not show the view of their requests.
 * @param {string} named @param {import("../wire.js").LessonSpan[][]} paragraphs
 * @param {{name: string, question: string}[]} views as declared @param {WireEvent[]} events */
export function chooseView(named, paragraphs, views, events) {
  if (named) return named;
  const text = paragraphs.map(plainText).join(" ");
  const chosen =
    views.find(({ question }) => text.includes(question)) ??
    views.find(({ name }) => events.some((event) => writesInto(name, event)));
  return (chosen ?? views[0])?.name ?? "";
}

/** @param {Step} step @param {{name: string, question: string}[]} views @param {WireEvent[]} events */
export const viewOfStep = (step, views, events) => chooseView(step.view, paragraphsOf(step), views, events);

/** @param {string} name of a view @param {WireEvent} event */
const writesInto = (name, { views = {} }) =>
  Object.entries(views).some(
    ([id, { groups = {} }]) =>
      id.split(":")[0] === name && Object.values(groups).some((group) => typeof group?.cell?.[1] === "number"),
  );

/** Whether the step is not about the quiet messages of this run.
 * @param {Step} step @param {WireEvent[]} events @param {Iterable<import("../types.js").StoryMessage>} messages */
export function hidesQuiet(step, events, messages) {
  if (step.quiet) return step.quiet === "hide";
  const paragraphs = paragraphsOf(step);
  const text = paragraphs.map(plainText).join(" ");
  const lowerCase = text.toLowerCase();
  const { task, moment } = step;
  const names = new Set([
    ...namesIn(paragraphs.flat()),
    events[(moment.count ?? 0) - 1]?.message,
    ...(task?.interventions ?? []).map((text) => parseIntervention(text).message),
  ]);
  const isMeant = (/** @type {import("../types.js").StoryMessage} */ { name, kind, look }) =>
    look?.weight === "quiet" &&
    (names.has(name) || text.includes(kind) || (look.label !== "" && lowerCase.includes(look.label.toLowerCase())));
  return !(task && mayNeedAnyArrow(task)) && ![...messages].some(isMeant);
}

/** A partition works through the messages that it drops, and the search may pick any message.
 * @param {import("../wire.js").LessonTask} task */
const mayNeedAnyArrow = (task) => hasNoSolution(task) || task.interventions.some(isCut);

/** Whether an arrow would start from nowhere without the quiet messages. @param {import("../types.js").Story} story */
export const answersQuiet = ({ messages, events, causes, byName }) =>
  messages.some(({ look, sent }) => {
    const cause = events[causes.get(events[sent].cause ?? "") ?? -1];
    return look?.weight !== "quiet" && byName.get(cause?.message ?? "")?.look?.weight === "quiet";
  });

/** @param {import("../wire.js").LessonTask} task */
export const hasNoSolution = ({ button, interventions }) => !button && interventions.length === 0;

/** @param {string} intervention */
const isCut = (intervention) => ["cut", "hold"].includes(parseIntervention(intervention).kind);
