// Draws the texts of a lesson. They become text nodes only, so a lesson cannot put markup on the page.
import { el } from "../ui/dom.js";

/** @typedef {import("../wire.js").LessonSpan} Span */
/** Shows a run on this page, and returns false if it cannot.
 * @typedef {(moment: import("../wire.js").LessonMoment) => boolean | void} ShowMoment */

/** Without `showMoment`, links to runs are plain text. @param {Span[]} spans @param {ShowMoment} [showMoment] */
export const drawSpans = (spans, showMoment) => spans.map((span) => drawSpan(span, showMoment));

/** @param {Span[][]} paragraphs @param {ShowMoment} [showMoment] */
export const drawParagraphs = (paragraphs, showMoment) => paragraphs.map((spans) => el("p", {}, ...drawSpans(spans, showMoment)));

/** @param {Span[]} spans */
export const plainText = (spans) => spans.map(({ text }) => text).join("");

/** The nodes and messages that the spans point at. @param {Span[]} spans */
export const namesIn = (spans) => spans.flatMap(({ node, message }) => node ?? message ?? []);

/** @param {Span} span @param {ShowMoment} [showMoment] */
function drawSpan({ text, code, emphasis, strong, node, message, moment, href }, showMoment) {
  let content = code ? el("code", {}, text) : text;
  if (emphasis) content = el("em", {}, content);
  if (strong) content = el("strong", {}, content);
  if (node || message) return el("span", { class: "lesson-name" }, content);
  if (href) return el("a", { href, target: "_blank", rel: "noopener noreferrer" }, content);
  if (!moment || !showMoment) return content;
  const link = el("a", { href: moment.link, "data-key": moment.link }, content);
  link.addEventListener("click", (event) => {
    if (!event.ctrlKey && !event.metaKey && !event.shiftKey && showMoment(moment) !== false) event.preventDefault();
  });
  return link;
}
