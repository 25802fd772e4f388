// Finds the links to runs in a file that Parley wrote, or in any text.

/** @typedef {{host: string, path: string}} Link `host` is empty if the text names none */

const LINK_KEYWORD = "parley-link\0";
/** Mail programs do not wrap shorter lines. */
const WRAPPED_LINE_MIN_CHARS = 60;
const HOST = /(?:https?:\/\/([^\s\/<>"]+)|([\w.-]{1,253}[.:]\w{1,63}(?=\/)))?/.source;
const PAGE = /(?:\/embed)?\/?(compare\/[\w-]+\/[\w-]+\/|s\/[\w-]+|[a-z][\w-]{0,63}(?:\/(?:edit\/)?|(?:\/edit)?(?=\?\w+=|#src=)))(?:run\.\w+|preview\.png)?/.source;
/** Chinese, Japanese and Thai put no spaces around a link. The server reads the wide ～ as a tilde. */
const UNSPACED = "\\u0e00-\\u0e7f\\u3000-\\u9fff\\uac00-\\ud7af\\uff00-\\uff5d";
const START = `(?:^|[\\s<>(\\[{"'“„«‘*_\\x60:=,;|\\ufffd${UNSPACED}]|(?=https?://))`;
const IN_LINK = `[^\\s<>"'|)\\]\\ufffd${UNSPACED}]`;
const LINK = new RegExp(`${START}${HOST}${PAGE}((?:[?#]|%3F)${IN_LINK}*|(?![\\w/-]))`, "gi");
const ANY_PAGE = new RegExp(`${START}${HOST}(?:/embed)?(/[a-z]${IN_LINK}*)`, "gi");
/** What follows the path of a published folder. Without a query it could be any site's page. */
const IN_FOLDER = /(?:embed\/)?(?:compare\/[\w-]+\/[\w-]+\/|exercises\/own\/|[a-z][\w-]{0,63}\/(?:edit\/)?)(?:\?\w+=|%3F\w+%3D|#src=)/.source;
const FOLDER = new RegExp(`(https?://[^\\s/<>"]+/)(?:[^\\s/?#<>"]{1,200}/){0,20}?(?=${IN_FOLDER})`, "gi");
/** A link's title or note, which may quote another address. */
const SENDERS_WORDS = /[#&](?:title|note)=[^\s&"<>]*/g;
const PICTURE_OPTION = /([?&])(?:theme|ticks|events)=[^&#]*/g;

/** The text of a file; of a picture, the link that Parley wrote into it. @param {Uint8Array} bytes */
export function textOfFile(bytes) {
  const raw = new TextDecoder("latin1").decode(bytes); // one character for each byte
  const keyword = raw.indexOf(LINK_KEYWORD);
  if (raw.startsWith("PNG\r\n", 1)) {
    // A tEXt chunk has its length eight bytes before its content.
    return keyword < 16 ? "" : raw.slice(keyword + LINK_KEYWORD.length, keyword + new DataView(bytes.buffer).getUint32(keyword - 8));
  }
  if (raw.startsWith("GIF8")) {
    // A comment is a sequence of blocks, each with its length in the byte before it.
    let comment = "";
    for (let at = keyword - 1; bytes[at]; at += bytes[at] + 1) comment += raw.slice(at + 1, at + 1 + bytes[at]);
    return comment.slice(LINK_KEYWORD.length);
  }
  // Windows PowerShell writes redirected output as UTF-16, and TextDecoder leaves the byte order mark to its caller.
  return new TextDecoder({ ÿþ: "utf-16le", þÿ: "utf-16be" }[raw.slice(0, 2)]).decode(bytes);
}

/** Everything that has the form of a link to a run, those with a query first. The server repairs
 * what chat programs have done to a query. @param {string} text @returns {Link[]} */
export function linksIn(text) {
  const lacksSlash = (/** @type {string} */ page) => !/^s\/|\/$/i.test(page);
  // Many sites have an address such as /orders?id=5, so one without Parley's slash comes later.
  const found = [...searchable(text).matchAll(LINK)].sort((one, other) => Number(lacksSlash(one[3])) - Number(lacksSlash(other[3])));
  const links = found.map(([, host, bareHost, page, rest]) =>
    ({ host: host ?? bareHost ?? "", path: `/${page}${lacksSlash(page) ? "/" : ""}${withoutPictureOptions(rest)}` }));
  const hasQuery = (/** @type {Link} */ { path }) => /\?|%3F|#src=/i.test(path);
  return [...links.filter(hasQuery), ...links.filter((link) => link.host && !hasQuery(link))];
}

/** The addresses of other pages than runs: any with this host, tours and exercises without a host, and exercises
 * that carry their file. @param {string} text @param {string} ownHost @returns {Link[]} */
export function pagesIn(text, ownHost) {
  return [...searchable(text).matchAll(ANY_PAGE)]
    .map(([, host, bareHost, path]) => ({ host: (host ?? bareHost ?? "").toLowerCase(), path: path.replace(/[.,;:!?*_”»’\x60]$/, "") }))
    .filter(({ host, path }) => host === ownHost || (!host && /^\/(?:learn|exercises)\/\w/i.test(path)) || /^\/exercises\/own\/.*#src=/.test(path));
}

/** The link that Parley wrote into an SVG or JSON file. @param {string} text */
export const writtenLink = (text) => /<metadata[^>]*id="parley-link"[^>]*>([^<]*)/.exec(text)?.[1] ?? linkInJson(text);

/** The text without what mail programs and HTML do to links, and without the paths of published folders.
 * @param {string} text */
function searchable(text) {
  const plain = unwrapped(writtenLink(text) ?? text).replace(/&(?:amp;)+/g, "&");
  const withoutWords = plain.replace(SENDERS_WORDS, "");
  const redirects = withoutWords.match(/https?%3A%2F%2F[^\s&"<>]+/gi) ?? []; // as mail filters write links
  return [...redirects.map((one) => new URLSearchParams(`u=${one}`).get("u")), plain].join("\n")
    .replace(/\/index\.html(?=[?#\s]|$)/g, "/").replace(FOLDER, "$1");
}

/** @param {string} rest query and fragment */
function withoutPictureOptions(rest) {
  return rest.replace(PICTURE_OPTION, (_, sign) => (sign === "?" ? sign : "")).replace("&faults=1", "");
}

/** Joins the lines of a link that a mail program has wrapped. @param {string} text */
function unwrapped(text) {
  let joined = "";
  let inLink = false;
  for (const line of text.split(/\r?\n/)) {
    const words = line.replace(/^[>\s]+/, "").trimEnd().split(" ");
    const linkSigns = words.length === 1 ? /[=&~@%\d]|>$/ : /[=&~]/;
    const continues = /** @type {boolean} */ (inLink && linkSigns.test(words[0]) && !/\/[/?]|^\[?\d+:\d\d/.test(words[0]));
    joined += (continues ? "" : "\n") + words.join(" ");
    inLink = line.length >= WRAPPED_LINE_MIN_CHARS && ((continues && words.length === 1) || /\/\?[^>]*$/.test(words[words.length - 1]));
  }
  return joined;
}

/** The run in the JSON of `parley run` or `parley find`. @param {string} text @returns {string | undefined} */
function linkInJson(text) {
  try {
    const json = JSON.parse(text);
    return [json.link, json.finding?.found?.scenario].find((one) => typeof one === "string") ?? linkFromFields(json);
  } catch {
    return undefined; // other JSON is searched like any text
  }
}

/** Files of earlier releases have no link, only its parts. @param {any} run */
function linkFromFields({ protocol, parameters, network: { lo, hi, loss, fifo }, seed, until, do: interventions }) {
  const fields = Object.entries({ ...parameters, seed, net: `${lo}-${hi}`, loss, fifo, until })
    .map(([key, value]) => `${key}=${typeof value === "boolean" ? Number(value) : value}`);
  return `/${protocol}/?${[fields.join("&"), ...interventions].join("&do=")}`;
}
