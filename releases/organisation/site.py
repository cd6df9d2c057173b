"""The server of the organisation, and requests to it."""

import http.client
import json
import re
import socket
import ssl
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, urlsplit

from .database import Database
from .processes import WAIT_S, Fields, Machine
from .services import ISSUER, Services

# A session belongs to its origin, so browsers use one name whatever the port is.
HOST = "chat.test"


class Reply(NamedTuple):
    status: int
    body: Any
    cookies: str


def exchange(connection: http.client.HTTPConnection, request: str, body: Fields | None, headers: dict[str, str]) -> Reply:
    """Sends a request like `GET /path`, and closes the connection."""
    method, path = request.split()
    connection.request(method, path, None if body is None else json.dumps(body), {"Content-Type": "application/json"} | headers)
    response = connection.getresponse()
    text = response.read().decode()
    connection.close()
    cookies = "; ".join(line.partition(";")[0] for line in response.headers.get_all("Set-Cookie", []))
    return Reply(response.status, json.loads(text) if text.startswith("{") else text, cookies)


class Site:
    """A server whose configuration is `template.toml`. While it is down, its addresses are those of a port that refuses."""

    def __init__(self, machine: Machine, iris: str, store: str) -> None:
        self.machine = machine
        self.iris = iris
        self.services = Services(machine)
        machine.environment["HTTPS_PROXY"] = f"http://{self.services.address}"
        machine.environment["NODE_EXTRA_CA_CERTS"] = "ca.pem"
        self.database = Database(machine) if store == "postgresql" else None
        machine.write("iris.toml", machine.read("template.toml").replace("SOCKET", self.database.socket if self.database else ""))
        closed = machine.stack.enter_context(socket.socket())
        closed.bind(("127.0.0.1", 0))
        self._nowhere = f"127.0.0.1:{closed.getsockname()[1]}"
        self.address = self.web_address = self._nowhere

    def start(self) -> None:
        self._server = self.machine.start([self.iris, "serve", "--config", "iris.toml"])
        self.address, self.web_address, _ = re.findall(r"127\.0\.0\.1:\d+", self._server.line())

    def kill(self) -> None:
        self._server.kill()
        self.address = self.web_address = self._nowhere

    def run(self, words: str) -> str:
        return self.machine.run([self.iris, *words.split()])

    def command(self, words: str) -> str:
        """Runs a command of `iris` that takes the server's configuration."""
        return self.run(f"{words} --config iris.toml")

    def call(self, request: str, body: Fields | None = None, **headers: str) -> Reply:
        context = ssl.create_default_context(cafile=self.machine.folder / "ca.pem")
        return exchange(http.client.HTTPSConnection(self.web_address, timeout=WAIT_S, context=context), request, body, headers)

    def with_key(self, key_file: str, request: str, body: Fields | None = None) -> Reply:
        return self.call(request, body, Authorization=f"Bearer {self.machine.read(key_file)}")

    def from_browser(self, path: str, body: Fields, cookies: str = "") -> Reply:
        return self.call(f"POST /api/v1/{path}", body, Host=HOST, Origin=f"https://{HOST}", Cookie=cookies)

    def sign_on(self, subject: str, name: str, device: str) -> Reply:
        """Signs in through the provider, which knows `subject` under the user name `name`."""
        begun = self.from_browser("provider/sign-in", {"issuer": ISSUER})
        assert begun.status == 200, begun
        asked = dict(parse_qsl(urlsplit(begun.body["url"]).query))
        code = json.dumps({"sub": subject, "preferred_username": name, "name": name.title(), "nonce": asked["nonce"]})
        return self.from_browser("provider/finish", {"state": asked["state"], "code": code, "device": device}, begun.cookies)

    def post_notice(self, hook: str, text: str) -> int:
        """Posts to an incoming webhook, and returns the status. A repetition has the same idempotency key."""
        return self.call(f"POST {self.machine.read(f'{hook}.hook')}", {"text": text}, **{"Idempotency-Key": text}).status
