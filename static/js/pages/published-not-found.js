// Stands inline in the 404.html of a published folder, so it must import nothing. A host shows that page at any
// address, so the script looks for the folder's root in each directory above.

async function linkToRoot() {
  for (const parts = location.pathname.split("/").slice(0, -1); parts.length > 0; parts.pop()) {
    const root = `${location.origin}${parts.join("/")}/`;
    const response = await fetch(`${root}parley-version.txt`).catch(() => null);
    if (!(response?.ok && /^[0-9a-f]+\s*$/.test(await response.text()))) continue;
    Object.assign(document.getElementById("home") ?? {}, { href: root, hidden: false });
    return;
  }
}

void linkToRoot();
