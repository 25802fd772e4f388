"""The static files of recent releases, in a folder that all workers share.

During an update, a page of one release asks a worker of the other for its files, and an open page
loads some scripts hours later. So each worker adds its release to the archive before it serves a
page, and looks there for files that it does not have. Names contain the hash of the content, so a
name means the same file in every release.
"""

from __future__ import annotations

import json
import logging
import os
import re
import shutil
from pathlib import Path
from typing import Final

from django.conf import settings
from django.core.files import locks
from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_safe
from whitenoise.media_types import MediaTypes

logger = logging.getLogger("parley.server")
RELEASES_KEPT: Final = 10
RELEASE_FOLDERS: Final = "release-" + "[0-9a-f]" * 12
HASHED_NAME: Final = re.compile(r"(\w[\w.-]*/)*\w[\w.-]*\.[0-9a-f]{12}(\.\w+)?", re.ASCII)
IMMUTABLE: Final = "max-age=315360000, public, immutable"
MEDIA_TYPES: Final = MediaTypes()


def add_release(static_root: Path, archive: Path) -> None:
    """Copy the collected files to the archive, and delete the releases that were started longest
    ago. A failure is only logged, because the worker can still serve its own pages.
    """
    try:
        archive.mkdir(parents=True, exist_ok=True)
        with (archive / ".lock").open("a") as lock:
            locks.lock(lock, locks.LOCK_EX)  # workers may start together
            _copy_release(static_root, archive)
            releases = sorted(archive.glob(RELEASE_FOLDERS), key=os.path.getmtime)
            for release in releases[:-RELEASES_KEPT]:
                shutil.rmtree(release)
    except OSError as error:
        logger.warning(
            "The static files were not copied to PARLEY_STATIC_ARCHIVE, "
            "so pages may miss files during an update: %s",
            error,
        )


def _copy_release(static_root: Path, archive: Path) -> None:
    manifest = json.loads((static_root / "staticfiles.json").read_bytes())
    release = archive / f"release-{manifest['hash']}"
    if not release.exists():
        partial = archive / ".partial"  # other workers must not serve half a file
        shutil.rmtree(partial, ignore_errors=True)
        for name in manifest["paths"].values():
            (partial / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(static_root / name, partial / name)
        partial.rename(release)
    os.utime(release)


@require_safe
def archived_file(request: HttpRequest, name: str) -> HttpResponse:
    """A static file of another release. Requests for this release's files do not get here."""
    if settings.STATIC_ARCHIVE and HASHED_NAME.fullmatch(name):
        for release in Path(settings.STATIC_ARCHIVE).glob(RELEASE_FOLDERS):
            try:
                content = (release / name).read_bytes()
            except OSError:
                continue
            headers = {"Content-Type": MEDIA_TYPES.get_type(name), "Cache-Control": IMMUTABLE}
            return HttpResponse(content, headers=headers)
    raise Http404
