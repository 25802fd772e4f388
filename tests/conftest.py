"""What every test may use: the options, the random campaigns' sizes, goldens, a running site."""

import difflib
import gc
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

from protocols import catalogue, forget_source
from tests.support.forked_site import ForkedSite
from tests.support.installed import InstalledParley, wheel_environment
from tests.support.published import PUBLISHED_SAMPLE, publish_for_tests
from tests.support.seeds import SEED
from tests.support.serving import ROOT, SharedSite, Site, once, static_root

pytest_plugins = [
    "tests.support.file_times",
    "tests.support.missing_programs",
    "tests.support.results",
    "tests.support.selection",
]

GOLDEN = Path(__file__).parent / "golden"


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--golden", action="store_true", help="write the golden files anew")


def pytest_configure(config: pytest.Config) -> None:
    # Whitenoise warns of a folder that is not there, and here a warning is an error.
    (ROOT / "var" / "static").mkdir(parents=True, exist_ok=True)
    settings.register_profile(
        "parley",
        deadline=None,
        max_examples=2_000 if config.getoption("long", False) else 100,
        print_blob=True,
        suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large],
        derandomize=not SEED,
        database=None,
    )
    settings.load_profile("parley")
    config.option.hypothesis_seed = SEED or None  # its plugin is configured after this file
    # Hypothesis mixes in the literals of all modules that are imported so far, so the examples
    # would depend on the tests that ran before. It has no setting for that.
    providers._get_local_constants = lambda: providers._local_constants
    # Simulations make many objects and hardly a circle: Python would look for some all the time.
    gc.set_threshold(50_000, 20, 20)


def pytest_collection_finish() -> None:
    gc.freeze()  # thousands of tests, that stay to the end


@pytest.fixture(autouse=True)
def only_the_library_afterwards() -> Iterator[None]:
    """An own protocol stays loaded for the whole process, so it would change the next test."""
    yield
    forget_source()


@pytest.fixture
def scale(request: pytest.FixtureRequest) -> int:
    """By how much a campaign is longer than usual: 1, or 10 in the long soak."""
    return 10 if request.config.option.long else 1


@pytest.fixture
def golden(request: pytest.FixtureRequest) -> Callable[[str, str], None]:
    """`golden("bully/crash.txt", text)`: the text is the file's, or --golden makes it so."""

    def compare(name: str, text: str) -> None:
        path = GOLDEN / name
        if request.config.option.golden:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, "utf-8")
        assert path.exists(), f"{path} is not there: ./dev golden writes it"
        before = path.read_text("utf-8")
        diff = difflib.unified_diff(before.splitlines(), text.splitlines(), name, "now", "", "", 2)
        assert before == text, "\n".join([*diff, "meant? ./dev golden, then read the diff"])

    return compare


@pytest.fixture(scope="session")
def builds(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Where `once` keeps what all test processes share. TEST_BUILDS may name a folder that several
    runs of pytest share."""
    mine = tmp_path_factory.getbasetemp()
    shared = mine.parent if hasattr(request.config, "workerinput") else mine
    folder = Path(os.environ.get("TEST_BUILDS") or shared).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    return folder


@pytest.fixture(scope="session")
def statics(builds: Path) -> Path:
    """The static files under their hashed names, as a deployment has them."""
    return once(builds / "static", static_root)


@pytest.fixture(scope="session")
def installed(
    builds: Path, statics: Path, tmp_path_factory: pytest.TempPathFactory
) -> InstalledParley:
    """Parley from a wheel. Do not change its environment."""
    parley = InstalledParley(wheel_environment(builds), tmp_path_factory.mktemp("home"))
    parley.reuse_compressed_files(statics)
    return parley


@pytest.fixture(scope="session")
def published(builds: Path, pytestconfig: pytest.Config) -> Path:
    """A folder from `parley publish`, which was renamed afterwards. Do not change it."""
    whole = pytestconfig.option.long
    name = "published" if whole else "published-sample"
    return once(builds / name, lambda folder: publish_for_tests(folder, builds, whole=whole))


@pytest.fixture
def unpublished(scale: int) -> frozenset[str]:
    """The protocols that have no stage in `published`: none in the long soak."""
    return frozenset(catalogue()).difference(PUBLISHED_SAMPLE) if scale == 1 else frozenset()


@pytest.fixture(scope="session")
def shared_site(statics: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    site = SharedSite(statics, tmp_path_factory.mktemp("site") / "log")
    yield site
    site.stop()


@pytest.fixture
def site(shared_site: Site) -> Iterator[Site]:
    """A real Daphne on a loopback port. The test fails if it made the server log a complaint."""
    shared_site.forget()
    yield shared_site
    assert not shared_site.complaints(), "the server's log:\n" + shared_site.complaints()


@pytest.fixture
def own_site(statics: Path, tmp_path: Path) -> Iterator[Site]:
    """As `site`, for this test alone, which may kill it and start it again."""
    site = ForkedSite(statics, tmp_path / "site.log")
    yield site
    site.stop()
    assert not site.complaints(), "the server's log:\n" + site.complaints()
