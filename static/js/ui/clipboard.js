// Writes to the clipboard. Browsers refuse on plain HTTP, and Safari also after a click has ended.

/** Whether it went onto the clipboard. @param {string} text */
export async function copyText(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

/** The same for content that is still loading. @param {Record<string, Promise<Blob>>} contents by media type */
export async function copyWhenLoaded(contents) {
  void Promise.allSettled(Object.values(contents)); // a browser that refuses never handles their errors
  try {
    await navigator.clipboard.write([new ClipboardItem(contents)]);
    return true;
  } catch {
    return false;
  }
}
