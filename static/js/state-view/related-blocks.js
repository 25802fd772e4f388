// What pointing at a block of a Dag shows: its related blocks, the edges between them, and lines that name them.
// During a step, the edges of the ringed blocks are lit.

/** @typedef {import("../wire.js").ViewGroup} ViewGroup */
/** @typedef {Required<import("../wire.js").ViewShapes>} Shapes */
/** @typedef {Shapes["boxes"][number]} Box */
/** @typedef {[colour: Box[5], dashes: Box[9]]} Style */

/** Of the first, second and third set of blocks. They differ without colour too. @type {Style[]} */
const STYLES = [
  ["accent", ""],
  ["hue-0", "4 2"],
  ["hue-3", "2 2"],
];
const DIMMED_BLOCK = 0.3;
const DIMMED_EDGES = 0.15;
const LIT_EDGE_FACTOR = 1.4;
const UNRINGED_EDGES = 0.45;
const RINGED_EDGE_PX = 1.6;
const RING_GAP_PX = 2.5;
const LINE_PX = 13;

/** The groups to add, and the opacity of those that fade. Both are empty unless the key is a block's.
 * @param {Map<string, ViewGroup>} groups @param {string} [pointed]
 * @returns {{added: [string, ViewGroup][], opacities: Map<string, number>}} */
export function relatedBlocks(groups, pointed = "") {
  const sets = groups.get(pointed)?.related?.slice(0, STYLES.length);
  const footer = groups.get("footer");
  if (!sets || !footer) return { added: [], opacities: new Map() };
  const members = sets.map(([, keys]) => new Set(keys));
  const stylesOf = (/** @type {string} */ key) => STYLES.filter((_, at) => members[at]?.has(key));
  const isLit = (/** @type {string} */ key) => key === pointed || stylesOf(key).length > 0;
  const opacities = new Map();
  for (const [key, { at, cell, ends }] of groups) {
    if (ends) opacities.set(key, DIMMED_EDGES);
    else if (cell && !isLit(key)) opacities.set(key, DIMMED_BLOCK);
    else if (at[1] >= footer.at[1]) opacities.set(key, 0); // the names take their place
  }
  const paths = [...groups.values()].flatMap((group) => litEdges(group, isLit, stylesOf));
  const boxes = [...groups].flatMap(([key, group]) => rings(group, stylesOf(key)));
  return {
    opacities,
    added: [
      ["related blocks", { at: [0, 0], shapes: { boxes, paths } }],
      ["related names", { at: footer.at, shapes: names(sets.map(([words]) => words)) }],
    ],
  };
}

/** Lights the edges between ringed blocks, or without any, those from ringed blocks to their parents.
 * watch-view.css gives them the colour of the rings.
 * @param {Map<string, ViewGroup>} groups @param {string[]} ringed @returns {ReturnType<typeof relatedBlocks>} */
export function ringedReferences(groups, ringed) {
  const edges = [...groups].filter(([, { ends }]) => ends);
  const own = edges.map(([, group]) => group).filter(({ ends = [] }) => ringed.includes(ends[0]));
  if (own.length === 0) return { added: [], opacities: new Map() };
  const areJoined = own.some(({ ends = [] }) => ends.slice(1).some((key) => ringed.includes(key)));
  /** @type {Shapes["paths"]} */
  const paths = own.map(({ at, shapes, ends: [, ...parents] = [] }) => {
    const [x = 0, y = 0, all = ""] = shapes?.paths?.[0] ?? [];
    const lit = all.split(/(?=M)/).filter((_, index) => !areJoined || ringed.includes(parents[index]));
    return [at[0] + x, at[1] + y, lit.join(""), "edge", "none", 0, RINGED_EDGE_PX];
  });
  return {
    added: [["ringed references", { at: [0, 0], shapes: { paths } }]],
    opacities: new Map(edges.map(([key]) => [key, UNRINGED_EDGES])),
  };
}

/** One path for each colour. An edge has that of its child, or else that of its parent.
 * @param {ViewGroup} group @param {(key: string) => boolean} isLit @param {(key: string) => Style[]} stylesOf
 * @returns {Shapes["paths"]} */
function litEdges({ at, shapes, ends: [child, ...parents] = [] }, isLit, stylesOf) {
  if (!isLit(child)) return [];
  const [x = 0, y = 0, all = "", , , , width = 0] = shapes?.paths?.[0] ?? [];
  const edges = all.split(/(?=M)/);
  const styles = parents.map((parent) => isLit(parent) && (stylesOf(child)[0] ?? stylesOf(parent)[0]));
  return STYLES.filter((style) => styles.includes(style)).map((style) => {
    const path = edges.filter((_, index) => styles[index] === style).join("");
    return [at[0] + x, at[1] + y, path, style[0], "none", 0, LIT_EDGE_FACTOR * width];
  });
}

/** A block in several sets has a ring for each. @param {ViewGroup} group @param {Style[]} styles @returns {Box[]} */
const rings = ({ at: [x, y], size: [width, height] = [0, 0] }, styles) =>
  styles.map(([colour, dashes], index) => {
    const gap = RING_GAP_PX * (index + 1);
    return [x + width / 2, y + height / 2, width + 2 * gap, height + 2 * gap, "none", colour, 0, 4 + gap, 1.6, dashes];
  });

/** @param {string[]} lines @returns {Pick<Shapes, "boxes" | "texts">} */
function names(lines) {
  const middle = (/** @type {number} */ at) => (lines.length < STYLES.length ? LINE_PX + 4 : LINE_PX) * (at + 0.5);
  return {
    boxes: lines.map((_, at) => [11, middle(at), 15, 9, "none", STYLES[at][0], 0, 3, 1.6, STYLES[at][1]]),
    texts: lines.map((words, at) => [24, middle(at), words, "text", false, "start", 12, 0]),
  };
}
