// Opens the run in a dropped or pasted file or text. The browser reads it; nothing is uploaded.
import { request } from "../connection/request.js";
import { showProblem } from "../ui/modal.js";
import { linksIn, textOfFile } from "./find-links.js";

const FILE_MAX_MB = 50;
const LINKS_TRIED_MAX = 8;
const ALLOWED = "Parley opens the PNG, GIF, SVG and JSON files that it wrote, and any text that contains a link to a run.";
const LOST_LINK = "A screenshot has no link inside, and clipboards, chat programs and image editors remove it. Drop the original file.";

/** @param {File | undefined} file @param {string[]} texts the same text in several formats
 * @param {Location} location */
export async function openImported(file, texts, location) {
  try {
    const contents = [...(file ? [await read(file)] : []), ...texts];
    const path = await firstRun(contents.flatMap(linksIn), location.host);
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
