// Does to a page what Chrome's translation does: each text node, also each later one, becomes two nested <font>
// elements. `translator.fallbacks` counts the texts that come back in English where their translation stood.
(() => {
  const originals = new WeakMap();
  const fallbacks = {};
  let standing = new Set();

  const placeOf = (node) =>
    `#${node.parentElement.closest("[id]")?.id} ${node.parentElement.localName}.${node.parentElement.className}`;

  function englishNodes() {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const nodes = [];
    while (walker.nextNode()) nodes.push(walker.currentNode);
    return nodes.filter(
      (node) => /[a-z]{2}/i.test(node.data) && !node.parentElement.closest("font, script, style, svg, textarea"),
    );
  }

  /** A piece of a sentence is another text if the rest of the sentence has changed. */
  const sentenceOf = (element) =>
    [...element.childNodes].map((node) => originals.get(node) ?? node.data ?? "").join("|");
  const keyOf = (node) =>
    node.parentElement.matches(".term, .unbroken")
      ? keyOf(node.parentElement)
      : `${placeOf(node)}: ${sentenceOf(node.parentElement)}`;
  const translated = () => [...document.querySelectorAll("font")].filter((font) => originals.has(font)).map(keyOf);

  function translate() {
    const english = englishNodes();
    const staying = new Set(translated());
    for (const key of new Set(english.map(keyOf))) {
      if (standing.has(key) && !staying.has(key)) fallbacks[key] = (fallbacks[key] ?? 0) + 1;
    }
    for (const node of english) {
      const [outer, inner] = [document.createElement("font"), document.createElement("font")];
      inner.append(`«${node.data}»`);
      outer.append(inner);
      originals.set(outer, node.data);
      node.replaceWith(outer);
    }
    standing = new Set(translated());
    observer.takeRecords();
  }

  const observer = new MutationObserver(translate);
  observer.observe(document.body, { subtree: true, childList: true });
  translate();
  window.translator = { fallbacks };
})();
