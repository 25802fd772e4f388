// Fits the account into the side panel. If it is too long, it leaves out the details of older faults, then the detail
// and the first reactions of the newest one, and scrolls by whole lines. To keep a cause in sight, it also takes the
// room that the state view does not use, and leaves out other faults. “More” gives it all room of the state view.
import { frameAfter } from "../../player/playback.js";
import { byId, set, setText, show } from "../../ui/dom.js";

/** Boxes are measured in whole pixels. */
const ROUNDING_PX = 1;
/** The causes, and all faults of a scenario that has no problem yet. */
const NEEDED = '[data-needed], [data-as-opened] > [data-tint="none"] > [data-sort="fault"]';
/** What is left out first. The last reaction stays if nothing follows it. A traitor's detail says whether it has lied. */
const DISPENSABLE = [
  '[data-newest="row"]:not([data-changes^="traitor:"]) .account-detail',
  '[data-sort="outcome"]:has(~ .account-line)',
  "[data-over]:has(~ .account-line)",
  '[data-needed] ~ [data-sort="fault"]:not([data-needed], [data-newest="row"])',
  // The newest fault stays if it came after the problem, because the user may just have added it.
  '[data-needed] ~ [data-newest="row"]:not([data-needed]):has(~ [data-sort="violation"], ~ [data-sort="problem"])',
  // A cause is never left out. In a scenario, the situation repeats the numbers of the causes.
  '[data-as-opened] [data-needed] ~ [data-sort="violation"] .account-detail',
];

/** @param {HTMLElement} list @returns {() => void} brings the newest fault into view */
export function scrollByWholeLines(list) {
  const more = byId("account-more");
  let isExpanded = false;
  /** So many lines were too long for this height. More lines need no second layout to find that out. */
  let overflow = { count: Infinity, height: 0 };
  const lines = () => /** @type {HTMLElement[]} */ ([...list.children]).filter((line) => line.offsetHeight > 0);
  const bottomOf = (/** @type {HTMLElement} */ line) => line.offsetTop + line.offsetHeight;

  function hideCutLines() {
    const { scrollTop, clientHeight } = list;
    const isCut = (/** @type {HTMLElement} */ line) =>
      line.offsetHeight <= clientHeight &&
      (line.offsetTop < scrollTop - ROUNDING_PX || bottomOf(line) > scrollTop + clientHeight + ROUNDING_PX);
    const all = lines();
    const cut = all.filter(isCut);
    for (const line of all) set(line, { "data-outside": cut.includes(line) });
  }

  /** A cause, an exceeded budget or a button that is out of sight confuses more than a missing detail.
   * @param {number} excess px by which the needed lines are too long @param {HTMLElement} first of those */
  function leaveOut(excess, first) {
    if (excess <= 0) return;
    const parts = DISPENSABLE.flatMap(
      (selector) => /** @type {HTMLElement[]} */ ([...list.querySelectorAll(selector)]),
    );
    let saved = 0;
    const below = parts.filter((part) => (part.closest("li")?.offsetTop ?? 0) >= first.offsetTop);
    /** @type {HTMLElement[]} */
    const chosen = [];
    for (const part of below) {
      if (saved >= excess) break;
      const detail = chosen.find((one) => part.contains(one));
      saved += part.offsetHeight - (detail?.offsetHeight ?? 0);
      chosen.push(part);
    }
    for (const part of chosen) set(part, { "data-left-out": true });
  }

  function showNewest() {
    for (const part of list.querySelectorAll("[data-left-out]")) set(part, { "data-left-out": false });
    set(list, { "data-crowded": false });
    const count = list.children.length;
    if (count === 0) {
      overflow = { count: Infinity, height: 0 };
      return show(more, isExpanded); // measuring would lay out the page once more
    }
    const hasGrown = count > overflow.count && list.clientHeight <= overflow.height;
    if (!hasGrown) set(list, { "data-brief": false });
    const isTooLong = hasGrown || lines().some((line) => bottomOf(line) > list.clientHeight);
    if (!hasGrown) overflow = { count: isTooLong ? count : Infinity, height: list.clientHeight };
    set(list, { "data-brief": isTooLong && !isExpanded });
    show(more, isTooLong || isExpanded);
    const all = lines();
    const last = all.at(-1);
    const group = all.find((line) => line.matches(`[data-newest], ${NEEDED}`));
    if (!isExpanded && last && group) {
      const excess = () => bottomOf(last) - group.offsetTop - list.clientHeight;
      set(list, { "data-crowded": excess() > 0 && list.querySelector(NEEDED) !== null });
      leaveOut(excess(), group);
    }
    // The list begins with a fault, so that no effect stands there without its cause.
    // If not even the causes fit, a scenario begins with the first of them, and free play ends with the newest fault.
    const first =
      last &&
      lines().find(
        (line) =>
          line.matches('[data-newest="row"], [data-as-opened] [data-needed]') ||
          (line.dataset.sort === "fault" && bottomOf(last) - line.offsetTop <= list.clientHeight),
      );
    const top = first && last && bottomOf(last) > list.clientHeight ? first.offsetTop : 0;
    list.style.setProperty("--scroll-end", `${top}px`);
    list.scrollTop = top;
    hideCutLines();
  }

  more.addEventListener("click", () => {
    isExpanded = !isExpanded;
    set(more, { "aria-expanded": String(isExpanded) });
    const word = isExpanded ? "Less" : "More";
    setText(more, word);
    set(more, { "aria-label": `${word} about the faults` });
    showNewest();
  });
  list.addEventListener("scroll", hideCutLines, { passive: true });
  // The state view above it comes later, and takes its room from the list.
  new ResizeObserver(() => frameAfter(showNewest, 0)).observe(list);
  return showNewest;
}
