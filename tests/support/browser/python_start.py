"""Shortens Python's start in the browser, which takes longer than most tests that need it."""

from pathlib import Path

from playwright.sync_api import ElementHandle, Page

from tests.support.serving import ROOT

WITH_STORE = """async (act) => {
    const resultOf = (request) => new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
    });
    const opening = indexedDB.open("parley-sandbox");
    opening.onupgradeneeded = () => opening.result.createObjectStore("snapshots");
    const database = await resultOf(opening);
    const store = database.transaction("snapshots", "readwrite").objectStore("snapshots");
    return resultOf(act(store)).finally(() => database.close());
}"""
"""as static/js/sandbox/snapshot-store.js, which a published folder has only within a bundle"""
DOWNLOAD = f"""async () => {{
    const {{ version, snapshot }} = await ({WITH_STORE})((store) => store.get("python"));
    const link = document.createElement("a");
    Object.assign(link, {{ href: URL.createObjectURL(snapshot), download: "python" }}).click();
    return version;
}}"""
KEEP = f"""async ({{ files: [file] }}, version) => {{
    const kept = {{ version, snapshot: new Blob([await file.arrayBuffer()]) }};
    await ({WITH_STORE})((store) => store.put(kept, "python"));
}}"""
KEEP_NO_FILES = """{
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function ({ download, ...kept }, key) {
        return put.call(this, kept, key);
    };
}"""
COMPILE = """async ({ files: [file] }) => {
    window.python = await WebAssembly.compile(await file.arrayBuffer());
}"""


def save_snapshot(page: Page, folder: Path) -> None:
    """Starts Python in the editor, and saves the snapshot that the page keeps into a new folder."""
    page.goto("new/")
    page.locator("#source-status").get_by_text("No errors").wait_for()
    with page.expect_download() as download:
        version = page.evaluate(DOWNLOAD)
    download.value.save_as(folder / "snapshot")
    (folder / "version").write_text(version, "utf-8")


def load_snapshot(page: Page, folder: Path) -> None:
    """Gives the site at the page's base URL the snapshot from `save_snapshot`.

    The profile never keeps Python's files, so each test can watch, hold or refuse their downloads.
    """
    page.context.add_init_script(KEEP_NO_FILES)
    page.goto("glossary/")
    _field_with(page, folder / "snapshot").evaluate(KEEP, (folder / "version").read_text("utf-8"))


def hold_machine_code(page: Page) -> None:
    """While this page is open, the pages of its process share Python's compiled WebAssembly."""
    _field_with(page, ROOT / "static/vendor/pyodide/pyodide.asm.wasm").evaluate(COMPILE)


def _field_with(page: Page, file: Path) -> ElementHandle:
    """A file field, because megabytes are slow as an argument of `evaluate`."""
    field = page.evaluate_handle(
        "document.body.appendChild(Object.assign(document.createElement('input'), {type: 'file'}))"
    ).as_element()
    assert field
    field.set_input_files(file)
    return field
