// Opens the run or lesson in a dropped or pasted file or text. Only what may be a lesson is sent to the server.
import { request } from "../connection/request.js";
import { fetchOriginal } from "../connection/source-files.js";
import { linkWithSource, moduleName, ONE_PYTHON_FILE } from "../editor/link-with-source.js";
import { withSharedFiles } from "../editor/package-files.js";
import { encodeSource } from "../editor/source-link.js";
import { openSavedAnswer } from "../exercises/saved-answer.js";
import { lessonLinkIn } from "../lesson/link.js";
import { rememberInTab } from "../ui/dom.js";
import { showProblem } from "../ui/modal.js";
import { openAddress } from "../ui/open-address.js";
import { publicLink } from "../ui/public-link.js";
import { lacks, siteOrigin } from "../ui/site.js";
import { linksIn, pagesIn, textOfFile, writtenLink } from "./find-links.js";
import { lessonPath } from "./lesson.js";
import { asSlug, protocolNames } from "./protocol-names.js";
import { codeOfSavedPage, linkOfSavedPage } from "./saved-page.js";

const FILE_MAX_MB = 50;
const LINKS_TRIED_MAX = 8;
const ALLOWED = "Parley opens the web pages and the PNG, GIF, SVG and JSON files that it wrote, a protocol in a .py or .zip file, a saved answer to a coding exercise, a tour in Markdown, and any text that contains a link to a run.";
const LOST_LINK = "A screenshot has no link inside, and clipboards, chat programs and image editors remove it. Drop the original file.";
const WITHOUT_CODE = "The page was saved without that code. Open the page itself to play the run, "
  + "or ask its author to save it with “Readers may change the run”.";
const WHOLE_PACKAGE = "Open the .zip that you downloaded, or compress the protocol’s folder to a .zip and open that.";
const NAMES_SHOWN_MAX = 3;

/** @param {File[]} files @param {string[]} texts the same text in several formats
 * @param {Location} location */
export async function openImported(files, texts, location) {
  if (files.length > 1) return refuseSeveral(files);
  const file = files.at(0);
  try {
    if (file && isPython(file) && await openSavedAnswer(pythonText(await read(file), file.name), location)) return;
    if (file && isPython(file)) return await openAddress(await pathOfPython(file), location);
    if (file && /\.zip$/i.test(file.name)) return await openAddress(await pathOfZip(file), location);
    const contents = [...(file ? [textOfFile(await read(file))] : []), ...texts];
    const [text = ""] = contents;
    const saved = linkOfSavedPage(text);
    if (saved !== undefined) return await openAddress(await pathOfSavedPage(saved, text), location);
    if (await openSavedAnswer(text, location)) return;
    const path = (writtenLink(text) === undefined ? await lessonPath(text, file) : null)
      ?? await linkedPath(contents.map((one) => withOwnHost(one, location)), location.host);
    if (path) return await openAddress(path, location);
    showProblem(`There is no run in ${file ? `“${file.name}”` : "this text"}`,
      ALLOWED, ...(file?.type.startsWith("image/") ? [LOST_LINK] : []));
  } catch (error) {
    showProblem(`Parley could not open ${file ? `“${file.name}”` : "this link"}`, /** @type {Error} */ (error).message);
  }
}

/** This site has other names: a folder's begins with its path, and a server may have a public address.
 * @param {string} text @param {Location} location */
function withOwnHost(text, location) {
  const name = publicLink(`${siteOrigin(location)}/`).replace(/^\w+:/, "");
  return text.replaceAll(name, `//${location.host}/`);
}

/** Rejects if the run cannot open here. @param {string} link @param {string} page its HTML */
async function pathOfSavedPage(link, page) {
  const [, slug] = /^\/([\w-]+)\/\?/.exec(link) ?? [];
  if (!slug) throw new Error("The link in this page is damaged. Open the page itself to play the run.");
  const { source, edited } = await codeOfSavedPage(page);
  if (source) return linkWithSource(link, source);
  // Only a protocol of the library has an editor's page. Any other is probably the author's file.
  const isLibrarys = async () => await firstPage([{ host: "", path: `/${slug}/edit/` }], "") !== null;
  if ((await protocolNames()).has(slug) && !(edited && await isLibrarys())) return link;
  throw new Error(`The run needs its author’s own code of the protocol “${slug}”. ${WITHOUT_CODE}`);
}

/** @param {File} file */
const isPython = ({ name }) => /\.py$/i.test(name);

/** @param {File[]} files */
function refuseSeveral(files) {
  const names = files.slice(0, NAMES_SHOWN_MAX).map(({ name }) => `“${name}”`).join(", ");
  const advice = files.some(({ name }) => name === "__init__.py") ? WHOLE_PACKAGE : ONE_PYTHON_FILE;
  showProblem("Parley opens one file at a time",
    `These are ${files.length} files: ${names}${files.length > NAMES_SHOWN_MAX ? " and more" : ""}. Drop only one of them.`,
    ...(files.filter(isPython).length > 1 ? [advice] : []));
}

/** The page that the texts link to, or null. Rejects if a link is Parley's but cannot open on this server.
 * @param {string[]} texts @param {string} ownHost */
export async function linkedPath(texts, ownHost) {
  const links = texts.flatMap(linksIn);
  const path = lessonLinkIn(texts.join("\n"), ownHost) ?? await firstPage(await toRuns(links), ownHost)
    ?? await firstPage(texts.flatMap((text) => pagesIn(text, ownHost)), ownHost);
  if (path) return path;
  const short = links.find((link) => isForeignShortLink(link, ownHost));
  if (short) throw new Error(`Only ${short.host} knows where this short link leads. Open it in a new tab.`);
  if (lacks("server") && links.some((link) => firstPart(link) === "compare")) {
    throw new Error("This site does not have that comparison of two protocols. Open the link in a new tab.");
  }
  // Every link that Parley writes has a seed.
  const run = links.find((link) => /[?&]seed=/.test(link.path) || writtenLink(texts[0]) !== undefined);
  if (run) {
    throw new Error(`The run needs the protocol “${firstPart(run)}”, which this ${lacks("server") ? "site" : "server"} does not have. `
      + "If it is your own protocol, start “parley FILE.py” and open the run there.");
  }
  return null;
}

/** @param {import("./find-links.js").Link} link */
const firstPart = ({ path }) => asSlug(path.split("/")[1]);

/** Without the links that only look alike, such as another site's /privacy/?lang=en.
 * @param {import("./find-links.js").Link[]} links */
async function toRuns(links) {
  const slugs = links.length > 0 ? await protocolNames() : new Set();
  return links.filter((link) => slugs.has(firstPart(link)) || /^\/(?:s|compare)\/|^\/new\/.*src(?:=|%3D)/i.test(link.path));
}

/** @param {File} file */
async function read(file) {
  const megabytes = Math.ceil(file.size / 1e6);
  if (megabytes > FILE_MAX_MB) throw new Error(`The file has ${megabytes} MB. Parley reads up to ${FILE_MAX_MB} MB.`);
  return new Uint8Array(await file.arrayBuffer().catch((cause) => {
    throw new Error("The browser cannot read it. If it is a protocol’s folder, compress it to a .zip and open that.", { cause });
  }));
}

/** @param {Uint8Array} bytes @param {string} name of the file */
function pythonText(bytes, name) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes).replace(/\r\n?/g, "\n");
  } catch (cause) {
    throw new Error(`“${name}” has another encoding. Save it as UTF-8.`, { cause });
  }
}

/** @param {File} file */
async function pathOfPython(file) {
  const name = moduleName(file.name);
  const text = pythonText(await read(file), file.name);
  if (/^from \./m.test(text)) throw new Error(`This file imports other files of its folder. ${WHOLE_PACKAGE}`);
  const main = `library/${name}.py`;
  const files = { [main]: text };
  return /^EXERCISE\b/m.test(text) ? `/exercises/own/#src=${await encodeSource({ main, files })}` : editorPath(name, files);
}

/** A package that has only its __init__.py, and imports no shared file, opens as one file. @param {File} file */
async function pathOfZip(file) {
  const { packageIn } = await import("../editor/source-zip.js");
  const { folder, files } = packageIn(await read(file));
  const name = moduleName(folder || file.name);
  const isService = (/** @type {string} */ path) => path.startsWith("services/");
  const ownPath = (/** @type {string} */ path) => `library/${path.startsWith("_shared/") ? "" : `${name}/`}${path}`;
  const main = `library/${name}.py`;
  const texts = await withSharedFiles({ main, files: Object.fromEntries(
    Object.entries(files).map(([path, bytes]) => [isService(path) ? path : ownPath(path), pythonText(bytes, path)])) }, fetchOriginal);
  const { [ownPath("__init__.py")]: init, ...others } = texts;
  return editorPath(name, Object.keys(others).every(isService) ? { [main]: init, ...others } : texts);
}

/** The editor with these files. With the name of a library protocol, they are compared with that one.
 * @param {string} name of the module @param {Record<string, string>} files */
async function editorPath(name, files) {
  const encoded = await encodeSource({ main: `library/${name}.py`, files });
  const page = await firstPage([{ host: "", path: `/${name.replaceAll("_", "-")}/edit/` }], "") ?? "/new/";
  rememberInTab(`parley.draft:${page}`, encoded); // so that the editor does not call it somebody else's link
  return `${page}#src=${encoded}`;
}

/** @param {import("./find-links.js").Link} link @param {string} ownHost */
const isForeignShortLink = ({ host, path }, ownHost) => /^\/s\//i.test(path) && host !== ownHost;

/** The path of the first link whose page this server has.
 * @param {import("./find-links.js").Link[]} links @param {string} ownHost */
async function firstPage(links, ownHost) {
  for (const { path } of links.filter((link) => !isForeignShortLink(link, ownHost)).slice(0, LINKS_TRIED_MAX)) {
    try {
      // Without the query, which may be private if the link belongs to another site.
      await request(path.split(/[?#%]/)[0], { method: "HEAD" });
      return path;
    } catch (error) {
      if (/** @type {Error} */ (error).cause !== 404) throw error;
    }
  }
  return null;
}
