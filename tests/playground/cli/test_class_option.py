"""`parley serve --class`: the address that it finds, what it says, and what the pages show."""

import os
import re
import sys
from pathlib import Path

import ifaddr
import pytest
from django.core.exceptions import ImproperlyConfigured
from django.test import Client

from playground.__main__ import main, parser
from playground.cli.class_option import class_command, class_notice, class_variables
from playground.features.rooms.storage import store
from playground.infrastructure.config import environment, local_network
from playground.infrastructure.security.origin import allowed

ADAPTERS = {
    "lo": "127.0.0.1",
    "docker0": "198.51.100.1",
    "eth0": "169.254.3.4",
    "eth1": ("2001:db8::1", 0, 0),
    "wlan0": "192.0.2.20",
    "eth2": "203.0.113.7",
}


@pytest.fixture(autouse=True)
def adapters(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list[ifaddr.Adapter]:
    monkeypatch.setattr(local_network, "ADAPTER_STATES", tmp_path)
    found = [ifaddr.Adapter(name, name, [ifaddr.IP(ip, 24, name)]) for name, ip in ADAPTERS.items()]
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: found)
    others = {name: text for name, text in os.environ.items() if not name.startswith("PARLEY_")}
    monkeypatch.setattr(os, "environ", others)
    return found


def started(*words: str) -> environment.Environment:
    os.environ.update(class_variables(parser().parse_args(["--class", *words])))
    return environment.read()


@pytest.fixture
def for_class(settings) -> None:
    settings.ENVIRONMENT = started()
    settings.ALLOWED_HOSTS = settings.ENVIRONMENT.hosts


def test_it_listens_everywhere_and_accepts_the_addresses_of_real_adapters():
    os.environ.update(PARLEY_BASE_URL="https://old.example", PARLEY_PUBLIC="https://old.example")
    found = started()
    assert (found.listen, found.base_url, found.proxies) == ("0.0.0.0", "", ())
    assert found.hosts == ["192.0.2.20", "203.0.113.7", "localhost", "127.0.0.1", "[::1]"]


def test_listen_chooses_one_address():
    found = started("--listen", "198.51.100.1")
    assert (found.listen, found.class_addresses) == ("198.51.100.1", ["198.51.100.1"])


@pytest.mark.parametrize(
    ("words", "told"),
    [
        ("--listen 127.0.0.1", "keeps them out"),
        ("--listen [::1]", "keeps them out"),
        ("--listen 192.0.2.99", "192.0.2.20, 203.0.113.7, 198.51.100.1"),
        ("--public https://parley.example", "Choose one"),
    ],
)
def test_options_that_contradict_it(words: str, told: str, capsys):
    assert main(["serve", "--class", *words.split()]) == 2
    assert re.match(f"Parley cannot start: .*{told}", capsys.readouterr().err)


@pytest.mark.parametrize(("kept", "end"), [(1, "try again."), (4, "add --listen 198.51.100.1.")])
def test_without_a_network(adapters: list[ifaddr.Adapter], kept: int, end: str, capsys):
    del adapters[kept:]
    assert main(["--class"]) == 2
    assert re.search(f"found no network.*{end}$", capsys.readouterr().err)


def named(*names: str) -> list[ifaddr.Adapter]:
    """Adapters with the addresses 192.0.2.1, 192.0.2.2 and so on."""
    return [
        ifaddr.Adapter(name, name, [ifaddr.IP(f"192.0.2.{number}", 24, name)])
        for number, name in enumerate(names, 1)
    ]


@pytest.mark.parametrize(
    ("other", "real"),
    [
        *(("nordlynx", "wlx00c0ca"), ("mpqemubr0", "enx0a1b2c"), ("proton0", "usb0")),
        *(("br-5f2c", "br0"), ("cni0", "bond0"), ("ham0", "em1"), ("gpd0", "p2p1")),
        *(("ipsec0", "en0"), ("feth12", "en7"), ("vnic0", "en1")),  # macOS
        *(("loopback0", "eth0"), ("other0", "wifi0")),  # Windows, as WSL names them
    ],
)
def test_students_get_the_address_of_wifi_or_a_cable(adapters, other: str, real: str):
    adapters[:] = named(other, real)
    assert started().class_addresses == ["192.0.2.2"]


@pytest.mark.parametrize(
    ("other", "real"),
    [
        ("Hyper-V Virtual Ethernet Adapter", "Intel(R) Wi-Fi 6 AX201 160MHz"),
        ("VirtualBox Host-Only Ethernet Adapter", "Realtek PCIe GbE Family Controller"),
        ("TAP-Windows Adapter V9", "Microsoft Wi-Fi Direct Virtual Adapter #2"),
    ],
)
def test_windows_names_the_product(adapters, other: str, real: str, monkeypatch):
    monkeypatch.setattr(sys, "platform", "win32")
    adapters[:] = named(other, real)
    assert started().class_addresses == ["192.0.2.2"]
    assert "firewall" in class_notice(["192.0.2.2"], 8000, None)[-1]


def test_an_adapter_of_an_unknown_kind_must_be_chosen(adapters):
    adapters[:] = named("docker0", "cscotun0")
    with pytest.raises(ValueError, match=r"no network.* --listen 192.0.2.1 or --listen 192.0.2.2"):
        started()
    assert started("--listen", "192.0.2.2").class_addresses == ["192.0.2.2"]


def test_an_adapter_that_is_down_does_not_count(adapters, tmp_path: Path):
    states = {"eth0": "down", "wlan0": "up", "usb0": "unknown"}
    adapters[:] = named(*states)
    for name, state in states.items():
        (tmp_path / name).mkdir()
        (tmp_path / name / "operstate").write_text(f"{state}\n")
    assert started().class_addresses == ["192.0.2.2", "192.0.2.3"]


def test_tracebacks_are_not_shown_to_a_network():
    os.environ["PARLEY_DEBUG"] = "1"
    with pytest.raises(ImproperlyConfigured, match="Unset it to use --class"):
        started()


def test_it_says_who_can_connect_and_read():
    join, who = class_notice(["192.0.2.20"], 8001, None)
    assert join == "Students join at http://192.0.2.20:8001/join/"
    assert "Everybody on this network" in who
    told = "\n".join(class_notice(["192.0.2.20", "9.9.9.9"], 8001, Path("/course/solution.py")))
    assert "everybody on this network can read solution.py" in told
    assert "9.9.9.9 is a public address" in told
    assert "teach from http://9.9.9.9:8001/teach/" in told


@pytest.mark.parametrize(
    ("variables", "program", "command"),
    [
        ({}, "bin/parley", "parley serve --class"),
        ({"UV": "uv"}, "bin/parley", "FOLDER/bin/parley serve --class"),
        ({}, "venv/parley", "FOLDER/venv/parley serve --class"),
        ({}, "playground/__main__.py", "python3 -m playground serve --class"),
        ({"PARLEY_DEV_SCRIPT": "dev"}, "playground/__main__.py", "./dev run --class"),
        ({"PARLEY_DEBUG": "1"}, "bin/parley", "PARLEY_DEBUG=0 parley serve --class"),
    ],
)
def test_the_command_starts_parley_as_before(variables, program, command, tmp_path, monkeypatch):
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/parley").touch(0o755)
    os.environ.update(variables, PATH=str(tmp_path / "bin"))
    monkeypatch.setattr(sys, "argv", [str(tmp_path / program)])
    monkeypatch.setattr(sys, "orig_argv", ["python3"])
    assert class_command(parser().parse_args([])) == command.replace("FOLDER", str(tmp_path))


def test_the_command_keeps_the_file_and_the_port(tmp_path: Path):
    (file := tmp_path / "my ring.py").touch()
    options = parser().parse_args(["serve", str(file), "--port", "9000", "--listen", "::1"])
    assert class_command(options).endswith(f" serve '{file}' --port 9000 --class")


def page(path: str, host: str = "localhost:8000", client: str = "127.0.0.1") -> str:
    return Client(headers={"host": host}, REMOTE_ADDR=client).get(path, SERVER_PORT="8000").text


@pytest.mark.django_db(transaction=True)
def test_pages_name_the_command_only_to_this_machine(settings):
    settings.ENVIRONMENT = settings.ENVIRONMENT._replace(class_command="./dev run --class")
    for path in ("/teach/", f"/room/{store.create('bully/?n=5').row.code}/host"):
        assert ">./dev run --class<" in page(path)
        assert "--public" in page(path)
        assert "./dev run" not in page(path, client="203.0.113.9")
    assert "QR code of" not in page(path).split('id="lobby"')[1].split("</dialog>")[0]


def test_a_public_server_has_no_notice(settings):
    assert "Set <code>PARLEY_BASE_URL" in page("/teach/")
    settings.BASE_URL = "https://parley.example"
    assert "Phones cannot" not in page("/teach/")
    assert "Wi-Fi" not in page("/teach/")


@pytest.mark.django_db(transaction=True)
@pytest.mark.usefixtures("for_class")
@pytest.mark.parametrize(
    ("host", "for_phones"),
    [("localhost", "192.0.2.20"), ("[::1]", "192.0.2.20"), ("203.0.113.7", "203.0.113.7")],
)
def test_links_have_an_address_that_phones_reach(host: str, for_phones: str):
    code, origin = store.create("bully/?n=5").row.code, f"http://{for_phones}:8000"
    lobby, teach = (page(path, f"{host}:8000") for path in (f"/room/{code}/host", "/teach/"))
    assert f"QR code of {origin}/j/{code}" in lobby
    assert f'name="parley-origin" content="{origin}"' in page("/bully/", f"{host}:8000")
    assert "Phones cannot" not in lobby + teach
    assert "What if the Wi-Fi blocks phones?" in teach


@pytest.mark.usefixtures("for_class")
@pytest.mark.parametrize(
    ("host", "origin", "let_in"),
    [
        ("192.0.2.20", "192.0.2.20", True),
        ("localhost", "localhost", True),
        ("192.0.2.20", "192.0.2.21", False),
        ("other.example", "other.example", False),
    ],
)
def test_sockets_open_only_from_parleys_pages(host: str, origin: str, let_in: bool):
    headers = [(b"host", f"{host}:8000".encode()), (b"origin", f"http://{origin}:8000".encode())]
    assert allowed({"headers": headers}) is let_in
