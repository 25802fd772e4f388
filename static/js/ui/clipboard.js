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

/** The same for content that is still loading. @param {string} type @param {Promise<Blob>} content */
export async function copyWhenLoaded(type, content) {
  try {
    await navigator.clipboard.write([new ClipboardItem({ [type]: content })]);
    return true;
  } catch {
    return false;
  }
}
