// The host chooses another protocol, or opens a link to a run, and the class comes along.
import { takeRunForHostedRoom } from "./hosted-room.js";
import { keepWords } from "./kept-words.js";
import { isOpen, isPlayed } from "./state.js";
import { request } from "../connection/request.js";
import { readFragment } from "../player/opening-position.js";
import { notesIn } from "../text/link-notes.js";
import { confirmThen } from "../ui/confirm-dialog.js";
import { byId } from "../ui/dom.js";
import { showAddressesWith } from "../ui/open-address.js";

/** @typedef {import("./types.js").Place} Place */
/** @typedef {import("./types.js").Run} Run */

/** The commands that end what the class is doing and show the run, in an order that the server allows.
 * @param {Pick<Place, "state" | "game">} place @param {Run} run
 * @returns {import("../connection/reconnecting-socket.js").What[]} */
function commandsToSwitch({ state, game }, { scenario, count, game: waits = false }) {
  const question = isPlayed(state) ? null : state?.question; // the vote of a game ends with the game
  return [
    ...(question ? [{ phase: { question: question.number, to: "done" } }] : []),
    ...(game || isPlayed(state) ? [{ endgame: true }] : []),
    ...(state?.lesson ? [{ lesson: "" }] : []),
    ...(waits ? [{ lobby: true }] : []),
    ...(waits || state?.rules ? [{ rules: waits }] : []),
    { show: { scenario, playhead: { count, playing: false, speed: 1 } } },
    { gather: true },
  ];
}

/** What a switch would interrupt; empty if nothing. @param {Place["state"]} state */
function interrupted(state) {
  const activity = isPlayed(state) ? "the game" : isOpen(state) && "the open question";
  return [activity, state?.lesson && "the tour"].filter(Boolean).join(" and ");
}

/** @param {Omit<import("./types.js").Parts, "reins">} parts
 * @param {(state: import("./state.js").SplitState) => void} follow puts the room's run on the host's stage */
export function createRunSwitch({ stage, place, socket }, follow) {
  const links = [...byId("protocol-menu").querySelectorAll("a")];
  let switching = false;
  /** The run that was chosen before the host had a seat. */
  let waiting = takeRunForHostedRoom(place.code);

  /** @param {Run} run */
  function choose(run) {
    waiting = place.me ? null : run;
    if (waiting) return;
    const ends = interrupted(place.state);
    const title = linkTo(run.scenario)?.textContent;
    if (!ends) send(run);
    else {
      const text = `This ends ${ends} for everybody.`;
      confirmThen({ title: `Show ${title} to the class?`, text, act: `Show ${title}`, stay: "Cancel" }, () =>
        send(run),
      );
    }
  }

  /** @param {Run} run */
  function send(run) {
    switching = true;
    if (run.words) keepWords(place.code, { words: run.words, after: place.state?.revision });
    for (const command of commandsToSwitch(place, run)) socket.command(command);
  }

  /** The menu's entry for the protocol of a run. @param {string} scenario */
  const linkTo = (scenario) => links.find(({ pathname }) => pathname === `/${scenario.split("?")[0]}`);

  /** @param {string} path @returns {Promise<boolean>} whether it is the address of a run */
  async function open(path) {
    const target = path.startsWith("/s/") ? (await request(path, { method: "HEAD" })).url : path;
    const { pathname, search, hash } = new URL(target, stage.origin);
    const scenario = pathname.slice(1) + search;
    if (place.over || !linkTo(scenario)) return false;
    const { wanted } = readFragment(hash);
    choose({ scenario, count: typeof wanted === "number" ? wanted : 0, words: notesIn(path) });
    return true;
  }

  for (const link of links) {
    link.addEventListener("click", (event) => {
      if (place.over || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      event.preventDefault();
      choose({ scenario: link.pathname.slice(1) + link.search, count: 0 });
    });
  }
  showAddressesWith(open);

  return {
    /** Meanwhile the host's stage still has the old run, and must not tell the room about it. */
    isSwitching: () => switching,
    seated: () => waiting && choose(waiting),
    refused: () => {
      switching = false;
    },
    /** `gather` is the last command. For another protocol, the page has been loaded again before it.
     * @param {import("./state.js").SplitState} state @param {number} [gatheredBefore] */
    hear: (state, gatheredBefore) => {
      if (!switching || state.gathered === gatheredBefore) return;
      switching = false;
      stage.select(null);
      stage.branches.opening(state.scenario);
      follow(state);
    },
  };
}
