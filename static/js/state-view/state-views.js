// Shows the state views of a run at the playhead, and connects their cells with the events that wrote them.
import { DIRECTIONS, neighbour } from "./arrow-keys.js";
import { chooseViews, nameOf } from "./choose-views.js";
import { differingCells, emptyPlaces, viewsAtSameTick } from "./differences.js";
import { drawGroups } from "./draw-groups.js";
import { relatedBlocks } from "./related-blocks.js";
import { isOutdated, viewsAt } from "./views-at.js";
import { fetchView } from "../connection/view-file.js";
import { plural } from "../text/format.js";
import { joinUntil, runOf } from "../text/live-text.js";
import { el, set, show } from "../ui/dom.js";
import { lacks } from "../ui/site.js";
import { elementByKey, reconcile, svg, write } from "../ui/svg.js";
import { LONG_TICKS } from "../wire.js";

/** @typedef {import("./views-at.js").StateView} StateView */
/** @typedef {import("../types.js").Selection} Selection */
/**
 * @typedef {object} ViewOptions
 * @property {(selection: Selection, seq: number) => void} [onSelect] a cell has led to the event `seq`
 * @property {(message: string | null) => void} [onHover] the message that wrote the cell under the pointer
 * @property {() => {events: import("../types.js").WireEvent[], name: string} | null} [other] the run
 *   whose differences are marked, with a name such as “the original run”
 * @property {() => import("./choose-views.js").Room} [room] without it, all views are shown
 * @property {typeof fetchView} [loadWhole]
 */

/** @param {HTMLElement} container has the class `state-views`; it is hidden while there is no view
 * @param {{get: () => Pick<import("../store.js").State, "description" | "trace" | "count" | "selection">,
 *   watch: (keys: import("../store.js").Key[], draw: () => void) => void}} store
 * @param {ViewOptions} [options] */
export function createStateViews(container, store, options = {}) {
  /** @type {StateView[]} */
  let shown = [];
  /** The view that the switch offers. @type {StateView | undefined} */
  let next;
  /** The name of the view that the user has switched to. @type {string | undefined} */
  let wanted;
  /** The cell that led to the selection, or the block that was tapped during it.
   * @type {{id: string, key: string, selection: Selection | null, onlyHeld?: boolean} | null} */
  let picked = null;
  /** The block of a Dag that is under the pointer or has the focus. @type {{id: string, key: string} | null} */
  let pointed = null;
  let isTouch = false;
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
    ({ shown, next } = chooseViews(sized(views, trace), description.views, {
      node: selection?.type === "node" ? selection.id : undefined,
      inUse: picked?.id,
      wanted,
      room: options.room?.(),
    }));
    show(container, shown.length > 0);
    reconcile(container, shown, ({ id }) => id, createSection, drawSection);
    if (hadFocus && !container.contains(container.ownerDocument.activeElement))
      focus(container.querySelector("[tabindex='0']") ?? container);
  }

  /** @param {Element} section @param {StateView} view */
  function drawSection(section, view) {
    const {
      trace: { events },
      count,
      selection,
    } = store.get();
    const [heading, picture, foot, links, problem] = section.children;
    const [legend, toggle] = foot.children;
    const other = options.other?.();
    const versions = other
      ? viewsAtSameTick(events, shownCount(count), other.events).map((views) => views.get(view.id))
      : [];
    const differing = other ? differingCells(view, versions) : new Set();
    const absent = [...differing].filter((key) => !view.groups.has(key));
    const places = versions[0] ? emptyPlaces(view, versions[0], absent) : [];
    const stop = [tabStops.get(view.id) ?? "", ...view.groups.keys()].find((key) => view.groups.get(key)?.name);
    const message = hoveredMessage ?? (selection?.type === "message" ? selection.name : null);
    const isLinked = (/** @type {number} */ seq) =>
      message ? events[seq].message === message : selection?.type === "event" && selection.seq === seq;
    const tick = events[count - 1]?.at;
    const ended = (events[count] ?? events.at(-1))?.kind === "run-ended";
    const block = [pointed, picked].find((one) => one?.id === view.id && view.groups.get(one.key)?.related)?.key;
    const { added, opacities } = relatedBlocks(view.groups, block);
    const items = [...view.groups, ...places, ...added].map(([key, group]) => {
      const seqs = eventsOf(group).filter((seq) => seq !== null);
      const differs = differing.has(key);
      const there = differs ? `. In ${other?.name}: ${versions[0]?.groups.get(key)?.name ?? "nothing"}` : "";
      const inert = Boolean(group.name) && !group.cell && lacks("python"); // Python draws what “…” stands for
      return {
        key,
        group,
        differs,
        inert,
        label: inert ? "More than fits here" : `${group.name ?? "Nothing"}${there}`,
        opacity: opacities.get(key),
        tabStop: key === stop,
        recent: tick > 0 && !ended && seqs.some((seq) => events[seq].at === tick),
        linked: block ? key === block : seqs.some(isLinked),
      };
    });
    write(heading, view.question);
    const viewBox = `0 0 ${view.size[0]} ${view.tallest}`;
    set(picture, { viewBox, "aria-label": view.question, hidden: Boolean(view.stopped) });
    set(toggle, { hidden: !next || Boolean(view.stopped), title: next?.question ?? null });
    /** @type {HTMLElement} */ (section).style.setProperty("--height", `${view.tallest}px`);
    drawGroups(picture, items);
    const more =
      absent.length > places.length ? `, which has ${plural(absent.length, "other cell", "other cells")}` : "";
    write(legend.children[0], items.some(({ recent }) => recent) ? "just changed" : "");
    write(legend.children[1], differing.size > 0 ? `differs from ${other?.name}${more}` : "");
    write(legend.children[2], items.some(({ group }) => group.related) ? "Point at a block." : "");
    const [wrote, final] = eventsOf(picked?.id === view.id ? view.groups.get(picked.key) : undefined);
    const offered = wrote !== null && final !== null && wrote !== final && !picked?.onlyHeld ? [wrote, final] : [];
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
    write(problem, view.stopped ? stopText(view.stopped) : "");
  }

  /** The events that wrote a cell and made it final. A visitor's code may send any number.
   * @param {import("../wire.js").ViewGroup} [group] */
  function eventsOf(group) {
    const [, wrote = null, final = null] = group?.cell ?? [];
    return [wrote, final].map((seq) => (seq !== null && store.get().trace.events[seq] ? seq : null));
  }

  /** @param {EventTarget | null} target */
  function cellAt(target) {
    const element = /** @type {Element} */ (target).closest("[data-group][role]");
    const view = shown.find(({ id }) => elementByKey(container, id)?.contains(element));
    const key = element?.getAttribute("data-group") ?? "";
    const group = view?.groups.get(key);
    return element && view && group ? { element, view, key, group } : null;
  }

  /** @param {Event} event */
  function activate({ target }) {
    if (next && /** @type {Element} */ (target).matches(".sv-switch")) return switchTo(next);
    const link = /** @type {Element} */ (target).getAttribute("data-seq");
    if (picked && link !== null) return select(picked.id, picked.key, Number(link));
    const cell = cellAt(target);
    if (!cell) return releaseBlock();
    if (!cell.group.cell) return lacks("python") || openWhole(cell.view);
    if (isTouch && cell.group.related && picked?.key !== cell.key) return holdBlock(cell.view.id, cell.key);
    const [wrote] = eventsOf(cell.group);
    if (wrote !== null) select(cell.view.id, cell.key, wrote);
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
    if (!shown.some(({ id, groups }) => id === picked?.id && groups.has("related"))) return;
    picked = null;
    draw();
  }

  /** @param {StateView} view */
  function switchTo(view) {
    wanted = nameOf(view);
    draw();
    focus(container.querySelector(".sv-switch:not([hidden])"));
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
    const next = neighbour(cell.view.groups, cell.group, direction) ?? cell.key;
    tabStops.set(cell.view.id, next);
    focus(elementByKey(/** @type {Element} */ (cell.element.parentNode), next));
    draw();
  }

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
  store.watch(["description", "trace", "count", "selection", "whatif", "spoilers", "stepView"], draw);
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

/** The first event brings the views, so they are also shown before it. @param {number} count */
const shownCount = (count) => Math.max(count, 1);

/** In a long live run, the size must not depend on which earlier views the page happens to have.
 * @param {import("./views-at.js").Views} views @param {import("../types.js").Trace} trace */
const sized = (views, trace) =>
  runOf(trace).until > LONG_TICKS
    ? new Map([...views].map(([id, one]) => [id, { ...one, tallest: one.lately }]))
    : views;

/** @param {Element | null} [element] */
const focus = (element) => /** @type {SVGElement | null} */ (element)?.focus();

/** @param {import("../wire.js").ViewStop} stop */
const stopText = ({ sentence, file, line }) =>
  file ? `${file.split("/").at(-1)}, line ${line}: ${sentence}` : sentence;

/** @param {StateView} view */
const createSection = ({ id }) =>
  el(
    "section",
    { class: "state-view", "data-view": id },
    el("h2"),
    svg("svg", { role: "group", preserveAspectRatio: "xMinYMin" }),
    el(
      "div",
      { class: "sv-foot" },
      el("p", { class: "sv-legend" }, el("span"), el("span"), el("span", { class: "sv-hint" })),
      el("button", { type: "button", class: "sv-switch" }, "Other table"),
    ),
    el("p", { class: "sv-links" }),
    el("p", { class: "sv-stopped" }),
  );
