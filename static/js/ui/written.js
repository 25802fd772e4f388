// Remembers the texts that Parley has written. A browser's translator replaces them on the page, so the page cannot
// say whether a text has changed, and a text that is written again falls back to English.

/** An element's own texts: one before, between and after its child elements. @typedef {{texts: string[], nodes: Node[]}} Written */

/** @type {WeakMap<Element, Written>} */
const written = new WeakMap();

/** Chrome and Edge put a translation into <font> elements, which Parley never writes. @param {Node} node */
const isTranslation = (node) => node.nodeName === "FONT";

/** The glossary, too, cuts a text into pieces after it was written. @param {Node} node */
const isText = (node) => !(node instanceof Element) || isTranslation(node) || node.classList.contains("term");

/** The child elements, and the nodes of each text around them. @param {Element} element */
function partsOf(element) {
  /** @type {ChildNode[][]} */
  const runs = [[]];
  const children = [];
  for (let node = element.firstChild; node; node = node.nextSibling) {
    if (isText(node)) runs[children.length].push(node);
    else {
      children.push(/** @type {Element} */ (node));
      runs.push([]);
    }
  }
  return { runs, children };
}

/** @param {Node[][]} runs */
const shownTexts = (runs) => runs.map((run) => run.map((node) => node.textContent).join(""));

/** Other nodes than those that were written, unless they are a translation, come from code that wrote the element directly.
 * @param {Element} element @param {Node[][]} runs */
function ownTexts(element, runs) {
  const [last, nodes] = [written.get(element), runs.flat()];
  if (last?.texts.length !== runs.length) return shownTexts(runs);
  const isSame = nodes.length === last.nodes.length && nodes.every((node, at) => node === last.nodes[at]);
  return isSame || nodes.some(isTranslation) ? last.texts : shownTexts(runs);
}

/** Like `textContent`, but as Parley wrote it. @param {Element} element @returns {string} */
export function writtenText(element) {
  const { runs, children } = partsOf(element);
  return ownTexts(element, runs)
    .map((text, at) => text + (children[at] ? writtenText(children[at]) : ""))
    .join("");
}

/** Writes only what has changed. @param {Element} element @param {string} text @returns {boolean} whether it has */
export function writeText(element, text) {
  if (written.get(element)?.texts[0] === text && element.textContent === text) return false;
  const isChanged = writtenText(element) !== text;
  if (isChanged) element.textContent = text;
  if (isChanged || !written.has(element)) noteTexts(element);
  return isChanged;
}

/** @param {Element} element */
function noteTexts(element) {
  const { runs } = partsOf(element);
  written.set(element, { texts: shownTexts(runs), nodes: runs.flat() });
}

/** @param {Element} root */
function noteNew(root) {
  if (!written.has(root)) noteTexts(root);
  for (let child = root.firstElementChild; child; child = child.nextElementSibling) {
    if (!isText(child)) noteNew(child);
  }
}

/** Like `replaceChildren`. @param {Element} root @param {(Node | string)[]} children */
export function writeChildren(root, children) {
  keepTranslations(root, () => root.replaceChildren(...children));
}

/** A new element gets the translation of one that has gone with the same texts. To keep that element instead would
 * keep its listeners. @param {Element} root @param {() => void} replace children of the root, and all its own texts */
export function keepTranslations(root, replace) {
  const translated = translatedIn(root);
  replace();
  noteTexts(root);
  noteNew(root);
  const gone = translated.filter(({ element }) => element === root || !root.contains(element));
  if (gone.length === 0) return;
  for (const element of [root, ...root.querySelectorAll(":not(font, .term)")]) {
    const { runs } = partsOf(element);
    const shown = shownTexts(runs);
    const index = gone.findIndex(
      ({ texts }) => texts.length === shown.length && texts.every((text, at) => text === shown[at]),
    );
    if (index >= 0 && !runs.flat().some(isTranslation)) handOver(gone.splice(index, 1)[0], runs);
  }
}

/** @param {Element} root */
function translatedIn(root) {
  const parents = new Set(
    [...root.querySelectorAll(":not(font) > font")].map((font) => /** @type {Element} */ (font.parentElement)),
  );
  return [...parents]
    .map((element) => {
      const { runs } = partsOf(element);
      return { element, runs, texts: ownTexts(element, runs) };
    })
    .filter(({ element }) => !isText(element));
}

/** The old element gets its English back, because its owner may show it again.
 * @param {{runs: ChildNode[][], texts: string[]}} old @param {ChildNode[][]} runs of the new element */
function handOver(old, runs) {
  for (const [at, [first, ...rest]] of runs.entries()) {
    if (!first || old.runs[at].length === 0) continue;
    old.runs[at][0].before(old.texts[at]);
    first.replaceWith(...old.runs[at]);
    for (const node of rest) node.remove();
  }
}
