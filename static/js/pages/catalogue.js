// The front page: shows the server's search results while the visitor types, and keeps the address
// up to date. Without this script, the form and the links load the same addresses as whole pages.
// In a published folder, the script ranks the results itself.
import { onHtmxFailure } from "../connection/htmx-failures.js";
import { listenForImports } from "../import/drop-and-paste.js";
import { linkToHostedRoom } from "../room/hosted-room.js";
import { offeredTour, progressOf } from "../tour/progress.js";
import { copyText } from "../ui/clipboard.js";
import { byId, el, inputById, set, setText } from "../ui/dom.js";
import { rememberOwnLink } from "../ui/own-link.js";
import { publicLink } from "../ui/public-link.js";
import { addressOfPath, lacks } from "../ui/site.js";

const TYPING_PAUSE_MS = 120;
const NOTE_MS = { copied: 5_000, toCopy: 30_000 };
/** More events than the generals' run has: the diagram is complete and does not play. */
const AT_THE_END = "&e=999";
const FAILED = "The search failed. Check your connection, then search again.";

const form = byId("search");
const input = inputById("query");
const results = byId("protocols");
const script = document.getElementById("htmx");
const unfiltered = [...results.children];
const touchScreen = matchMedia("(pointer: coarse)");

listenForImports(document);
if (!lacks("server")) void linkToHostedRoom(byId("opening"));
// Also when Back restores this page from the browser's cache.
window.addEventListener("pageshow", offerTour);
const demoSection = document.getElementById("demo");
if (demoSection) showDemo(demoSection);
/** Settles with htmx, or with undefined if it cannot be loaded. @type {Promise<any>} */
const htmxLoaded = new Promise((resolve) => {
  for (const type of ["load", "error"]) {
    script?.addEventListener(type, () => resolve(/** @type {any} */ (window).htmx));
  }
});
let requestedSearch = location.search;
let requests = 0;
let typingTimer = 0;
let noteTimer = 0;

/** Shows the button of the tour at which the visitor has stopped, or of the next one. */
function offerTour() {
  const cards = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".start")]);
  const tours = cards.map(({ dataset }) => progressOf(dataset.tour ?? "", Number(dataset.steps)));
  const offered = offeredTour(tours) ?? tours[0];
  for (const [place, card] of cards.entries()) {
    card.hidden = tours[place] !== offered;
    if (card.hidden) continue;
    const link = /** @type {Element} */ (card.querySelector("a"));
    const start = place === 0 ? "Start the first tour" : "Start the next tour";
    set(link, { href: `/learn/${offered.name}/${offered.step}` });
    setText(link, offered.done ? "Take the tour again" : offered.step > 1 ? `Continue at step ${offered.step}` : start);
  }
}

/** The demonstration is an embedded run. This page has its link to the stage, and answers its Share button.
 * @param {HTMLElement} demo */
function showDemo(demo) {
  const root = document.documentElement;
  const position = matchMedia("(prefers-reduced-motion: reduce)").matches ? AT_THE_END : "";
  const frame = demo.appendChild(Object.assign(document.createElement("iframe"), {
    title: "A run of the Byzantine generals", src: `${demo.dataset.src}&theme=${root.dataset.theme}${position}`,
  }));
  const copyTheme = () => frame.contentDocument?.documentElement?.setAttribute("data-theme", root.dataset.theme ?? "");
  new MutationObserver(copyTheme).observe(root, { attributeFilter: ["data-theme"] });
  frame.addEventListener("load", () => {
    copyTheme();
    const link = /** @type {HTMLAnchorElement | null} */ (frame.contentDocument?.getElementById("open-stage"));
    if (!link) return;
    const copyAddress = () => set(byId("open-demo"), { href: link.href });
    new MutationObserver(copyAddress).observe(link, { attributeFilter: ["href"] });
    copyAddress();
    byId("open-demo").addEventListener("click", () => rememberOwnLink(link.href));
    frame.contentDocument?.getElementById("demo-share")?.addEventListener("click", () => shareDemo(link.href));
  });
}

/** @param {string} address */
async function shareDemo(address) {
  const link = publicLink(address);
  const isCopied = await copyText(link);
  const { linkCopied } = await import("../ui/link-reach.js"); // the demonstration does not wait for it
  clearTimeout(noteTimer);
  setText(byId("demo-note"), isCopied ? linkCopied(link) : `Copy this link: ${link}`);
  noteTimer = window.setTimeout(() => setText(byId("demo-note"), ""), isCopied ? NOTE_MS.copied : NOTE_MS.toCopy);
}

/** Visitors who never search do not load htmx. */
const loadHtmx = () => script && set(script, { src: script.dataset.src });

/** @param {string} address @returns {Promise<Element[]>} nothing if the request fails */
async function requestResults(address) {
  if (lacks("server")) return (await import("../published/catalogue-filter.js")).filtered(unfiltered, location.search);
  loadHtmx();
  const htmx = await htmxLoaded;
  if (!htmx) location.reload(); // the address already has the search
  // Each answer gets an element of its own, so that a late answer cannot replace a newer one.
  const target = document.body.appendChild(el("div", { hidden: true }));
  onHtmxFailure(target, () => target.replaceChildren());
  await htmx?.ajax("GET", address, { source: target, target });
  target.remove();
  return [...target.children];
}

/** Shows the results that belong to the page's address. */
async function showResults() {
  clearTimeout(typingTimer);
  requestedSearch = location.search;
  requests += 1;
  const request = requests;
  const sections = await requestResults(`/${requestedSearch}`);
  if (request !== requests) return;
  if (sections.length === 0) sections.push(el("section", { class: "found" }, el("h2", {}, FAILED)));
  results.replaceChildren(...sections);
  const headings = [...results.querySelectorAll(".found h2, #all")];
  setText(byId("announcement"), headings.map((heading) => heading.textContent).join(". "));
}

function searchTyped() {
  const q = input.value.trim();
  const address = addressOfPath(q ? `/?${new URLSearchParams({ q })}` : "/");
  // Back leads to the list of all protocols, not through every letter.
  if (q && !location.search) history.pushState(null, "", address);
  else history.replaceState(null, "", address);
  return showResults();
}

function searchAddress() {
  input.value = new URLSearchParams(location.search).get("q") ?? "";
  return showResults();
}

function focusResults() {
  results.focus({ preventScroll: true });
  results.querySelector("h2")?.scrollIntoView({ block: "nearest" });
}

input.addEventListener("focus", loadHtmx);
byId("to-search").addEventListener("click", (event) => {
  event.preventDefault();
  input.focus();
});
if (location.hash === "#query") input.focus(); // from another page's header
input.addEventListener("input", () => {
  clearTimeout(typingTimer);
  typingTimer = window.setTimeout(searchTyped, TYPING_PAUSE_MS);
  if (touchScreen.matches) form.scrollIntoView(); // the keyboard would cover the results
});
form.addEventListener("submit", async (event) => {
  event.preventDefault();
  await searchTyped();
  if (touchScreen.matches) focusResults(); // closes the keyboard
});
byId("catalogue").addEventListener("click", async (event) => {
  const link = /** @type {Element} */ (event.target).closest("a[data-search]");
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  event.preventDefault();
  history.pushState(null, "", link.getAttribute("href"));
  if (link.id === "clear") input.focus();
  await searchAddress();
  if (document.activeElement !== input) focusResults();
});
window.addEventListener("popstate", () => {
  if (location.search !== requestedSearch) searchAddress();
});
// The visitor may have typed before this script ran.
if (input.value !== input.defaultValue) searchTyped();
else if (lacks("server") && location.search) searchAddress();
