"""The files for containers agree with each other and with the code; no engine is needed."""

import os
import re
import shutil
import socket
import subprocess
import sys
from ipaddress import ip_address, ip_network
from pathlib import Path
from string import Template
from typing import Any

import pytest
from ruamel.yaml import YAML

from scripts import local_servers
from tests.support.serving import ROOT, environment
from tests.support.tunnel import free_port

COMPOSE: dict[str, Any] = YAML(typ="safe").load(ROOT / "compose.yaml")
SERVICES: dict[str, Any] = COMPOSE["services"]
WORKERS = ("worker1", "worker2")
COPIED = re.findall(
    r"^COPY (?!--)(\S+) \S+$", (ROOT / "Dockerfile").read_text("utf-8"), re.MULTILINE
)


def variables(name: str) -> set[str]:
    return set(
        re.findall(r"\bPARLEY_[A-Z_]+[A-Z]|\b(?:DATABASE|REDIS)_URL|(?<=[`\"])PORT\b", read(name))
    )


def read(name: str) -> str:
    return (ROOT / name).read_text("utf-8")


def address(service: str) -> str:
    return str(SERVICES[service]["networks"]["back"]["ipv4_address"])


@pytest.mark.slow
def test_what_the_image_holds_is_enough(tmp_path: Path):
    copied = re.findall(r"^COPY (?!--)(\S+) \S+$", read("Dockerfile"), re.MULTILINE)
    kept = {line[1:] for line in read(".dockerignore").splitlines() if line.startswith("!")}
    assert kept == set(copied)
    for name in copied:
        path = ROOT / name
        copy = shutil.copytree if path.is_dir() else shutil.copy
        copy(path, tmp_path / name)
    prepare = "from playground.server import ParleyServer; ParleyServer(0)"
    lab = "import playground.lab.worker, playground.features.lab.celery_app"
    collect = ["manage.py", "collectstatic", "--noinput", "--dry-run"]
    for command in (collect, ["-c", f"{prepare}; {lab}"]):
        url = f"sqlite:///{tmp_path}/none"
        env = environment(tmp_path / "statics", DATABASE_URL=url)
        subprocess.run([sys.executable, *command], cwd=tmp_path, env=env, check=True, timeout=60)


@pytest.mark.parametrize("who", ["cluster", "compose"])
@pytest.mark.slow
def test_nginx_takes_its_configuration(who: str):
    folder = local_servers.short_folder()
    command = local_servers.nginx(folder, "127.0.0.1:21999", ["127.0.0.1:1", "127.0.0.1:2"])
    if who == "compose":
        names = {key: plain(value) for key, value in SERVICES["proxy"]["environment"].items()}
        text = Template(local_servers.NGINX.read_text("utf-8"))
        assert set(re.findall(r"\$\{([A-Z_0-9]+)\}", text.template)) == set(names)
        text = text.safe_substitute(names | {"FOLDER": str(folder)})
        (folder / "nginx.conf").write_text(text, "utf-8")
    tried = subprocess.run([*command, "-t"], capture_output=True, text=True, check=False)
    shutil.rmtree(folder)
    assert tried.returncode == 0, tried.stderr
    assert "[warn]" not in tried.stderr


@pytest.mark.parametrize("scheme", ["http", "https"])
@pytest.mark.slow
def test_the_health_check_of_the_proxy_passes_only_if_it_is_ready(scheme: str, tmp_path: Path):
    with socket.create_server(("127.0.0.1", 0)) as free:
        listen = f"127.0.0.1:{free.getsockname()[1]}"
    command = local_servers.nginx(tmp_path, listen, ["127.0.0.1:1", "127.0.0.1:2"])
    conf = tmp_path / "nginx.conf"
    # A file stands in for the workers' answer.
    text = conf.read_text("utf-8").replace(
        "location / {", f"location = /readyz {{ root {tmp_path}; }} location / {{"
    )
    if scheme == "https":
        key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout parley.key"
        certify = f"openssl req -x509 {key} -out parley.crt -subj /CN=parley.example"
        subprocess.run(certify.split(), cwd=tmp_path, check=True, capture_output=True)
        text = text.replace(f"listen {listen};", "").replace("/run/tls", str(tmp_path))
        text = re.sub(r"# (listen |ssl_)", r"\1", text)
    conf.write_text(text, "utf-8")
    form, *words = SERVICES["proxy"]["healthcheck"]["test"]
    assert form == "CMD-SHELL"
    check = ["sh", "-c", " ".join(words).replace("127.0.0.1:8080", listen)]
    env = {"PATH": os.environ["PATH"]}
    env |= dict.fromkeys(("http_proxy", "https_proxy"), f"http://127.0.0.1:{free_port()}")
    with subprocess.Popen(command) as proxy:
        try:
            local_servers.wait_for((tmp_path / "nginx.pid").exists, "nginx")
            assert subprocess.call(check, env=env) != 0
            (tmp_path / "readyz").touch()
            assert subprocess.call(check, env=env) == 0
        finally:
            proxy.terminate()


def test_one_service_builds_the_image_and_none_pulls_it():
    own = [service for service in SERVICES.values() if service["image"] == "parley"]
    assert sum("build" in service for service in own) == 1
    assert {service.get("pull_policy") for service in own} == {"never"}


def test_the_update_of_the_manual_pulls_every_image():
    manual = read("docs/deployment.md")
    others = {name for name, service in SERVICES.items() if service["image"] != "parley"}
    assert "\ndocker compose build --pull" in manual
    [pulled] = re.findall(r"(?m)^docker compose pull (.+)", manual)
    assert set(pulled.split()) == others
    assert f"docker compose up -d --no-deps --wait {pulled}\n" in manual


def plain(value: str) -> str:
    """What a variable of compose.yaml is where nobody has set it."""
    return re.sub(r"\$\{\w+:-(.*?)\}", r"\1", str(value))


def test_the_proxy_is_the_one_that_is_believed_and_knows_the_workers():
    proxy = SERVICES["proxy"]
    for number, worker in enumerate(WORKERS, 1):
        assert SERVICES[worker]["environment"]["PARLEY_PROXY"] == address("proxy")
        assert proxy["environment"][f"WORKER_{number}"] == f"{address(worker)}:8000"
    assert all(f"$${name}" in proxy["command"][0] for name in proxy["environment"])
    assert COMPOSE["networks"]["back"]["internal"]


def test_docker_gives_no_fixed_address_to_another_container():
    [config] = COMPOSE["networks"]["back"]["ipam"]["config"]
    subnet = ip_network(config["subnet"])
    dynamic = ip_network(config.get("ip_range", subnet))
    assert dynamic.subnet_of(subnet)
    for service in (*WORKERS, "proxy"):
        fixed = ip_address(address(service))
        assert fixed in subnet and fixed not in dynamic


@pytest.mark.parametrize("name", SERVICES)
def test_every_container_drops_its_privileges(name: str):
    service = SERVICES[name]
    assert service["read_only"]
    assert service["cap_drop"] == ["ALL"]
    assert service.get("user", "") in ("postgres", "redis") or name in (
        *WORKERS,
        "lab",
        "migrate",
        "proxy",
    )
    assert re.search(r":\d+(\.\d+)*-alpine$|^parley$", service["image"])
    assert ("ports" in service) == (name == "proxy")


def test_the_documentation_names_every_setting_there_is_and_no_other():
    known = variables("playground/infrastructure/config/environment.py")
    used = variables("compose.yaml") | variables("deploy/example.env")
    of_compose = {"PARLEY_PORT", "PARLEY_OUTER_PROXY", "PARLEY_SCHEME"}
    assert used - known == of_compose
    assert variables("docs/deployment.md") | variables("docs/limits.md") == known | of_compose
    rows = set(re.findall(r"^\| `([A-Z_]+)` \|", read("docs/limits.md"), re.MULTILINE))
    assert rows == known
    example = set(re.findall(r"^(\w+)=", read("deploy/example.env"), re.MULTILINE))
    assert example == set(re.findall(r"\$\{(\w+)", read("compose.yaml")))
