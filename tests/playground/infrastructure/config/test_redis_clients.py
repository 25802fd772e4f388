"""Every client of Redis reads REDIS_URL in the same way, also its certificate's authority."""

import asyncio
import json
import subprocess
import sys
from contextlib import aclosing

import pytest

from playground.features.lab.job_request import write_request
from playground.features.lab.redis_results import RedisResults
from playground.infrastructure.transport.listening import HOST, listen_at
from protocols.search.jobs import Find
from scripts import local_servers
from tests.support.labworkers import LabWorker
from tests.support.serving import ROOT, environment

pytestmark = pytest.mark.slow

PASSWORD, ESCAPED = "a/b;c@d", "a%2Fb;c@d"
CLIENTS = ("results", "wake-ups", "limits", "Celery")
ASK_EVERY_CLIENT = """
import asyncio, django, json
django.setup()
from django.conf import settings
from playground.features.lab.celery_app import app
from playground.features.lab.jobs import the_jobs
from playground.features.rooms.live.wake_ups import wake_ups
from playground.features.rooms.session.rate_limits import SharedLimit

async def ask(client):
    async with client:
        return await client.client_info()

def outcome(ask):
    try:
        return ask()["db"]
    except Exception as error:
        return str(error)

print(json.dumps({
    "results": outcome(lambda: asyncio.run(ask(the_jobs().results.redis))),
    "wake-ups": outcome(lambda: asyncio.run(ask(wake_ups().redis))),
    "limits": outcome(lambda: asyncio.run(ask(SharedLimit(settings.REDIS_URL, 1).redis))),
    "Celery": outcome(lambda: app.connection().channel().client.client_info()),
}))
"""


def free_port():
    with listen_at(HOST, 0) as free:
        return free.getsockname()[1]


@pytest.fixture(scope="module")
def places():
    """Of one Redis with a password, whose certificate is for localhost and signs itself."""
    folder, tcp, tls = local_servers.short_folder(), free_port(), free_port()
    key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout tls.key"
    name = "-subj /CN=localhost -addext subjectAltName=DNS:localhost"
    certify = f"openssl req -x509 {key} -out tls.crt {name}"
    subprocess.run(certify.split(), cwd=folder, check=True, capture_output=True)
    more = f"--bind {HOST} --port {tcp} --tls-port {tls} --requirepass {PASSWORD}"
    more += " --tls-cert-file tls.crt --tls-key-file tls.key --tls-auth-clients no"
    command = [*local_servers.redis(folder), *more.split()]
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL) as server:
        try:
            local_servers.wait_for((folder / "r.sock").exists, "redis-server")
            yield {
                "password": ESCAPED,
                "tcp": f"{HOST}:{tcp}",
                "tls": f"localhost:{tls}",
                "other_name": f"{HOST}:{tls}",
                "socket": folder / "r.sock",
                "authority": f"ssl_ca_certs={folder}/tls.crt",
            }
        finally:
            server.kill()


def run_with(url, folder, *arguments):
    variables = {"DJANGO_SETTINGS_MODULE": "playground.settings", "PARLEY_LAB": "workers"}
    return subprocess.run(
        [sys.executable, *arguments], cwd=ROOT, env=environment(folder, REDIS_URL=url, **variables),
        capture_output=True, text=True, check=False, timeout=60,
    )  # fmt: skip


def outcomes(url, folder):
    """For each client the number of its database, or its error."""
    done = run_with(url, folder, "-c", ASK_EVERY_CLIENT)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


@pytest.mark.soak
@pytest.mark.parametrize(
    "url",
    [
        "rediss://:{password}@{tls}/2?{authority}",
        "rediss://:{password}@{other_name}/2?ssl_cert_reqs=none",
        "redis://{tcp}?db=2&password={password}&health_check_interval=30&socket_keepalive=yes",
        "unix://:{password}@{socket}?db=2&health_check_interval=30&protocol=2",
    ],
)
def test_every_client_reaches_the_same_database(places, url, tmp_path):
    assert outcomes(url.format(**places), tmp_path) == dict.fromkeys(CLIENTS, 2)


@pytest.mark.soak
@pytest.mark.parametrize(
    "url", ["rediss://:{password}@{tls}/2", "rediss://:{password}@{other_name}/2?{authority}"]
)
def test_every_client_refuses_an_unknown_authority_and_another_name(places, url, tmp_path):
    found = outcomes(url.format(**places), tmp_path)
    assert [one for one in CLIENTS if "certificate verify failed" not in str(found[one])] == []


SEND_JOB = """
import django, sys
django.setup()
from playground.features.lab.celery_app import answer
answer.delay("key", sys.argv[1])
"""


@pytest.mark.soak
async def test_a_lab_worker_does_a_job_over_tls(places, tmp_path):
    url = "rediss://:{password}@{tls}/3?{authority}&health_check_interval=30".format(**places)
    request = write_request(Find("two-generals/?r=3", faults={"drop": 1}))
    worker = LabWorker(url, tmp_path / "log")
    try:
        async with aclosing(RedisResults(url)) as results, results.following("key"):
            await asyncio.to_thread(run_with, url, tmp_path, "-c", SEND_JOB, request)
            async with asyncio.timeout(60):
                while b"finding" not in b"".join(await results.lines("key")):  # noqa: ASYNC110
                    await asyncio.sleep(0.1)
    finally:
        worker.end()
    assert "Traceback" not in worker.log.read_text("utf-8")


def test_a_parameter_that_celery_lacks_is_refused_in_one_line(tmp_path):
    url = f"redis://:{ESCAPED}@{HOST}:1/0?socket_read_size=4096"
    done = run_with(url, tmp_path, "-m", "playground.lab.worker")
    assert (done.returncode, done.stderr.count("\n")) == (1, 1)
    assert done.stderr.startswith("Parley cannot start: ") and "socket_read_size" in done.stderr
    assert ESCAPED not in done.stderr
