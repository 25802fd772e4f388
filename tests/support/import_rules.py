"""Which folder of Python may import which others. tests/test_house.py applies the tables.

Imports go one way: a folder stands below every row that names it. A single module can be a row
too; `protocols` is the public interface, that is protocols/__init__.py.
The files directly in playground/ may import all of its folders, unless they
have a row of their own. An import under TYPE_CHECKING counts like any other.
"""

from collections.abc import Iterator

from tests.support.house import ROOT, imports, within

# From the bottom up. The standard library is free for all; house.py names what is banned.
COMMON = ("protocols.kernel.common",)
AUTHORING = (*COMMON, "protocols.kernel.authoring")
EXECUTION = (*AUTHORING, "protocols.kernel.scenario", "protocols.kernel.execution")
SIMULATION = (*EXECUTION, "protocols.kernel.simulation")
VIEWS = ("protocols.views.graphics", "protocols.views", "protocols.views.layout")
FACTS = (*SIMULATION, "protocols.story.facts")
READERS = (*FACTS, *VIEWS, "protocols.story.readers")
STORY = (
    *READERS,
    "protocols.story.words",
    "protocols.story.replay",
    "protocols.story.bug",
    "protocols.story.short_version",
    "protocols.story.captions",
    "protocols.story.report",
)
SEARCH = (*SIMULATION, "protocols.search.counterexample")
METHODS = (
    "protocols.search.exhaustive",
    "protocols.search.random_walk",
    "protocols.search.guided",
    "protocols.search.untimed",
)
KERNEL = (*SEARCH, *METHODS, *STORY, "protocols.search")
RUN = ("protocols.kernel.declaration_checks", "protocols.run", "protocols.search.measures")
JOBS = ("protocols.search.analysis", "protocols.search.jobs", "protocols")
GAME = (
    "protocols.teaching.game",
    "protocols.teaching.classroom",
    "protocols.search.explain",
)
OWN_FILES = tuple(
    f"protocols.own_file.{name}"
    for name in ("import_lines", "migration_table", "migration", "original_sources", "shared_files")
)
"""These read a person's files, and load none."""

MAY_IMPORT: dict[str, tuple[str, ...]] = {
    "protocols.operating_system": (),
    "protocols.kernel.common": (),
    "protocols.kernel.authoring": COMMON,
    "protocols.kernel.scenario": AUTHORING,
    "protocols.kernel.execution": AUTHORING,
    "protocols.kernel.simulation": EXECUTION,
    "protocols.views.graphics": (),
    "protocols.views": SIMULATION,
    "protocols.views.layout": (*AUTHORING, *VIEWS[:2]),
    "protocols.story": (),
    "protocols.story.facts": SIMULATION,
    "protocols.story.words": FACTS,
    "protocols.story.readers": (*FACTS, *VIEWS, "protocols.story.words"),
    "protocols.story.replay": READERS,
    "protocols.story.bug": (*READERS, "protocols.story.words"),
    "protocols.story.short_version": (*READERS, "protocols.story.bug"),
    "protocols.story.captions": (
        *READERS,
        "protocols.story.short_version",
        "protocols.story.words",
    ),
    "protocols.story.report": STORY[:-1],
    "protocols.search.counterexample": (*SIMULATION, "protocols.kernel.own_protocols"),
    "protocols.search.exhaustive": SEARCH,
    "protocols.search.random_walk": SEARCH,
    "protocols.search.guided": (*SEARCH, METHODS[1]),
    "protocols.search.untimed": (*SEARCH, METHODS[1], METHODS[2]),
    "protocols.search": (*SEARCH, *METHODS),
    "protocols.kernel.declaration_checks": (*AUTHORING, "protocols.kernel.scenario"),
    "protocols.kernel.own_protocols": (*AUTHORING, "protocols.kernel.declaration_checks"),
    "protocols.own_file.lint": (*SEARCH, *STORY[:-1]),
    "protocols.run": STORY,
    "protocols.search.measures": (*SIMULATION, "protocols.run", "protocols.story.report"),
    "protocols.kernel": AUTHORING,  # what a protocol file may use
    "protocols.frontends.stage": (*KERNEL, *RUN),
    "protocols.exams.diagram": (*SIMULATION, "protocols.kernel"),
    "protocols.pictures": (*KERNEL, *RUN, "protocols.exams.diagram"),
    "protocols.story.glossary": (),
    "protocols.exams.history": (),
    "protocols.teaching.link_fragment": ("protocols.kernel.scenario",),
    "protocols.services": ("protocols.kernel",),
    # Also library/_shared/, which a package imports relatively: see `relative_imports` in house.py.
    "protocols.library": ("protocols.kernel", "protocols.services"),
    "protocols.search.explain": (*KERNEL, *RUN),
    "protocols.teaching.classroom": (*KERNEL, *RUN),
    "protocols.frontends.notebook": (
        *KERNEL,
        *RUN,
        "protocols.kernel.own_protocols",
        "protocols.search.explain",
    ),
    "protocols.teaching.game": (*KERNEL, *RUN),
    "protocols.loader": (
        *KERNEL,
        *RUN,
        "protocols.kernel.own_protocols",
        "protocols.own_file.lint",
        "protocols.exams.diagram",
        "protocols.library",
        *OWN_FILES,
    ),
    "protocols": (
        *KERNEL,
        *RUN,
        *GAME,
        "protocols.story.glossary",
        "protocols.loader",
        "protocols.frontends.notebook",
        "protocols.pictures",
    ),
    "protocols.search.analysis": (*KERNEL, *RUN, "protocols.search.explain", "protocols"),
    "protocols.search.bug_parameters": (*AUTHORING, "protocols"),
    "protocols.search.comparison": (
        *AUTHORING,
        "protocols.kernel.scenario",
        "protocols.library",
        "protocols",
    ),
    "protocols.frontends.reference": ("protocols.kernel", "protocols.services"),
    "protocols.search.undecided": (
        *SIMULATION,
        "protocols.story.words",
        "protocols.library",
    ),
    "protocols.search.jobs": (
        *KERNEL,
        "protocols.search.analysis",
        "protocols.search.undecided",
        "protocols",
    ),
    "protocols.own_file.import_lines": COMMON,
    "protocols.own_file.migration_table": (),
    "protocols.own_file.original_sources": (),
    "protocols.own_file.migration": (*COMMON, *OWN_FILES[:2]),
    "protocols.own_file.shared_files": (*COMMON, OWN_FILES[0]),
    "protocols.own_file": (
        *COMMON,
        *OWN_FILES,
        "protocols.loader",
        "protocols",
    ),
    "protocols.exercises": (
        *COMMON,
        *RUN,
        "protocols.kernel",
        "protocols.search.explain",
        "protocols",
    ),
    "protocols.teaching.lessons": (
        *KERNEL,
        "protocols.search.analysis",
        "protocols.exercises",
        "protocols.frontends.stage",
        "protocols",
    ),
    "protocols.teaching.spreadsheet": (),
    "protocols.teaching.homework": (
        *KERNEL,
        "protocols.teaching.link_fragment",
        *JOBS,
        "protocols.teaching.lessons",
        "protocols.teaching.spreadsheet",
        *OWN_FILES,
    ),
    "protocols.frontends.cli": (
        *KERNEL,
        *RUN,
        *JOBS,
        "protocols.pictures",
        "protocols.teaching.homework",
        "protocols.teaching.link_fragment",
        "protocols.exams.diagram",
        "protocols.own_file",
    ),
    "protocols.frontends.browser": (
        *COMMON,
        *JOBS,
        "protocols.search.bug_parameters",
        "protocols.pictures",
        "protocols.frontends.stage",
    ),
    "protocols.__main__": (
        *KERNEL,
        *JOBS,
        "protocols.frontends.cli",
        "protocols.pictures",
        "protocols.own_file",
        "protocols.teaching.lessons",
    ),
}
for row in ("pictures", "own_file", "frontends.cli", "__main__"):
    MAY_IMPORT[f"protocols.{row}"] += ("protocols.operating_system",)

# The modules of protocols/ that the server and scripts/ may import, beside the public interface.
SERVER_MAY_IMPORT = (
    "protocols.__main__",
    "protocols.frontends.browser",
    "protocols.frontends.cli.arguments",
    "protocols.frontends.cli.output_file",
    "protocols.frontends.cli.progress",
    "protocols.search.bug_parameters",
    "protocols.search.comparison",
    "protocols.exams.diagram",
    "protocols.exercises",
    "protocols.story.glossary",
    "protocols.kernel.common.event_kinds",
    "protocols.kernel.common.fault_words",
    "protocols.kernel.common.pauses",
    "protocols.exams.history",
    "protocols.teaching.classroom",
    "protocols.teaching.homework",
    "protocols.search.jobs",
    "protocols.teaching.lessons",
    "protocols.teaching.link_fragment",
    "protocols.frontends.notebook",
    "protocols.operating_system",
    "protocols.own_file",
    "protocols.pictures",
    "protocols.teaching.game",
    "protocols.frontends.reference",
    "protocols.teaching.spreadsheet",
    "protocols.frontends.stage",
)


def infrastructure(*names: str) -> tuple[str, ...]:
    return tuple(f"playground.infrastructure.{name}" for name in names)


def features(*names: str) -> tuple[str, ...]:
    return tuple(f"playground.features.{name}" for name in names)


BASE = infrastructure("config", "monitoring")
WIRE = "playground.runs.wire"
SOCKETS = (*BASE, *infrastructure("security", "transport"), WIRE)
INFRASTRUCTURE: dict[str, tuple[str, ...]] = {
    "playground.infrastructure": (),
    "playground.infrastructure.body_store": (),
    "playground.infrastructure.child_processes": (),
    "playground.infrastructure.config": (),
    "playground.infrastructure.monitoring": (),
    "playground.infrastructure.static_files": BASE,
    "playground.infrastructure.database": BASE,
    "playground.infrastructure.security": BASE,
    "playground.infrastructure.transport": (*BASE, *infrastructure("security")),
    "playground.infrastructure.long_polling": (*BASE, *infrastructure("security", "transport")),
    "playground.infrastructure.render_pool": (
        *BASE,
        *infrastructure("security", "body_store", "child_processes"),
    ),
}

RUNS = (*SOCKETS, "playground.runs.simulator")
RENDERING = infrastructure("body_store", "render_pool")
DATABASE = ("playground.models", *infrastructure("database"))
ROOMS = (*RUNS, *infrastructure("database"), *features("rooms.model"))
FEATURES: dict[str, tuple[str, ...]] = {
    "playground.features": (),
    "playground.features.stage_socket": RUNS,
    "playground.features.lab": (*SOCKETS, *infrastructure("child_processes")),
    "playground.features.lessons": (*infrastructure("security"), *RENDERING),
    "playground.features.sandbox": (*infrastructure("config", "static_files"), WIRE),
    "playground.features.pages": (*RUNS, *RENDERING, *features("sandbox")),
    "playground.features.pages.catalogue": (*BASE, *infrastructure("security"), *features("pages")),
    "playground.features.history": (*infrastructure("security"), *RENDERING, *features("pages")),
    "playground.features.pictures": (*RUNS, *RENDERING, *features("pages")),
    "playground.features.rooms.model": (*BASE, WIRE),
    "playground.features.rooms.storage": (*BASE, *DATABASE, *features("rooms.model")),
    "playground.features.rooms.live": (*ROOMS, *features("rooms.storage")),
    "playground.features.rooms.session": (*ROOMS, *features("rooms.storage", "rooms.live")),
    "playground.features.rooms": (
        *ROOMS,
        *RENDERING,
        *features("rooms.storage", "rooms.live", "rooms.session", "lessons", "pages"),
    ),
    "playground.features.web_page": (
        *RUNS,
        *RENDERING,
        *infrastructure("static_files"),
        *features("pages", "sandbox"),
    ),
    "playground.features.static_site": (
        *RUNS,
        *infrastructure("static_files"),
        *features("pages", "pages.catalogue", "lessons", "sandbox", "web_page"),
    ),
    "playground.features.short_links": (*RUNS, *DATABASE, *features("rooms.model", "pages")),
}

SERVER: dict[str, tuple[str, ...]] = {
    **INFRASTRUCTURE,
    "playground.runs": (),
    WIRE: (*BASE, *infrastructure("transport")),
    "playground.runs.simulator": (*BASE, *infrastructure("transport"), WIRE),
    **FEATURES,
    "playground.models": (),
    "playground.settings": BASE,
    "playground.lab": (*BASE, *features("lab")),
}
SERVER |= {"playground.urls": tuple(SERVER)}
# `parley FILE` extends the settings and the addresses of the ordinary server.
SERVER |= {"playground.features.watched_file": tuple(SERVER)}
for entry_point in ("playground.asgi", "playground.server", "playground.cli"):
    SERVER |= {entry_point: tuple(SERVER)}
MAY_IMPORT |= {**SERVER, "playground": tuple(SERVER)}
MAY_IMPORT |= {"playground.management": (*SERVER, "playground")}


def row_of(module: str) -> str:
    """The longest name in the table that the module, or a name in it, belongs to."""
    return max((row for row in MAY_IMPORT if within(module, row)), key=len, default="")


def allowed_imports(name: str, text: str) -> list[str]:
    """A file in protocols/ or playground/ imports its own folder and those that its row allows."""
    if not name.endswith(".py") or not name.startswith(("protocols/", "playground/")):
        return []
    mine = row_of(module_of(name))
    return [f"{name} imports {other}" for other in _not_allowed(mine, text)]


def server_imports(name: str, text: str) -> list[str]:
    """Of protocols/, the server imports only the public interface and SERVER_MAY_IMPORT."""
    if not name.endswith(".py") or not name.startswith(("playground/", "scripts/", "manage.py")):
        return []
    parts = [f"protocols.{path.stem}" for path in (ROOT / "protocols").iterdir()]
    return [
        f"{name} imports {module}"
        for module in imports(text)
        if within(module, *parts) and not within(module, *SERVER_MAY_IMPORT)
    ]


def support_imports(name: str, text: str) -> list[str]:
    """Benchmarks, scripts and test helpers import no tests, and test helpers no benchmarks."""
    if not name.endswith(".py") or not name.startswith(
        ("benchmarks/", "scripts/", "tests/support/")
    ):
        return []
    above = ("tests", "benchmarks") if name.startswith("tests/") else ("tests",)
    return [
        f"{name} imports {module}"
        for module in imports(text)
        if within(module, *above) and not within(module, "tests.support")
    ]


def module_of(name: str) -> str:
    """The dotted name of a Python file."""
    return name.removesuffix(".py").removesuffix("/__init__").replace("/", ".")


def _not_allowed(mine: str, text: str) -> Iterator[str]:
    package = mine.partition(".")[0]  # for protocols/ in playground/, see `server_imports`
    own = () if mine == "protocols.library" else (mine,)  # no protocol imports another
    for other in imports(text):
        if within(other, package) and row_of(other) not in (*own, *MAY_IMPORT[mine]):
            yield other


IMPORT_RULES = (allowed_imports, server_imports, support_imports)
