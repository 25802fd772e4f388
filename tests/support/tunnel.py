"""An nginx on this machine that ends TLS, as a tunnel does, and a client for it."""

import ssl
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from http.client import HTTPSConnection
from pathlib import Path
from typing import NamedTuple

from playground.infrastructure.transport.listening import listen_at
from scripts import local_servers
from tests.support.short_link_client import Answer

NAME = "tunnel.localhost"  # browsers resolve it to this machine
KEEPS_HOST = {"Host": "$http_host"}
USUAL = KEEPS_HOST | {"X-Forwarded-Proto": "https", "X-Forwarded-For": "$proxy_add_x_forwarded_for"}
CONFIG = """
daemon off; master_process off; pid nginx.pid; error_log stderr crit;
events {{}}
http {{
    access_log off;
    client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
    uwsgi_temp_path uwsgi; scgi_temp_path scgi;
    server {{
        listen 127.0.0.1:{port} ssl;
        ssl_certificate tls.crt; ssl_certificate_key tls.key;
        proxy_http_version 1.1;
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection $http_connection;
        {headers}
        location / {{ proxy_pass http://127.0.0.1:{upstream}; }}
    }}
}}
"""


def free_port() -> int:
    with listen_at("127.0.0.1", 0) as free:
        return int(free.getsockname()[1])


class Tunnel(NamedTuple):
    port: int
    name: str = NAME

    @property
    def origin(self) -> str:
        return f"https://{self.name}:{self.port}"

    @contextmanager
    def to(self, upstream: int, folder: Path, headers: Mapping[str, str] = USUAL) -> Iterator[None]:
        """Without `Host` in `headers`, nginx rewrites it to 127.0.0.1."""
        folder.mkdir()
        key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout tls.key"
        certify = f"openssl req -x509 {key} -out tls.crt -subj /CN={self.name}"
        subprocess.run(certify.split(), cwd=folder, check=True, capture_output=True)
        lines = "".join(f"proxy_set_header {name} {value};" for name, value in headers.items())
        config = CONFIG.format(port=self.port, upstream=upstream, headers=lines)
        (folder / "nginx.conf").write_text(config)
        command = [local_servers.program("nginx"), "-p", folder, "-c", "nginx.conf", "-e", "stderr"]
        with subprocess.Popen(command) as nginx:
            try:
                local_servers.wait_for((folder / "nginx.pid").exists, "nginx")
                yield
            finally:
                nginx.kill()

    def connection(self) -> HTTPSConnection:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        return HTTPSConnection("127.0.0.1", self.port, context=context, timeout=30)

    def request(self, path: str, body: str | None = None, **more: str) -> Answer:
        """A GET or a POST, as a browser at the tunnel's address sends it. Follows no redirect."""
        headers = {"Host": f"{self.name}:{self.port}", "Origin": self.origin}
        headers |= {"Sec-Fetch-Dest": "document", **more}
        with closing(self.connection()) as connection:
            connection.request("GET" if body is None else "POST", path, body, headers)
            answer = connection.getresponse()
            return Answer(answer.status, answer.headers, answer.read().decode())
