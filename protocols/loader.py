"""Finds the protocols in library/ and their challenges, loads them, and looks them up by slug.

`use_source` adds a person's own protocols. They come first, and hide those with the same slug.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from difflib import get_close_matches
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from pkgutil import iter_modules
from types import ModuleType
from typing import Any, Final, NamedTuple

from protocols import library
from protocols.exams.diagram import OwnDiagram
from protocols.kernel.authoring.challenge import Challenge
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import mistake_in, shown, source
from protocols.kernel.common.errors import (
    Malformed,
    Misdeclared,
    ProtocolMistake,
    ProtocolWarning,
    Refused,
)
from protocols.kernel.common.source_modules import SHARED, SourceModules, folder_of
from protocols.kernel.declaration_checks import check, check_links, protocol_in
from protocols.kernel.own_protocols import mark_own, own_protocols_in
from protocols.own_file.migration import migrated
from protocols.own_file.shared_files import with_shared_files
from protocols.run import Run
from protocols.story.facts.free_play import first_scenario
from protocols.story.report.protocol_json import describe as _describe

NEAR_MAX = 4  # names of protocols in an answer to somebody who has mistyped one
PREPARED_MAX: Final = 8
"""protocols that `prepare_source` keeps; they count towards the sandbox's limit of memory"""
TOOLS: Final[dict[str, type[Protocol]]] = {OwnDiagram.slug(): OwnDiagram}
"""These have runs and links like a protocol, but the catalogue does not list them."""


@cache
def _files() -> dict[str, str]:
    """The name of each protocol's file by its slug; nothing has to be registered."""
    names = (one.name for one in iter_modules(library.__path__) if one.name != SHARED)
    return {name.replace("_", "-"): name for name in names}


class _Loaded(NamedTuple):
    """What a protocol's file and the file of its challenges define."""

    protocol: type[Protocol]
    challenges: tuple[Challenge, ...]
    about: dict[str, Any]


class _Own(NamedTuple):
    """A person's own files, and their protocols by slug."""

    modules: SourceModules | None
    loaded: dict[str, _Loaded]
    source: tuple[str, dict[str, str]] | None = None


_own = _Own(None, {})
_prepared: dict[str, _Own] = {}


def use_source(main: str, files: Mapping[str, str], *, trial_run: bool = False) -> str:
    """Runs a person's own files in this process, and offers the protocols that `main` defines.

    `files` has the text of each new or edited file by its path, such as `library/lock.py` or
    `services/quorums.py`. If it lacks `main`, `library/raft.py` stands for the package
    `library/raft/`: the one in `files`, which must then be complete, or else the library's.
    The library supplies each file of `library/_shared/` that they import and `files` lacks.
    Code that an earlier release stored is migrated first.
    Returns the slug of the first protocol. A later call replaces them all.
    Raises ProtocolMistake with such a path and a line; the protocols from before then stay.
    With `trial_run`, a mistake in the run of each protocol's first scenario counts too.
    """
    if not (files or trial_run) and main in _prepared:
        _activate(_prepared.pop(main))  # only once, because runs may change its modules
        return own_slugs()[0]
    files = migrated(main, files)
    texts = with_shared_files(main, _with_main(main, files))
    main_file = main if main in texts else f"{folder_of(main)}__init__.py"
    if main_file not in texts:
        raise ProtocolMistake("This file is missing. A package needs it.", main_file, 1)
    modules, before = SourceModules(main, texts), _own
    _activate(before._replace(modules=modules))
    try:
        found = own_protocols_in(import_module(modules.main))
        if main_file not in files:
            _require_imported(files, modules)
        mark_own(found, _files())
        for one in found:
            check(one, [*_files(), *(other.slug() for other in found)])
        loaded = {one.slug(): _described(one) for one in found}
        for one in found if trial_run else ():
            Run(first_scenario(one)).finish().report()
    except (Exception, SystemExit) as error:
        mistake = _mistake(error, main_file)  # reads the new text, so it precedes the next line
        _activate(before)
        raise mistake from error
    _activate(_Own(modules, loaded, (main, with_shared_files(main, files))))
    return found[0].slug()


def _require_imported(edited: Mapping[str, str], modules: SourceModules) -> None:
    """The library's protocol may have stopped using a file that a stored link has edited."""
    imported = {module.__file__ for module in modules.imported()}
    for path, text in edited.items():
        if text and path not in imported:
            said = "The protocol does not import this file, so its edit would have no effect."
            raise ProtocolMistake(f"{said} Copy the edit into the protocol's own files.", path, 1)


def prepare_source(main: str) -> bool:
    """Does the work of a later `use_source(main, {})`, for a snapshot of the browser's Python.

    It runs only the library's code, and offers nothing yet. Returns whether it has added anything.
    """
    if main in _prepared or len(_prepared) >= PREPARED_MAX:
        return False
    with suppress(ProtocolMistake):  # the later call reports it
        use_source(main, {})
        _prepared[main] = _own
        forget_source()
    return main in _prepared


def forget_source() -> None:
    """Undoes `use_source`: only the library is offered."""
    _activate(_Own(None, {}))


def own_slugs() -> tuple[str, ...]:
    """The slugs of the protocols from `use_source`, in the order of their file."""
    return tuple(_own.loaded)


def own_source() -> tuple[str, dict[str, str]] | None:
    """`main` and `files` of the `use_source` that is in effect, with the shared files they need."""
    return _own.source


def own_warnings() -> tuple[ProtocolWarning, ...]:
    """What may make the protocols from `use_source` run wrongly, although they have loaded."""
    from protocols.own_file.lint.all_checks import warnings_for  # noqa: PLC0415 (only own files)

    modules = _own.modules.imported() if _own.modules else []
    protocols = [one.protocol for one in _own.loaded.values()]
    return warnings_for(modules, protocols)


def _activate(own: _Own) -> None:
    global _own  # noqa: PLW0603 (one for the process, like `sys.modules`)
    if _own.modules:
        _own.modules.uninstall()
    if own.modules:
        own.modules.install()
    _own = own


def _with_main(main: str, files: Mapping[str, str]) -> Mapping[str, str]:
    """The files, with the library's protocol of the name `main` if they have none of its files."""
    folder = folder_of(main)
    if main in files or any(path.startswith(folder) for path in files):
        return files
    name = folder.removeprefix("library/").removesuffix("/")
    module = f"{library.__name__}.{name}"
    spec = find_spec(module) if name in _files().values() else None
    if spec is None:
        raise ProtocolMistake(
            "This file is missing, and the library has none of its name.", main, 1
        )
    if not spec.submodule_search_locations:
        return {**files, main: source(module)}
    inner = (one.name for one in iter_modules(spec.submodule_search_locations))
    texts = {f"{folder}{one}.py": source(f"{module}.{one}") for one in inner}
    return {**files, **texts, f"{folder}__init__.py": source(module)}


@contextmanager
def _original_services() -> Iterator[None]:
    """The library's protocols never use an edited service."""
    own = _own
    if not (own.modules and own.modules.edits_services):
        yield
        return
    forget_source()
    try:
        yield
    finally:
        _activate(own)


@cache
def _load(slug: str) -> _Loaded | ProtocolMistake:
    """The protocol of that file, or the first mistake that its author has made."""
    name = _files()[slug]
    spec = find_spec(f"{library.__name__}.{name}")
    file = spec.origin if spec and spec.origin else name
    try:
        with _original_services():
            package = import_module(f"{library.__name__}.{name}")
        protocol = protocol_in(package)
        check(protocol, _files())
        return _described(protocol, *_challenges(package))
    except (Exception, SystemExit) as error:
        return _mistake(error, file)


def _described(
    protocol: type[Protocol],
    challenges: tuple[Challenge, ...] = (),
    module: ModuleType | None = None,
) -> _Loaded:
    """`module` defines the challenges. Raises Misdeclared for a query that is not a scenario."""
    try:
        return _Loaded(protocol, challenges, _describe(protocol, lambda _: protocol, challenges))
    except Refused:
        check_links(protocol, challenges, module)
        raise


def _mistake(error: BaseException, file: str) -> ProtocolMistake:
    return mistake_in(error, file) or ProtocolMistake(str(error), shown(file), 1)


def _challenges(package: ModuleType) -> tuple[tuple[Challenge, ...], ModuleType | None]:
    """The challenges of the protocol in that package, and the module that defines them."""
    if not hasattr(package, "__path__") or not find_spec(".challenges", package.__name__):
        return (), None
    module = import_module(".challenges", package.__name__)
    if not isinstance(getattr(module, "CHALLENGES", None), tuple):
        said = "This file must define `CHALLENGES`, a tuple of challenges."
        raise Misdeclared(said, module, "CHALLENGES")
    return module.CHALLENGES, module


@cache
def _shelf() -> dict[str, type[Protocol]]:
    """Every protocol without a mistake, in the order of the catalogue.

    One without a `shelf` follows the last protocol of its family, or else all others.
    """
    loaded = [found for slug in _files() if isinstance(found := _load(slug), _Loaded)]
    every = sorted((one.protocol for one in loaded), key=lambda one: (one.shelf, one.slug()))
    ordered = [one for one in every if one.shelf != Protocol.shelf]
    for one in (one for one in every if one.shelf == Protocol.shelf):
        ends = (at for at, other in enumerate(ordered, 1) if other.family == one.family)
        ordered.insert(max(ends, default=len(ordered)), one)
    return {one.slug(): one for one in ordered}


def mistakes() -> dict[str, ProtocolMistake]:
    """The protocols that cannot be offered, by slug, each with its author's first mistake."""
    return {slug: found for slug in _files() if isinstance(found := _load(slug), ProtocolMistake)}


def catalogue() -> tuple[str, ...]:
    """The slugs of all protocols, in the order of the catalogue."""
    return tuple(_own.loaded | _shelf())


def get(slug: str) -> type[Protocol]:
    """The protocol with that slug; loads no other.

    Raises Malformed with the most similar slugs, or with the mistake in the protocol's file as its
    cause.
    """
    if own := _own.loaded.get(slug):
        return own.protocol
    if slug in _files():
        found = _load(slug)
        if isinstance(found, ProtocolMistake):
            raise Malformed(found.sentence) from found
        return found.protocol
    if slug in TOOLS:
        return TOOLS[slug]
    if slug not in _shelf():
        near = get_close_matches(slug[:60], catalogue(), NEAR_MAX, cutoff=0.3)
        names = ", ".join(dict.fromkeys((*near, *catalogue()[:NEAR_MAX])))
        known = f"Known: {names} and others, {len(catalogue())} in all."
        raise Malformed(f"There is no protocol “{slug[:60]}”.", known)
    return _shelf()[slug]


def describe(slug: str) -> dict[str, Any]:
    """The protocol as JSON: parameters, roles, messages, strategies, presets, essay."""
    protocol = get(slug)
    found = _own.loaded.get(slug) or (_load(slug) if slug in _files() else None)
    return found.about if isinstance(found, _Loaded) else _describe(protocol, get)


def challenges_of(slug: str) -> tuple[Challenge, ...]:
    """The challenges of that protocol, in the order in which they are shown."""
    get(slug)
    found = _own.loaded.get(slug) or (_load(slug) if slug in _files() else None)
    return found.challenges if isinstance(found, _Loaded) else ()
