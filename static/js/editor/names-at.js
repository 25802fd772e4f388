// Finds the names that can stand at a place in a protocol's file. It reads lines, not types, so it
// works on unfinished code; a variable has a class only through an annotation, or as `self` or `view`.
import { importedServices } from "./imported-services.js";

/** @typedef {import("../connection/source-files.js").Definition} Definition */

const KERNEL = "protocols.kernel";
const SERVICES = "protocols.services";
/** How far before a name the expression that owns it may begin. */
const OWNER_CHARS_MAX = 200;

/** The classes of the file with their fields and methods. @param {string} text */
function ownDefinitions(text) {
  /** @type {Definition[]} */
  const found = [];
  let owner = "";
  for (const line of text.split("\n")) {
    const common = { module: "", signature: line.trim().replace(/^def |:$/g, ""), doc: "" };
    const [, method, field] = /^ {4}(?:def (\w+)|(\w+): )/.exec(line) ?? [];
    if (/^[\w@]/.test(line)) {
      owner = /^class (\w+)/.exec(line)?.[1] ?? "";
      if (owner) found.push({ ...common, name: owner, owner: "", kind: "class" });
    } else if (owner && (method || field)) {
      found.push({ ...common, name: method ?? field, owner, kind: method ? "function" : "value" });
    }
  }
  return found;
}

/** A class and all its bases, nearest first. @param {Definition[]} known @param {string} name */
function ancestry(known, name) {
  const names = new Set([name]);
  for (const current of names) {
    const signature = known.find((one) => one.kind === "class" && one.name === current)?.signature ?? "";
    const bases = signature.replace(/\[[^[\]]*\]|"[^"]*"/g, "").match(/\b[A-Z]\w*/g) ?? [];
    bases.forEach((base) => names.add(base));
  }
  return [...names];
}

/** @param {Definition[]} known @param {string} before the text up to the place
 * @param {string} owner the expression before the dot */
function classOf(known, before, owner) {
  const last = (/** @type {RegExp} */ pattern) => [...before.matchAll(pattern)].at(-1)?.[1];
  if (owner === "self") return last(/^class (\w+)/gm);
  if (owner === "self.protocol") {
    return known.find((one) => one.kind === "class" && ancestry(known, one.name).includes("Protocol"))?.name;
  }
  if (owner === "view") return "View";
  const name = owner.split(".").at(-1);
  return name && (last(new RegExp(`\\b${name}: ([A-Z]\\w*)`, "g")) ?? name);
}

/** @param {Definition[]} definitions of the authoring interface @param {string} text the file
 * @param {number} at where the name begins @param {string} [related] the other files of its package
 * @returns {Definition[]} each name once */
export function namesAt(definitions, text, at, related = "") {
  const before = text.slice(0, at);
  const namesIn = (/** @type {string} */ module) => definitions.filter((one) =>
    one.kind === "module" ? one.module === `${module}.${one.name}` : one.module === module && !one.owner);
  const importedFrom = /\bfrom ([\w.]+) import (?:\([\w\s,]*|[\w, ]*)$/.exec(before)?.[1];
  if (importedFrom) return namesIn(importedFrom);
  const owner = /([\w.]*)\.$/.exec(before.slice(-OWNER_CHARS_MAX))?.[1];
  if (owner === SERVICES) return namesIn(SERVICES);

  const services = importedServices(`${text}\n${related}`).map((path) => `protocols.${path.replace("/", ".").replace(/\.py$/, "")}`);
  if (services.includes(`${SERVICES}.${owner}`)) return namesIn(`${SERVICES}.${owner}`);
  const imported = definitions.filter(({ module }) => module === KERNEL || services.includes(module));
  const known = [...ownDefinitions(text), ...ownDefinitions(related), ...imported];
  if (owner === undefined) {
    // CodeMirror completes the file's own names. A service's name counts if the file imports it.
    const importedNames = text.match(/^from [\w.]+ import (?:\([\w\s,]*|.*)/gm)?.join().split(/\W+/) ?? [];
    return imported.filter((one) => !one.owner && one.name !== "kernel"
      && (one.module === KERNEL || importedNames.includes(one.name)));
  }
  const className = classOf(known, before, owner);
  const members = className ? ancestry(known, className).flatMap((name) => known.filter((one) => one.owner === name)) : [];
  return members.filter((one, index) => members.findIndex(({ name }) => name === one.name) === index);
}
