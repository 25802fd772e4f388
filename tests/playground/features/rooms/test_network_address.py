"""The lobby shows no QR code that phones cannot open, and says how to change that."""

import ifaddr
import pytest
from django.test import Client

from playground.features.rooms.network_address import network_advice
from playground.features.rooms.storage import store

ADAPTERS = {
    "lo": "127.0.0.1",
    "docker0": "198.51.100.1",
    "eth0": "169.254.3.4",
    "eth1": ("2001:db8::1", 0, 0),
    "wlan0": "192.0.2.20",
}


@pytest.fixture(autouse=True)
def adapters(monkeypatch: pytest.MonkeyPatch) -> list[ifaddr.Adapter]:
    found = [ifaddr.Adapter(name, name, [ifaddr.IP(ip, 24, name)]) for name, ip in ADAPTERS.items()]
    monkeypatch.setattr(ifaddr, "get_adapters", lambda: found)
    return found


@pytest.mark.parametrize("host", ["localhost", "127.0.0.1", "[::1]"])
def test_the_address_of_a_real_adapter_comes_first(host: str):
    advice = network_advice(f"http://{host}:8001", "::1")
    assert advice == ("http://192.0.2.20:8001", "./dev run 8001", ["192.0.2.20", "198.51.100.1"])


def test_a_machine_without_a_network_gets_a_placeholder(adapters: list[ifaddr.Adapter]):
    del adapters[1:]
    assert network_advice("http://localhost:8000", "127.0.0.1").origin == "http://YOUR-ADDRESS:8000"


def test_another_machine_is_told_no_address():
    assert network_advice("http://localhost:8000", "203.0.113.9").addresses == []


@pytest.mark.django_db(transaction=True)
def test_the_lobby_has_the_command_or_the_qr_code(settings):
    code = store.create("bully/?n=5").row.code

    def lobby() -> str:
        page = Client(headers={"host": "localhost:8000"}).get(f"/room/{code}/host").text
        return page.split('id="lobby"')[1].split("</dialog>")[0]

    assert "PARLEY_LISTEN=0.0.0.0 PARLEY_BASE_URL=http://192.0.2.20:8000 ./dev run 8000" in lobby()
    assert "--public" in lobby()
    assert "QR code" not in lobby()
    settings.BASE_URL = "http://192.0.2.20:8000"
    assert f"QR code of http://192.0.2.20:8000/j/{code}" in lobby()
    assert "PARLEY_LISTEN" not in lobby()
