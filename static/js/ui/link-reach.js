// Who can open a link, judged by its host. Every place that hands out a link adds `reachWarning`.

/** @typedef {"computer" | "network" | "anywhere"} Reach */

// URL writes every spelling of an IP address in one form, and an IPv4 address inside IPv6 in hexadecimal.
const THIS_COMPUTER = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f\w\w:\w+\])$/;
/** RFC 1918, link-local (RFC 3927), and the shared addresses of RFC 6598, which some VPNs use. */
const PRIVATE_IPV4 =
  /^(?:10\.\d+|172\.(?:1[6-9]|2\d|3[01])|192\.168|169\.254|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$/;
/** Unique local and link-local. */
const PRIVATE_IPV6 = /^\[(?:f[cd]\w\w|fe[89ab]\w):/;
/** A name without a dot, or with an ending that public DNS does not have. */
const PRIVATE_NAME = /^[\w-]+$|\.(?:local|internal|lan|home\.arpa)$/;

/** @param {string} link with scheme and host @returns {Reach} */
export function reachOf(link) {
  const host = new URL(link).hostname.replace(/\.$/, "");
  if (host === "" || THIS_COMPUTER.test(host)) return "computer";
  return [PRIVATE_IPV4, PRIVATE_IPV6, PRIVATE_NAME].some((form) => form.test(host)) ? "network" : "anywhere";
}

/** A sentence, or "" if anybody can open the link. @param {string} link @param {string} [subject] */
export function reachWarning(link, subject = "The link") {
  const place = { computer: "on this computer", network: "in this network", anywhere: "" }[reachOf(link)];
  return place && `${subject} works only ${place}.`;
}

/** What to say after a link was copied. @param {string} link */
export const linkCopied = (link) => `Link copied. ${reachWarning(link, "It")}`.trim();
