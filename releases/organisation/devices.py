"""The devices of the organisation: terminals, a gateway, and bots in Node and Python."""

import http.client
import json
import re
from pathlib import Path
from typing import Any

from .processes import WAIT_S, Fields, Process, wait_until
from .site import Reply, Site, exchange

GATEWAY = """url = "https://{server}"
ca_file = "ca.pem"
listen = "127.0.0.1:0"
own_services = ["{receiver}"]
[[webhook]]
name = "app"
url = "http://{receiver}/events"
secret_file = "webhook.secret"
types = ["message.received"]
"""


class Terminal:
    """A running `iris chat --json`."""

    def __init__(self, site: Site, user: str, device: str = "laptop") -> None:
        self._user = user
        self._machine = site.machine
        name = f"{user}-{device}"
        site.machine.write(f"{name}.token", site.run(f"token --user {user} --device {device} --secret-file tokens.secret"))
        words = f"chat --json --changes --as {user} --device {device} --server {site.address} --ca ca.pem"
        words += f" --token-file {name}.token --state {name} --recovery-file {user}.recovery"
        self.process = site.machine.start([site.iris, *words.split()])
        self._seen: list[dict[str, Fields]] = []
        self._asked = 0

    def event(self, event_name: str, **wanted: Any) -> Fields:
        """Returns the first event that has these fields. It may have come already."""
        while True:
            for event in self._seen:
                if event_name in event and wanted.items() <= event[event_name].items():
                    return event[event_name]
            self._read()

    def ask(self, command: str, fields: Fields, answer: str) -> Fields:
        self._asked += 1
        # An answer from before a kill can come again, so each process has references of its own.
        reference = [self.process.child.pid, self._asked]
        self.process.write({command: fields, "ref": reference})
        return self.event(answer, ref=reference)

    def post(self, command: str, place: Fields, **fields: Any) -> Fields:
        """Waits until a message or a change is sent, and returns the reference to it."""
        return {"from": self._user, "id": self.ask(command, place | fields, "sent")["id"]}

    def timeline(self, place: Fields, until: str) -> Fields:
        """Waits until a timeline is complete, and has an item with the text `until`."""
        page: Fields = {}

        def is_complete() -> bool:
            page.update(self.ask("timeline", place, "timeline"))
            is_waiting = page["fetching"] or any(item.get("unreadable") == "waiting" for item in page["items"])
            return not is_waiting and any(item.get("text") == until for item in page["items"])

        wait_until(f"{self._user} to see `{until}`", is_complete)
        return page

    def download(self, place: Fields, caption: str) -> str:
        """Returns the text in the file of a message."""
        item = next(item for item in self.timeline(place, caption)["items"] if item.get("text") == caption)
        message = {"from": item["from"], "id": item["id"]}
        return self._machine.read(self.ask("download", place | {"message": message, "path": "."}, "downloaded")["path"])

    def quit(self) -> None:
        self.process.write({"quit": {}})
        assert self.process.child.wait(WAIT_S) == 0

    def _read(self) -> None:
        event = json.loads(self.process.line())
        assert not event.keys() & {"error", "alarm", "identity_changed", "lost"}, f"{self._user}: {event}"
        self._seen.append(event)


class Gateway:
    """A running `iris gateway` of the bot `shop`."""

    def __init__(self, site: Site) -> None:
        self._machine = site.machine
        site.machine.write("gateway.toml", GATEWAY.format(server=site.address, receiver=site.services.address))
        self.process = site.machine.start([site.iris, "gateway", "--config=gateway.toml", "--key-file=shop.key", "--state=gateway"])
        self._address = re.findall(r"127\.0\.0\.1:\d+", self.process.line())[0]

    def call(self, request: str, body: Fields | None = None, token: str = "checkout") -> Reply:
        """Sends a request. A repetition has the same idempotency key."""
        headers = {"Authorization": f"Bearer {self._machine.read(f'{token}.token')}", "Idempotency-Key": json.dumps(body)}
        return exchange(http.client.HTTPConnection(self._address, timeout=WAIT_S), request, body, headers)

    def send(self, text: str) -> Reply:
        return self.call("POST /api/v2/messages", {"to": "alice", "text": text})

    def wait_until_ready(self) -> None:
        wait_until("the gateway", lambda: self.call("GET /readyz").status == 200)

    def journal(self) -> list[str]:
        """Returns the texts of the received messages."""
        events = self.call("GET /api/v2/events?after=0").body["items"]
        return [event["data"]["text"] for event in events if event["type"] == "message.received"]


class Bot:
    """The program `echo.mjs` or `echo.py`, with the interpreter and the SDK of some version."""

    def __init__(self, user: str, interpreter: str, script: str, *arguments: str) -> None:
        self.user = user
        self._command = [interpreter, str(Path(__file__).with_name("bots") / script), *arguments]

    def start(self, site: Site, task: str) -> Process:
        return site.machine.start([*self._command, site.web_address if self.user == "node" else site.address, task])


def bots_of(node: list[str] | None, python: str | None) -> list[Bot]:
    """Returns the bots for the options `--node` and `--python`."""
    in_node = [Bot("node", node[0], "echo.mjs", node[1])] if node else []
    return in_node + ([Bot("python", python, "echo.py")] if python else [])
