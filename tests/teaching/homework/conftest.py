import csv
import io
from typing import NamedTuple

import pytest

from protocols.__main__ import main


class Outcome(NamedTuple):
    status: int
    content: bytes
    said: str

    def rows(self, encoding="utf-8-sig", separator=","):
        text = io.StringIO(self.content.decode(encoding), newline="")
        return list(csv.reader(text, delimiter=separator, strict=True))

    def marks(self):
        head, *rows = self.rows()
        return [dict(zip(head, row, strict=True)) for row in rows]


@pytest.fixture
def check(tmp_path, capsysbinary):
    """Runs `check` on a file with this content; a list of rows becomes CSV with a header."""

    def run(challenge, content, *options, before=(), name="answers.csv"):
        if isinstance(content, list):
            text = io.StringIO()
            rows = ([one] if isinstance(one, str) else one for one in content)
            csv.writer(text).writerows([["Name", "Answer"], *(["Ada", *row] for row in rows)])
            content = text.getvalue()
        file = tmp_path / name
        file.write_bytes(content.encode() if isinstance(content, str) else content)
        status = main(["check", *before, challenge, str(file), *options])
        written = capsysbinary.readouterr()
        return Outcome(status, written.out, written.err.decode())

    return run
