// The share dialog's tab for the run as a slide, a diagram or a storyboard, and for the link's QR code.
import { el, show } from "../ui/dom.js";
import { reachOf } from "../ui/link-reach.js";
import { lacks } from "../ui/site.js";
import { qrAddress } from "./addresses.js";
import { checked, download } from "./files.js";
import { imageOrReason, option, row, showsAllNodes, withoutChallenge } from "./pieces.js";
import { withProgress } from "./progress.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("./addresses.js").PictureOptions} PictureOptions */
/** @typedef {import("./types.js").Shared} Shared */

const PLAIN_KINDS = { "This moment": "slide", Diagram: "run" };
const KINDS = { ...PLAIN_KINDS, Storyboard: "storyboard" };
const DRAWN_KINDS = { Slide: "slide", Diagram: "run" };

/** @param {Shared} shared @returns {import("./types.js").Tab} */
export function pictureTab(shared) {
  const { state, options, files } = shared;
  const { action, watched, save, copyPicture } = shared.buttons;
  const waiting = lacks("server") ? "Python starts, and then draws the picture…" : "Drawing…";
  const preview = imageOrReason("The picture of this run", waiting);
  let drawing = new AbortController();
  shared.closed.addEventListener("abort", () => drawing.abort());
  /** What the other kinds of picture have instead of the diagram's options. */
  const kinds = { slide: { part: `events=${state.count}` }, run: {}, storyboard: { part: options.part, panels: "" } };
  const { drawn, slug } = state.description; // the pictures of a drawn diagram always show all of it
  /** @type {PictureOptions["kind"]} */
  let kind = drawn && state.notes.size > 0 ? "storyboard" : "slide";
  const chosen = () => ({ ...options, ...kinds[kind], kind });
  const change = (/** @type {object} */ settings, /** @type {Partial<PictureOptions>} */ changed) => {
    Object.assign(settings, changed);
    draw();
  };
  const file = (/** @type {string} */ suffix) => watched((watcher) => files().load(suffix, chosen(), watcher));
  const name = (/** @type {string} */ suffix) => `${slug}${kind === "run" ? "" : `-${kind}`}.${suffix}`;
  const unfolded = option("Show all ticks", "also those with only heartbeats and retries");
  unfolded.input.addEventListener("change", () => change(options, { showsAll: unfolded.input.checked }));
  const parts = el(
    "div",
    { class: "share-parts" },
    ...partChoice(state, options.part, (part) => change(options, { part })),
    unfolded.node,
  );
  const ticks = panelsField((panels) => change(kinds.storyboard, { panels }));
  const main = action("Copy picture", "Copy picture", () => copyPicture(name("png"), file("png")));
  main.classList.add("button-main");
  const qr = qrCode(shared);
  const controls = el(
    "div",
    { class: "share-side" },
    choice("Kind", kindsFor(state), kind, (value) => {
      kind = /** @type {PictureOptions["kind"]} */ (value);
      draw();
    }),
    choice("Colours", { Light: "light", Dark: "dark", Print: "print" }, options.theme, (theme) =>
      change(options, { theme }),
    ),
    parts,
    ticks,
    showsAllNodes("Pictures", state),
    withoutChallenge("Pictures do not show the challenge. To keep it, share the link.", state),
    el(
      "div",
      { class: "share-saves" },
      main,
      action("Save PNG", "Save PNG picture", () => save(name("png"), file("png"))),
      action("Save SVG", "Save SVG picture", () => save(name("svg"), file("svg"))),
    ),
    qr?.node,
  );
  const frame = el(
    "div",
    { class: "share-preview", tabindex: 0, role: "group", "aria-label": "Preview" },
    ...preview.nodes,
  );
  return {
    nodes: [el("div", { class: "share-body share-columns" }, frame, controls)],
    shown: () => {
      draw();
      qr?.draw();
    },
  };

  function draw() {
    show(parts, kind === "run" && !drawn);
    show(ticks, kind === "storyboard" && !drawn);
    drawing.abort();
    drawing = new AbortController();
    void preview.load(withProgress(frame, drawing.signal, (watcher) => files().preview(chosen(), watcher)));
  }
}

/** The captions in a scenario's storyboard could answer an open question or a hold, of which Python knows nothing.
 * @param {State} state @returns {{[label: string]: string}} */
function kindsFor({ description, notes, scenario, hidesSituation, held }) {
  if (description.drawn) return notes.size > 0 ? { ...DRAWN_KINDS, Storyboard: "storyboard" } : DRAWN_KINDS;
  const isCaptioned = description.presets.some((one) => one.has_captions && one.query === scenario);
  return isCaptioned && (hidesSituation || held) ? PLAIN_KINDS : KINDS;
}

/** Null if the server cannot draw it, or no phone could open it. @param {Shared} shared */
function qrCode(shared) {
  if (lacks("server") || shared.hasCode || reachOf(shared.link()) === "computer") return null;
  const { action, save } = shared.buttons;
  const image = imageOrReason("QR code of the link", "Drawing…");
  const file = (/** @type {string} */ suffix) => qrAddress(new URL(shared.shortLink || shared.link()), suffix);
  const where = reachOf(shared.link()) === "network" ? " in this network" : "";
  const words = row(
    "QR code",
    `opens this run on a phone${where}, without your title and notes`,
    action("Save QR code", "Save QR code", () =>
      save(`${shared.state.description.slug}.qr.png`, download(file("png"))),
    ),
  );
  return {
    node: el("div", { class: "share-qr" }, ...image.nodes, words),
    draw: () => image.load(checked(file("svg"))),
  };
}

/** The field for the storyboard's ticks. @param {(panels: string) => void} onInput */
function panelsField(onInput) {
  const field = el("input", { class: "field", placeholder: "key moments" });
  field.addEventListener("input", () => onInput(field.value));
  return el("label", { class: "share-line share-panels" }, "Ticks of up to six panels", field);
}

/** The choice of the part of the run, and the fields for a range of ticks.
 * @param {State} state @param {string} chosen @param {(part: string) => void} onChoice */
function partChoice({ trace, count, until }, chosen, onChoice) {
  const max = trace.partial ? until : (trace.events[trace.events.length - 1]?.at ?? 0);
  const [first, last] = [0, max].map((value) => el("input", { class: "field", type: "number", min: 0, max, value }));
  const ticks = () => `ticks=${first.value || 0}-${last.value || max}`;
  const range = el(
    "div",
    { class: "share-ticks", hidden: true },
    el("label", {}, "From tick ", first),
    el("label", {}, " to tick ", last),
  );
  range.addEventListener("input", () => onChoice(ticks()));
  const parts = choice(
    "Part",
    { "Whole run": "", "Up to now": `events=${count}`, "Ticks…": "ticks" },
    chosen,
    (part) => {
      show(range, part === "ticks");
      onChoice(part === "ticks" ? ticks() : part);
    },
  );
  return [parts, range];
}

/** @param {string} name @param {{[label: string]: string}} values @param {string} chosen
 * @param {(value: string) => void} onChoice */
function choice(name, values, chosen, onChoice) {
  return el(
    "div",
    { class: "share-choice", role: "radiogroup", "aria-label": name },
    ...Object.entries(values).map(([label, value]) => {
      const input = el("input", { type: "radio", name, checked: value === chosen });
      input.addEventListener("change", () => onChoice(value));
      return el("label", {}, input, el("span", {}, label));
    }),
  );
}
