// Asks a file server which version of a published folder it has. Only pages/published-check.js may import this,
// so that both stay one bundle.

/** Null if no folder lies there, or if the host does not answer. @param {string} root ends with a slash */
export async function versionAt(root) {
  const response = await fetch(`${root}parley-version.txt`, { cache: "no-cache" }).catch(() => null);
  const text = response?.ok ? (await response.text().catch(() => "")).trim() : "";
  return /^[0-9a-f]+$/.test(text) ? text : null;
}
