/**
 * The texts of a node on the map: its title, in the disc where it fits, and its caption beside the
 * disc. A caption has room for the longest status of the run, so that nodes stay where they are.
 * Lengths are in em of the map's font.
 *
 * @typedef {(text: string) => number} Measure the width of a bold text, in em
 * @typedef {{w: number, h: number}} Size
 */

/** The status is larger than its detail; see map.css. */
const STATUS_EM = 1.15;
const LINE = 1.2;
const WIDTH_EM = { least: 5.5, usual: 8 };
/** Crash and the traitor switch are as large as in the diagram, whatever the font; see map.css. */
export const CONTROLS_PX = { w: 126, h: 30 };
/** A title in a disc is no smaller, in px. */
const TITLE_MIN_PX = 12;
/** Shares of a disc's radius: the size of a short title and of a longer word, and how wide either may be. */
const IN_DISC = { short: 0.68, word: 0.4, shortWidth: 1.4, wordWidth: 1.7, twoLinesWidth: 1.58 };
const SHORT_CHARS = 3;
/** Any node may have this status, whatever its protocol says. */
const DOWN = { name: "no power", detail: "since tick 00" };

/** A title as lines in a disc of radius `r` px, such as “Replica” above a large “2”; null if it does not fit.
 * @param {string} title @param {number} r @param {Measure} measure
 * @returns {{text: string, px: number}[] | null} */
export function titleInDisc(title, r, measure) {
  const at = title.lastIndexOf(" ");
  const parts = at < 0 ? [title] : [title.slice(0, at), title.slice(at + 1)];
  const lines = parts.map((text, index) => {
    const short = text.length <= SHORT_CHARS && index === parts.length - 1;
    const [size, width] = short
      ? [IN_DISC.short, IN_DISC.shortWidth]
      : [IN_DISC.word, parts.length > 1 ? IN_DISC.twoLinesWidth : IN_DISC.wordWidth];
    return { text, px: Math.min(Math.max(size * r, TITLE_MIN_PX), (width * r) / measure(text)) };
  });
  return lines.every(({ px }) => px >= TITLE_MIN_PX) ? lines : null;
}

/** A text broken at its spaces. @param {string} text @param {number} width @param {Measure} measure */
export function wrapped(text, width, measure) {
  /** @type {string[]} */
  const lines = [];
  for (const word of text.split(" ").filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && measure(longer) <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** The room that the statuses of each node's role need, without title and control.
 * @param {import("../types.js").Trace} trace @param {Measure} measure @returns {Map<string, Size>} by node */
export function statusSizes({ header, events }, measure) {
  const roleOf = new Map(header?.nodes.map(({ id, role }) => [id, role]));
  const statuses = new Map([...roleOf.values()].map((role) => [role, new Map([["", DOWN]])]));
  for (const { node, status } of events) {
    if (status) statuses.get(roleOf.get(node ?? "") ?? "")?.set(`${status.name}\n${status.detail}`, status);
  }
  const sizes = new Map([...statuses].map(([role, all]) => [role, sizeFor([...all.values()], measure)]));
  return new Map([...roleOf].map(([id, role]) => [id, /** @type {Size} */ (sizes.get(role))]));
}

/** @param {{name: string, detail: string}[]} statuses @param {Measure} measure @returns {Size} */
function sizeFor(statuses, measure) {
  const parts = statuses.map(({ name, detail }) => [
    { text: name, em: STATUS_EM },
    { text: detail, em: 1 },
  ]);
  const widths = parts
    .flat()
    .flatMap(({ text, em }) => [
      Math.min(em * measure(text), WIDTH_EM.usual),
      ...text.split(" ").map((word) => em * measure(word)),
    ]);
  const w = Math.ceil(widths.reduce((one, other) => Math.max(one, other), WIDTH_EM.least));
  const heights = parts.map((lines) =>
    lines.reduce((sum, { text, em }) => sum + em * LINE * wrapped(text, w / em, measure).length, 0),
  );
  return { w, h: heights.reduce((one, other) => Math.max(one, other)) };
}

/** The texts of a caption. @param {Size} status @param {string} title empty if the disc has it
 * @param {Measure} measure @returns {Size} */
export function captionSize(status, title, measure) {
  const w = Math.max(status.w, ...title.split(" ").map(measure));
  return { w, h: status.h + LINE * wrapped(title, w, measure).length };
}
