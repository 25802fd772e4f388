// Opens the run or lesson in a dropped or pasted file or text. Only a lesson is sent to the server.
import { request } from "../connection/request.js";
import { encodeSource } from "../editor/source-link.js";
import { looksLikeLesson, lessonLinkIn, ownLessonPath } from "../lesson/link.js";
import { rememberInTab } from "../ui/dom.js";
import { showProblem } from "../ui/modal.js";
import { linksIn, textOfFile } from "./find-links.js";

const FILE_MAX_MB = 50;
const NAME_MAX_CHARS = 60;
const LINKS_TRIED_MAX = 8;
const ALLOWED = "Parley opens the PNG, GIF, SVG and JSON files that it wrote, a protocol in a .py file, a lesson in Markdown, and any text that contains a link to a run.";
const LOST_LINK = "A screenshot has no link inside, and clipboards, chat programs and image editors remove it. Drop the original file.";

/** @param {File | undefined} file @param {string[]} texts the same text in several formats
 * @param {Location} location */
export async function openImported(file, texts, location) {
  try {
    if (file && /\.py$/i.test(file.name)) return go(await editorPath(file), location);
    const contents = [...(file ? [await read(file)] : []), ...texts];
    if (looksLikeLesson(contents[0] ?? "")) return go(await ownLessonPath(contents[0]), location);
    const path = lessonLinkIn(contents.join("\n"), location.host) ?? await firstRun(contents.flatMap(linksIn), location.host);
    if (path) return go(path, location);
    showProblem(`There is no run in ${file ? `“${file.name}”` : "this text"}`,
      ALLOWED, ...(file?.type.startsWith("image/") ? [LOST_LINK] : []));
  } catch (error) {
    showProblem(`Parley could not open ${file ? `“${file.name}”` : "this link"}`, /** @type {Error} */ (error).message);
  }
}

/** @param {File} file */
async function read(file) {
  const megabytes = Math.ceil(file.size / 1e6);
  if (megabytes > FILE_MAX_MB) throw new Error(`The file has ${megabytes} MB. Parley reads up to ${FILE_MAX_MB} MB.`);
  return textOfFile(new Uint8Array(await file.arrayBuffer()));
}

/** The editor with this file. A file with the name of a library protocol is compared with that one.
 * @param {File} file */
async function editorPath(file) {
  // Browsers add " (1)" to the name of a second download.
  const words = file.name.toLowerCase().replace(/(?: ?\(\d+\))?\.py$/, "").normalize("NFKD").replace(/\p{M}/gu, "").match(/[a-z0-9]+/g);
  const name = words?.join("_").slice(0, NAME_MAX_CHARS) ?? "protocol";
  const main = `library/${name}.py`;
  const text = (await read(file)).replace(/\r\n?/g, "\n");
  const encoded = await encodeSource({ main, files: { [main]: text } });
  if (/^EXERCISE\b/m.test(text)) return `/exercises/own/#src=${encoded}`;
  const page = await firstRun([{ host: "", path: `/${name.replaceAll("_", "-")}/edit/` }], "") ?? "/new/";
  rememberInTab(`parley.draft:${page}`, encoded); // so that the editor does not call it somebody else's link
  return `${page}#src=${encoded}`;
}

/** The path of the first link whose protocol this server has.
 * @param {import("./find-links.js").Link[]} links @param {string} ownHost */
async function firstRun(links, ownHost) {
  const isForeignShortLink = (/** @type {typeof links[0]} */ { host, path }) => /^\/s\//i.test(path) && host !== ownHost;
  for (const { path } of links.filter((link) => !isForeignShortLink(link)).slice(0, LINKS_TRIED_MAX)) {
    try {
      // Without the query, which may be private if the link belongs to another site.
      await request(path.split(/[?#%]/)[0], { method: "HEAD" });
      return path;
    } catch (error) {
      if (/** @type {Error} */ (error).cause !== 404) throw error;
    }
  }
  const short = links.find(isForeignShortLink);
  if (short) throw new Error(`Only ${short.host} knows where this short link leads. Open it in a new tab.`);
  return null;
}

/** A browser does not load the page again if only the fragment differs.
 * @param {string} path @param {Location} location */
function go(path, location) {
  const samePage = path.startsWith(`${location.pathname}${location.search}#`);
  location.assign(path);
  if (samePage) location.reload();
}
