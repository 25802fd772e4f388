// The tab that searches for a counterexample: a run that violates a property. The result
// is a scenario like any other. The server searches in another process, so the stage keeps working.
import { createLabSocket } from "../connection/lab-socket.js";
import {
  allowWidening, createAttackForm, faultChoices, progressText, readForm, setMutated, shrunkText,
} from "./counterexample-form.js";
import { isFault } from "../run/account.js";
import { permissions } from "../run/permissions.js";
import { joinUntil } from "../text/live-text.js";
import { button, el, fill, icon, set, setText, show } from "../ui/dom.js";

/** @typedef {import("../connection/lab-socket.js").Attack} Attack */
/** @typedef {import("../connection/lab-socket.js").Finding} Finding */
/** @typedef {import("../connection/lab-socket.js").Progress} Progress */
/** @typedef {import("../connection/lab-socket.js").Shrunk} Shrunk */
/** @typedef {{progress?: Progress, finding?: Finding, shrunk?: Shrunk}} Line */
/** @typedef {{found: Attack, minimal: boolean}} Card */

const MINIMAL = "No counterexample has fewer faults: the search has tried all such runs.";

/** A challenge, a lesson or an exercise is about its own scenario, so the search must keep that.
 * @param {import("../store.js").State} state */
const mayWiden = (state) => permissions(state).repairs;

/**
 * @param {import("../challenges/create-dialog.js").Stage & {open: (text: string) => void,
 *   connect: import("../connection/lab-socket.js").Connect,
 *   seek: (count: number) => void, session: {expect: (count: number) => void}}} stage open: shows another run
 */
export function createAttack(stage) {
  const { store, connect, open, seek, session } = stage;
  let searched = store.get().description;
  let mutated = Boolean(store.get().trace.header?.mutation);
  let parts = createForm();
  /** @type {Card[]} what this question came to, the newest first */
  let cards = [];
  /** @type {Attack | null} one that there may be a smaller one to */
  let best = null;
  /** @type {import("../connection/lab-socket.js").Offer | null} */
  let offer = null;
  /** @type {{[word: string]: any}} the question */
  let asked = {};
  let ended = "";

  const lab = createLabSocket(connect, "a", {
    line: hear,
    said: (sentence) => setText(parts.status, sentence),
    over: (sentence) => rest(sentence || ended),
  });

  /** @param {Line} line */
  function hear({ progress, finding, shrunk }) {
    if (progress) {
      setText(parts.status, progressText(progress));
      if (progress.best?.scenario !== best?.scenario) draw((best = progress.best));
    } else if (finding) {
      ended = finding.said;
      offer = cards.length === 0 && mayWiden(store.get()) ? finding.offer : null;
      keep(finding.found, finding.minimal);
      if (!finding.found) showAnswer();
    } else if (shrunk) {
      ended = shrunkText(shrunk);
      if (shrunk.after < shrunk.before) open(shrunk.scenario);
    }
  }

  /** The run may violate another property before the one that was searched for. @param {Attack} found */
  function openAtViolation({ scenario, told }) {
    open(scenario);
    session.expect(Math.max(...told.map(({ seq }) => seq)) + 1);
  }

  /** Without a new card the status is the answer, and it may be outside the visible part of the panel. */
  function showAnswer() {
    setText(parts.status, ended);
    parts.status.scrollIntoView({ block: "start" });
  }

  /** @param {Attack | null} found @param {boolean} minimal */
  function keep(found, minimal) {
    if (found) cards = [{ found, minimal }, ...cards.filter((one) => one.found.scenario !== found.scenario)];
    draw((best = null));
    if (!found) return;
    openAtViolation(found);
    parts.results.firstElementChild?.scrollIntoView({ block: "start" });
  }

  /** @param {{[command: string]: any}} work */
  function begin(work) {
    ended = "";
    set(parts.find, { disabled: true });
    set(parts.shrink, { disabled: true });
    show(parts.stop, true);
    show(parts.progress, true);
    setText(parts.status, "Starting…");
    lab.start(work);
  }

  /** @param {string} sentence */
  function rest(sentence) {
    set(parts.find, { disabled: null });
    set(parts.shrink, { disabled: null });
    show(parts.stop, false);
    show(parts.progress, false);
    setText(parts.status, sentence);
  }

  /** The same question once more, with another wish. @param {{[word: string]: any}} wish */
  const again = (wish) => begin({ find: { ...asked, ...wish } });

  /** @param {Attack | null} [passing] found, while a smaller one is looked for */
  function draw(passing = best) {
    const shown = passing ? [{ found: passing, minimal: false }, ...cards] : cards;
    fill(parts.results, ...shown.map((card) => cardOf(card, passing ? [] : questions(card))), offer && offerOf(offer));
  }

  /** @param {import("../connection/lab-socket.js").Offer} preset */
  function offerOf({ scenario, title }) {
    return el("div", { class: "attack-offer" },
      el("p", { class: "small muted" }, "A prepared scenario shows this bug."),
      button({ class: "button button-small", "data-key": "offer" }, () => open(scenario), `Open “${title}”`));
  }

  /** What can still be asked of the last attack. @param {Card} card */
  function questions({ found, minimal }) {
    if (found !== cards[0].found) return [];
    const ask = (/** @type {string} */ words, /** @type {object} */ wish) =>
      button({ class: "button button-small", "data-key": words }, () => again(wish), words);
    return [
      !minimal && found.faults > 0 && ask("Find a smaller one", { fewer: found.faults }),
      ask("Find another", { unlike: cards.map((one) => one.found.scenario) }),
    ];
  }

  /** The run on the stage, for others to find. */
  const dare = async () => (await import("../challenges/create-dialog.js")).openCreateDialog(stage);

  /** @param {Card} card @param {import("../ui/dom.js").Child[]} hands */
  function cardOf({ found, minimal }, hands) {
    const [first, ...rest] = found.told;
    const here = store.get().scenario === found.scenario;
    const rows = (here && store.get().trace.accounts.at(-1)?.lines.filter(isFault)) || [];
    const line = (/** @type {import("../connection/lab-socket.js").ToldLine} */ { text, seq }) => el("li", {},
      here && seq >= 0 ? button({ class: "attack-moment" }, () => seek(seq + 1), text) : text);
    return el("article", { class: "attack" },
      el("h3", {}, icon("broken"), first.text),
      found.changed !== "" && el("p", { class: "small attack-changed" }, found.changed),
      minimal && found.faults > 0 && el("p", { class: "small muted" }, MINIMAL),
      el("div", { class: "measure-hands" }, !here && button(
        { class: "button button-small button-main" }, () => openAtViolation(found), "Open this run"),
      here && button({ class: "button button-small create-challenge" }, dare, "Create a challenge"), ...hands),
      // The situation names its causes by these numbers, and this tab covers the account.
      rows.length > 0 && el("ul", { class: "attack-faults", "aria-label": "Faults" }, ...rows.map(({ number, text }) =>
        el("li", {}, el("span", { class: "fault-number" }, number), text))),
      el("ol", { class: "attack-told" }, ...rest.map(line)));
  }

  function createForm() {
    const { description, trace } = store.get();
    const offers = faultChoices(description.menu, trace.report?.budget.tolerated ?? {});
    const created = createAttackForm(description.properties, offers);
    setMutated(created, mutated);
    allowWidening(created, mayWiden(store.get()));
    created.form.addEventListener("submit", (event) => {
      event.preventDefault();
      [cards, offer] = [[], null];
      asked = { scenario: joinUntil(store.get()), ...readForm(parts) };
      draw();
      again({});
    });
    created.stop.addEventListener("click", () => {
      lab.stop();
      keep(best, false);
      rest(cards.length ? "Stopped. What was found stays." : "Stopped.");
    });
    created.shrink.addEventListener("click", () => begin({ shrink: { scenario: joinUntil(store.get()) } }));
    return created;
  }

  // After an edit of the protocol the results are out of date. The form stays if it still fits.
  store.watch(["description"], ({ description }) => {
    if (description === searched) return;
    const [before, now] = [searched, description].map(({ menu, properties }) => JSON.stringify([menu, properties]));
    if (before !== now) parts = createForm();
    [searched, cards, best, offer] = [description, [], null, null];
    lab.stop();
    rest("");
  });
  store.watch(["aim", "offersActions"], (state) => allowWidening(parts, mayWiden(state)));
  store.watch(["trace"], ({ trace: { header, report } }) => {
    if (header && Boolean(header.mutation) !== mutated) {
      [mutated, offer] = [!mutated, null];
      setMutated(parts, mutated);
    }
    const broken = report?.properties.some(({ status }) => status === "violated") ?? false;
    show(parts.own, broken && (header?.do.length ?? 0) > 1);
    draw();
  });
}
