// Shows one state view of a run at the playhead, and connects its cells with the events that wrote them.
import { DIRECTIONS, focusable, neighbour } from "./arrow-keys.js";
import { chooseViews, nameOf } from "./choose-views.js";
import { differingCells, emptyPlaces, viewsAtSameTick } from "./differences.js";
import { createGroup, drawGroups } from "./draw-groups.js";
import { createTable } from "./draw-table.js";
import { relatedBlocks, ringedReferences } from "./related-blocks.js";
import { splitOf } from "./step-layout.js";
import { createStepView } from "./view-in-step.js";
import { isOutdated, viewsAt } from "./views-at.js";
import { showWholeRows } from "./whole-rows.js";
import { fetchView } from "../connection/view-file.js";
import { plural } from "../text/format.js";
import { joinUntil, runOf } from "../text/live-text.js";
import { el, set, show } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { isDrawn } from "../ui/skip-unchanged.js";
import { reconcile, svg, write } from "../ui/svg.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {import("../types.js").Selection} Selection */
/**
 * @typedef {object} ViewOptions
 * @property {(selection: Selection, seq: number) => void} [onSelect] a cell has led to the event `seq`
 * @property {(message: string | null) => void} [onHover] the message that wrote the cell under the pointer
 * @property {() => {events: import("../types.js").WireEvent[], name: string} | null} [other] the run
 *   whose differences are marked, with a name such as “the original run”
 * @property {() => string | null} [only] the name of the one view that may be shown
 * @property {() => import("../store.js").State["step"]} [step] the step that the page shows
 * @property {typeof fetchView} [loadWhole]
 */

/** During a step, a picture shrinks to this share of its size before it scrolls. */
const STEP_ZOOM_MIN = 0.75;
/** A wider picture, such as that of long given logs, would shrink too much in the usual panel. */
const USUAL_WIDTH_MAX_PX = 312;
/** Python wraps the words under a picture at this width, however wide the picture is. */
const FOOTER_WIDTH_PX = 290;

/** @param {HTMLElement} container has the class `state-views`; it is hidden while there is no view
 * @param {{get: () => Pick<import("../store.js").State, "description" | "trace" | "count" | "selection">,
 *   watch: (keys: import("../store.js").Key[], draw: () => void) => void}} store
 * @param {ViewOptions} [options] */
export function createStateViews(container, store, options = {}) {
  const { section, heading, chooser, picture, foot, footer, legend, links, problem } = createSection();
  container.append(section);
  const drawTable = createTable(picture, createGroup);
  const zoom = new ResizeObserver(() => picture.style.setProperty("--zoom", `${picture.getCTM()?.a || 1}`));
  const hideSliced = showWholeRows(container, heading, section);
  const inStep = createStepView(container, heading, draw);
  /** @type {StateView | undefined} */
  let shown;
  /** The name of the view that the user has switched to. @type {string | undefined} */
  let wanted;
  /** @type {object | null | undefined} */
  let lastStep;
  /** The cell that led to the selection, or the block that was tapped during it.
   * @type {{id: string, key: string, selection: Selection | null, onlyHeld?: boolean} | null} */
  let picked = null;
  /** The block of a Dag that is under the pointer or has the focus. @type {{id: string, key: string} | null} */
  let pointed = null;
  let isTouch = false;
  /** The key of the cell that has last led to the event that wrote it. */
  let tapped = "";
  /** @type {string | null} */
  let hoveredMessage = null;
  /** The cell that last had the focus, by view. @type {Map<string, string>} */
  const tabStops = new Map();

  function draw() {
    const { description, trace, count, selection } = store.get();
    if (picked?.selection !== selection) picked = null;
    const views = viewsAt(trace.events, shownCount(count));
    set(container, { "aria-busy": isOutdated(views) ? "true" : null });
    if (isOutdated(views)) return;
    const hadFocus = container.contains(container.ownerDocument.activeElement);
    const focused = hadFocus ? cellAt(container.ownerDocument.activeElement) : null;
    const step = options.step?.();
    const finished = step ? viewsAt(trace.events, shownCount(step.count)) : views;
    if (step !== lastStep) {
      wanted = step?.view ? nameOf({ id: step.view }) : undefined;
      if (step) container.scrollTop = 0;
    }
    lastStep = step;
    const chosen = chooseViews(isOutdated(finished) ? views : finished, description.views, {
      node: selection?.type === "node" ? selection.id : undefined,
      inUse: picked?.id ?? step?.view,
      wanted,
      only: options.only?.(),
    });
    shown = chosen.shown && inStep(step, trace.events, chosen.shown, views.get(chosen.shown.id));
    show(container, Boolean(shown));
    const isOverWide = (shown?.size[0] ?? 0) > USUAL_WIDTH_MAX_PX;
    set(container, {
      "data-wide": isOverWide || description.views.some(({ wide }) => wide),
      "data-over-wide": isOverWide,
    });
    if (!shown) return;
    drawChoices(shown, chosen.offered);
    if (focused) tabStops.set(shown.id, successor(shown, focused.key, focused.group));
    // Only a selection, a pointer and a comparison make the picture depend on more than the view.
    const isPlain = !(selection || picked || pointed || hoveredMessage || options.other?.());
    if (!(isDrawn(picture, shown, tabStops.get(shown.id), isPlain, step) && isPlain)) {
      drawView(shown);
      hideSliced();
    }
    if (hadFocus && !container.contains(container.ownerDocument.activeElement))
      focus(container.querySelector("[tabindex='0']") ?? container);
  }

  /** @param {StateView} view @param {StateView[]} offered */
  function drawChoices(view, offered) {
    const working = offered.filter(({ stopped }) => !stopped);
    set(section, { "data-view": view.id, "data-several": working.length > 1 });
    write(heading, view.question);
    reconcile(
      chooser,
      working,
      nameOf,
      (one) => el("option", { value: nameOf(one) }),
      (option, { question }) => write(option, question),
    );
    if (chooser.value !== nameOf(view)) chooser.value = nameOf(view);
    write(problem, offered.flatMap(({ stopped }) => (stopped ? stopText(stopped) : [])).join(" "));
  }

  /** @param {StateView} view */
  function drawView(view) {
    const {
      trace: { events },
      count,
      selection,
    } = store.get();
    const other = options.other?.();
    const versions = other
      ? viewsAtSameTick(events, shownCount(count), other.events).map((views) => views.get(view.id))
      : [];
    const differing = other ? differingCells(view, versions) : new Set();
    const absent = [...differing].filter((key) => !view.groups.has(key));
    const places = versions[0] ? emptyPlaces(view, versions[0], absent) : [];
    const onlyThere = absent.map((key) => `Only in ${other?.name}: ${versions[0]?.groups.get(key)?.name}.`);
    const placed = drawTable(view, [...(view.notes ?? []), ...onlyThere]);
    const controls = new Map(focusable(view.groups));
    const stop = [tabStops.get(view.id) ?? "", ...placed.keys(), ...controls.keys()].find((key) => controls.has(key));
    const message = hoveredMessage ?? (selection?.type === "message" ? selection.name : null);
    const isLinked = (/** @type {number} */ seq) =>
      message ? events[seq].message === message : selection?.type === "event" && selection.seq === seq;
    const block = [pointed, picked].find((one) => one?.id === view.id && view.groups.get(one.key)?.related)?.key;
    const step = options.step?.();
    const ringed = step?.view === view.id ? step.cells : [];
    const { added, opacities } = block ? relatedBlocks(view.groups, block) : ringedReferences(view.groups, ringed);
    const items = [...view.groups, ...places, ...added].map(([key, group]) => {
      const seqs = eventsOf(group).filter((seq) => seq !== null);
      const differs = differing.has(key);
      const there = differs ? `. In ${other?.name}: ${versions[0]?.groups.get(key)?.name ?? "nothing"}` : "";
      const inert = Boolean(group.name) && !group.cell && lacks("python"); // Python draws what “…” stands for
      const name = inert ? "More than fits here" : (group.name ?? "Nothing");
      return {
        key,
        group,
        differs,
        ringed: ringed.includes(key),
        inert,
        label: controls.has(key)
          ? `${placed.get(key)?.words ?? name}${there}${ringed.includes(key) ? ", ringed" : ""}`
          : "",
        tooltip: `${name}${there}`,
        opacity: opacities.get(key),
        tabStop: key === stop,
        linked: block ? key === block : seqs.some(isLinked),
      };
    });
    const [width, height] = view.size;
    const split = splitOf(view);
    const frame = view.frame ?? { width, height: split, footer: height - split };
    set(picture, {
      viewBox: `0 0 ${frame.width} ${frame.height}`,
      preserveAspectRatio: step?.picture === "view" ? "xMidYMin" : "xMinYMin",
      hidden: !height,
    });
    set(footer, { viewBox: `0 ${split} ${Math.min(width, FOOTER_WIDTH_PX)} ${frame.footer}`, hidden: !height });
    if (!isDrawn(zoom, frame.width, frame.height, Boolean(step))) {
      picture.style.minHeight = `${frame.height * (step ? STEP_ZOOM_MIN : 1)}px`;
      picture.style.setProperty("--picture-width", `${frame.width}`);
      zoom.disconnect(); // it then reports again, even if the picture's box stays the same
      zoom.observe(picture);
    }
    drawGroups(
      picture,
      items.filter(({ group }) => group.at[1] < split),
      placed,
    );
    drawGroups(
      footer,
      items.filter(({ group }) => group.at[1] >= split),
    );
    const more =
      absent.length > places.length ? `, which has ${plural(absent.length, "other cell", "other cells")}` : "";
    write(legend, differing.size > 0 ? `differs from ${other?.name}${more}` : "");
    const [wrote, final] = eventsOf(picked?.id === view.id ? view.groups.get(picked.key) : undefined);
    const offered = wrote !== null && final !== null && wrote !== final && !picked?.onlyHeld ? [wrote, final] : [];
    set(foot, { "data-links": offered.length > 0 && !block });
    reconcile(
      links,
      offered,
      String,
      (seq) => el("button", { type: "button", class: "button button-small", "data-seq": seq }),
      (link, seq) => {
        write(link, `${seq === wrote ? "Written" : "Final"} at tick ${events[seq].at}`);
        set(link, { "aria-current": isLinked(seq) ? "true" : null });
      },
    );
  }

  /** The events that wrote a cell and made it final. A visitor's code may send any number.
   * @param {import("../wire.js").ViewGroup} [group] */
  function eventsOf(group) {
    const [, wrote = null, final = null] = group?.cell ?? [];
    return [wrote, final].map((seq) => (seq !== null && store.get().trace.events[seq] ? seq : null));
  }

  /** @param {EventTarget | null} target */
  function cellAt(target) {
    const element = /** @type {Element} */ (target).closest("[data-group]");
    const view = shown;
    const key = element?.getAttribute("data-group") ?? "";
    const group = view?.groups.get(key);
    return view && group?.name ? { view, key, group } : null;
  }

  /** @param {Event} event */
  function activate({ target }) {
    const link = /** @type {Element} */ (target).getAttribute("data-seq");
    if (picked && link !== null) return select(picked.id, picked.key, Number(link));
    const cell = cellAt(target);
    if (!cell) return releaseBlock();
    if (!cell.group.cell) return lacks("python") || openWhole(cell.view);
    if (isTouch && cell.group.related && picked?.key !== cell.key) return holdBlock(cell.view.id, cell.key);
    const [wrote, final] = eventsOf(cell.group);
    // A phone's sheet covers the links under the view, so taps lead to the two events in turn.
    const isSecondTap = isTouch && tapped === cell.key;
    tapped = isSecondTap ? "" : cell.key;
    if (wrote !== null) select(cell.view.id, cell.key, (isSecondTap && final) || wrote);
  }

  /** The first tap selects nothing, because a phone's sheet would cover the names of the related blocks.
   * @param {string} id @param {string} key */
  function holdBlock(id, key) {
    picked = { id, key, selection: store.get().selection, onlyHeld: true };
    draw();
    container.querySelector("[data-group='related names']")?.scrollIntoView({ block: "nearest" });
  }

  /** A click or tap on a block keeps its related blocks in sight, until one beside the blocks. */
  function releaseBlock() {
    if (!shown?.groups.get(picked?.key ?? "")?.related) return;
    picked = null;
    draw();
  }

  /** @param {string} id @param {string} key @param {number} seq */
  function select(id, key, seq) {
    const { message } = store.get().trace.events[seq];
    /** @type {Selection} */
    const selection = message ? { type: "message", name: message } : { type: "event", seq };
    picked = { id, key, selection };
    options.onSelect?.(selection, seq);
  }

  /** @param {StateView} view */
  async function openWhole({ id, question }) {
    const { trace, count } = store.get();
    const { loadWhole = fetchView } = options;
    const { openWholeView } = await import("./whole-view.js");
    openWholeView(question, (theme) =>
      loadWhole(joinUntil(runOf(trace)), { event: shownCount(count) - 1, view: id, theme }),
    );
  }

  /** @param {ReturnType<typeof cellAt>} cell */
  function hover(cell) {
    const before = pointed;
    pointed = cell?.group.related ? { id: cell.view.id, key: cell.key } : null;
    // Not at once: `draw` itself moves the focus when it removes a block.
    if (before?.key !== pointed?.key || before?.id !== pointed?.id) queueMicrotask(draw);
    const [wrote] = eventsOf(cell?.group);
    options.onHover?.(store.get().trace.events[wrote ?? -1]?.message ?? null);
  }

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const cell = cellAt(event.target);
    const direction = DIRECTIONS[event.key];
    if (!cell || event.altKey || event.ctrlKey || event.metaKey || !(direction || ["Enter", " "].includes(event.key)))
      return;
    event.preventDefault();
    if (!direction) return activate(event);
    const next = neighbour(focusable(cell.view.groups), cell.group, direction) ?? cell.key;
    focus(picture.querySelector(`[data-group="${CSS.escape(next)}"] > .sv-ring`));
    draw();
  }

  chooser.addEventListener("change", () => {
    wanted = chooser.value;
    draw();
  });
  container.addEventListener("pointerdown", ({ pointerType }) => {
    isTouch = pointerType === "touch";
  });
  container.addEventListener("click", activate);
  container.addEventListener("keydown", onKey);
  // After a click on a cell, Space and the arrow keys still move the playhead.
  container.addEventListener("mousedown", (event) => cellAt(event.target) && event.preventDefault());
  for (const type of ["pointerover", "focusin"])
    container.addEventListener(type, ({ target }) => hover(cellAt(target)));
  for (const type of ["pointerleave", "focusout"]) container.addEventListener(type, () => hover(null));
  store.watch(["description", "trace", "count", "selection", "whatif", "spoilers", "stepView", "step"], draw);
  return {
    draw,
    /** Highlights the cells that a message wrote. @param {string | null} message */
    highlight(message) {
      if (message === hoveredMessage) return;
      hoveredMessage = message;
      draw();
    },
  };
}

/** The focus stays on its cell. If that is gone, it goes to the one that is nearest to its place.
 * @param {StateView} view @param {string} key @param {import("../wire.js").ViewGroup} group */
const successor = ({ groups }, key, group) => (groups.has(key) ? key : (neighbour(focusable(groups), group) ?? ""));

/** The first event brings the views, so they are also shown before it. @param {number} count */
const shownCount = (count) => Math.max(count, 1);

/** @param {Element | null} [element] */
const focus = (element) => /** @type {SVGElement | null} */ (element)?.focus();

/** @param {import("../wire.js").ViewStop} stop */
const stopText = ({ sentence, file, line }) =>
  file ? `${file.split("/").at(-1)}, line ${line}: ${sentence}` : sentence;

function createSection() {
  const heading = el("h2", { class: "sv-title" });
  const chooser = /** @type {HTMLSelectElement} */ (el("select", { "aria-label": "Choose a view" }));
  const picture = /** @type {SVGSVGElement} */ (svg("svg", { role: "none" }));
  const footer = svg("svg", { "aria-hidden": true });
  const [legend, links, problem] = ["sv-legend", "sv-links", "sv-stopped"].map((name) => el("p", { class: name }));
  const foot = el("div", { class: "sv-foot" }, footer, legend, links);
  const section = el("section", { class: "state-view" }, heading, chooser, picture, foot, problem);
  return { section, heading, chooser, picture, foot, footer, legend, links, problem };
}
