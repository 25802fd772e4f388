"""What the server sends for Python in the browser."""

import gzip
import json
import re
import subprocess
import sys
from io import BytesIO
from pkgutil import resolve_name

import pytest
from django.test import Client

from playground.features.sandbox.archive import archive, compiled_sources, package_sources
from playground.features.sandbox.reply_shapes import reply_shapes
from playground.features.sandbox.standard_library import standard_library
from protocols.frontends.browser.requests import FUNCTIONS
from tests.support.serving import ROOT

RUN_WITH_LIBRARY = """
import { PYODIDE_OPTIONS } from "./static/js/sandbox/worker/start-python.js";
import { loadPyodide } from "./static/vendor/pyodide/pyodide.mjs";
const [, stdLibURL, code] = process.argv;
const pyodide = await loadPyodide({ ...PYODIDE_OPTIONS, stdLibURL });
await pyodide.runPythonAsync(code).catch((error) => console.log(error.message));
"""


def unpacked(gzipped: bytes) -> dict[str, bytes]:
    content = BytesIO(gzip.decompress(gzipped))
    return {path: content.read(size) for path, size in json.loads(content.readline())}


def test_the_frame_is_sandboxed_even_if_it_is_opened_directly():
    policy = Client().get("/sandbox/frame.html")["Content-Security-Policy"]
    assert policy.startswith("sandbox allow-scripts; default-src 'none';")
    assert "connect-src" not in policy


def test_only_pages_with_a_sandbox_may_contain_a_frame():
    assert "frame-src 'self'" in Client().get("/new/")["Content-Security-Policy"]
    assert "frame-src" not in Client().get("/bully/")["Content-Security-Policy"]


@pytest.mark.slow
def test_the_archive_is_served_only_under_its_digest():
    response = Client().get(f"/sandbox/archive.{archive().digest}.bin")
    files = unpacked(response.content)
    assert {"library/raft/rules.py", "views/graphics/fonts/widths.json"} <= files.keys()
    assert not [name for name in files if "answers" in name or "/cli/" in name]
    assert Client().get("/sandbox/archive.0123.bin").status_code == 404
    assert Client().get(f"/sandbox/other.{archive().digest}.bin").status_code == 404


def test_the_two_archives_have_each_source_once():
    first, second = unpacked(archive().gzipped), unpacked(compiled_sources().gzipped)
    assert second and not any(first[path] for path in second)
    assert package_sources().items() <= (first | second).items()


def test_bytecode_is_sent_only_with_the_source_that_it_was_made_from(tmp_path, monkeypatch):
    name, source = next(one for one in unpacked(compiled_sources().gzipped).items() if one[1])
    (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
    monkeypatch.setattr("playground.features.sandbox.archive.PACKAGE", tmp_path)

    def compiled(text: bytes) -> int:
        (tmp_path / name).write_bytes(text)
        return sum(path.endswith(".pyc") for path in unpacked(archive.__wrapped__().gzipped))

    assert compiled(source) == compiled(source.replace(b"\n", b"\r\n")) == 1
    assert compiled(source.swapcase()) == 0


@pytest.mark.soak
def test_a_page_without_own_code_has_every_module_that_parley_imports(tmp_path):
    sources = b"".join(package_sources().values()).decode()
    # The template has the text of a file with tests, which the browser never runs.
    sources = sources.replace((ROOT / "protocols/own_file/template.py").read_text("utf-8"), "")
    imports = re.findall(r"^ *((?:from|import) (\w+)[\w.]*(?: import \w+)?)", sources, re.MULTILINE)
    lines = {line for line, top in imports if top in sys.stdlib_module_names and "import " in line}
    assert len(lines) > 50
    library = tmp_path / "library.zip"
    library.write_bytes(gzip.decompress(standard_library(own_code=False).gzipped))
    arguments = ["--input-type=module", "-e", RUN_WITH_LIBRARY, library, "\n".join(sorted(lines))]
    done = subprocess.run(
        ["node", *arguments], check=False, cwd=ROOT, capture_output=True, text=True
    )
    assert (done.returncode, done.stdout) == (0, ""), done.stdout


def test_every_function_of_the_page_exists_and_has_a_shape():
    for name, function in FUNCTIONS.items():
        assert callable(resolve_name(function))
        assert f"{name} result" in reply_shapes()
