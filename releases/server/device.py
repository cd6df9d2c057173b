"""A device that speaks the protocol frame by frame, and acknowledges nothing by itself."""

import base64
import hashlib
import hmac
import http.client
import json
import ssl
from dataclasses import dataclass
from typing import Any

from iris_client import Link, Settings, now_ms
from iris_frames import Body, Frame, IrisError

# Throw-away secrets, which protect nothing but the fixtures.
TOKEN_SECRET = "0123456789abcdefghijklmnopqrstuv"
MASTER_KEY = "0123456789abcdef" * 4
PASSWORD = "the password of a fixture"

WAIT_S = 60.0
ANSWERS = {"Sent", "Done", "HistoryEnd", "Conversations", "Devices", "Group", "Roster"}
ANSWERS |= {"Receipts", "Settings", "PageEnd", "Refused"}
TEXT_BYTES_MAX = 100


@dataclass(frozen=True)
class Server:
    """The addresses of a server, and the claims of the tokens for it."""

    address: str
    web_address: str
    ca: str
    issued_at: int
    names_devices: bool

    def token(self, user: str, device: str) -> str:
        """Returns the same token at every call, as a back-end would have made it."""
        claims = {"sub": user, "jti": f"{user}-{device}", "iat": self.issued_at}
        claims["exp"] = self.issued_at + 86_400
        if self.names_devices:
            claims["dev"] = device
        parts = {"alg": "HS256", "typ": "JWT"}, claims
        signed = ".".join(_base64(json.dumps(part).encode()) for part in parts)
        signature = hmac.digest(TOKEN_SECRET.encode(), signed.encode(), "sha256")
        return f"{signed}.{_base64(signature)}"

    def api(self, path: str, body: dict[str, Any], secret: str = "") -> dict[str, Any]:
        """Calls the HTTP API, and returns its answer with the status."""
        context = ssl.create_default_context(cafile=self.ca)
        connection = http.client.HTTPSConnection(self.web_address, timeout=WAIT_S, context=context)
        headers = {"Content-Type": "application/json"}
        if secret:
            headers["Authorization"] = f"Bearer {secret}"
        connection.request("POST", f"/api/v1/{path}", json.dumps(body), headers)
        answer = connection.getresponse()
        fields: dict[str, Any] = json.loads(answer.read())
        connection.close()
        return fields | {"status": answer.status}


class Device:
    """One connection of a device. Raises IrisError if the login is refused."""

    def __init__(self, server: Server, name: str) -> None:
        self.name = name
        self.user, device = name.split("/")
        token = server.token(self.user, device)
        settings = Settings(server.address, server.ca, self.user, device, lambda: token)
        self._link = Link(settings, now_ms())
        self.ready: Frame = self._link.ready
        self._request = 0
        self._offset = 0
        self._needs_sync = False
        self.others: list[Frame] = []

    def ask(self, name: str, /, **fields: Any) -> Frame:
        """Returns the answer to a request, or its refusal. Other frames are added to `others`."""
        self._request += 1
        self._link.write(Frame(name, request=self._request, **fields))
        answer = None
        while answer is None:
            for frame in self._read():
                if frame.name in ANSWERS and frame["request"] == self._request:
                    answer = frame
                else:
                    self.others.append(frame)
        return answer

    def history(self, peer: Any) -> list[Frame]:
        """Returns all messages of a conversation that the user may read."""
        entries: list[Frame] = []
        while True:
            self.others = []
            place = {"with": peer, "from": "after", "seq": entries[-1]["seq"] if entries else 0}
            end = self.ask("ReadHistory", limit=64, **place)
            for frame in self.others:
                entries += frame["entries"] if frame.name == "HistoryBatch" else []
            if not end.get("more"):
                return entries

    def inbox(self, after: int, at_least: int) -> list[Frame]:
        """Returns the entries and gaps after an offset. Waits until the inbox has `at_least`."""
        self.others = []
        self._sync(after)
        while self._offset < at_least:
            self._receive()
        return [frame for frame in self.others if "offset" in frame or frame.name == "Gap"]

    def next_entry(self) -> Frame:
        """Waits for an entry that the server has after those of `inbox`."""
        self.others = []
        while not (entries := [frame for frame in self.others if "offset" in frame]):
            self._receive()
        return entries[0]

    def acknowledge_all(self) -> None:
        entries = self.inbox(0, 0)
        self._link.write(Frame("Acknowledge", up_to=entries[-1]["offset"]))
        self.ask("ReadSettings")

    def _sync(self, after: int) -> None:
        self._needs_sync = False
        end = self.ask("Sync", after=after)
        if not end.get("live"):
            raise ValueError(f"the inbox of {self.name} does not fit one page: {end}")
        self._offset = max(self._offset, end["last"])

    def _receive(self) -> None:
        """Adds further frames to `others`: pushed ones, or a page if the server has asked for a sync."""
        if self._needs_sync:
            self._sync(self._offset)
        else:
            self.others += self._read()

    def _read(self) -> list[Frame]:
        frames = list(self._link.read(WAIT_S))
        if not frames:
            raise TimeoutError(f"{self.name} gets no frame")
        self._offset = max(self._offset, *(frame.get("offset", 0) for frame in frames))
        self._needs_sync |= any(frame.name == "SyncNeeded" for frame in frames)
        return frames


def plain(value: Any) -> Any:
    """Returns frames as JSON values, without what changes by asking. Long bodies are hashed."""
    if isinstance(value, Body):
        if len(value.data) > TEXT_BYTES_MAX:
            return {"kind": value.kind, "sha256": hashlib.sha256(value.data).hexdigest()}
        return {"kind": value.kind, "bytes": value.data.decode("latin-1")}
    if isinstance(value, Frame) and value.name == "Refused":
        return IrisError(value).name
    if isinstance(value, dict):
        changing = {"request", "online", "last_login"}
        name = {"is": value.name} if isinstance(value, Frame) else {}
        return name | {key: plain(item) for key, item in value.items() if key not in changing}
    return [plain(item) for item in value] if isinstance(value, list) else value


def _base64(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")
