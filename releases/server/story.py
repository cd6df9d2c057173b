"""What the users of a fixture do. Each chapter makes every kind of event and row."""

import time
from collections.abc import Callable
from typing import Any

from check import DEVICES
from device import Device, Server
from iris_client import new_id, now_ms
from iris_frames import TEXT, Body, Frame, IrisError

ADMINS_ADD, MEMBERS_INVITE, ADMIN = 1, 4, 2


class Story:
    """The users' devices, and the requests that a later release has to recognise as retries."""

    def __init__(self, administer: Callable[..., str]) -> None:
        self._administer = administer
        self.requests: list[tuple[str, str, dict[str, Any]]] = []

    def chapter(self, server: Server, number: int) -> None:
        self.alice, self.phone, self.bob, self.carol, self.dave = (
            Device(server, name) for name in DEVICES
        )
        self._direct(number)
        self._groups(number)
        self._users(server, number)
        # Receipts wait for timers. Bob's only device has everything, so a flush drops his entries.
        for _ in range(2):
            time.sleep(3)
            self.bob.acknowledge_all()
        time.sleep(3)
        self.send(self.alice, "bob", f"not received yet {number}")

    def send(self, device: Device, to: Any, text: str, message_id: str = "") -> Frame:
        fields = {"id": message_id or new_id(now_ms()), "previous": None, "to": to}
        sent = device.ask("SendMessage", body=Body(TEXT, text.encode()), **fields)
        if sent.name == "Sent" and len(text) < 30:
            self.requests.append((device.name, "SendMessage", fields | {"body": text}))
        return sent

    def _direct(self, number: int) -> None:
        first = self.send(self.alice, "bob", f"hello {number}")
        # Own messages between unread ones, and one id from two authors where that is allowed.
        self.send(self.bob, "alice", "Grüße 👋\nin two lines", first["id"])
        for text in ("one", "two"):
            self.send(self.bob, "alice", text)
            self.send(self.phone, "bob", text)
        self.send(self.alice, "alice", "a note")
        self.send(self.alice, "dave", "ä" * (2_500 if number == 1 else 600))
        # Later releases refuse all of these kinds but 7.
        for kind in (7, 2, 240, 254, 255):
            body = Body(kind, bytes([0xFF, kind, number]))
            self.bob.ask("SendMessage", id=new_id(now_ms()), previous=None, to="dave", body=body)
        _done(self.bob.ask("MarkRead", target="alice", seq=first["seq"]))
        _done(self.bob.ask("SetFlags", target="alice", mask=7, values=number))

    def _groups(self, number: int) -> None:
        self.tea = self._create(f"Tea {number}", ADMINS_ADD, ["bob", "carol", "dave"])
        first = self.send(self.alice, self.tea, "at five")
        self.send(self.bob, self.tea, "with cake", first["id"])
        self.send(self.carol, self.tea, "with milk", first["id"])
        self._change(self.alice, self.tea, rename=f"Tea 🍵 {number}")
        self._change(self.alice, self.tea, role={"role": ADMIN, "user": "bob"})
        self._change(self.carol, self.tea, leave=None)
        self.send(self.bob, self.tea, "carol does not see this, " * 4)
        self._change(self.bob, self.tea, add="carol")
        last = self.send(self.alice, self.tea, "welcome back")
        club = self._create(f"Club {number}", MEMBERS_INVITE, ["bob", "carol", "dave"])
        self._change(self.bob, club, accept=None)
        self._change(self.carol, club, accept=None)
        self._change(self.alice, club, remove="carol")
        self._change(self.alice, club, describe="dave is invited")
        time.sleep(1)
        _done(self.bob.ask("MarkRead", target=self.tea, seq=last["seq"]))
        self.carol.acknowledge_all()

    def _users(self, server: Server, number: int) -> None:
        if number == 1:
            self.send(self.dave, "carol", "before the block")
        _done(self.carol.ask("BlockUser", user="dave" if number == 1 else "erin-1", on=True))
        settings = {"read_receipts": True, "last_seen": number, "typing": False}
        _done(self.carol.ask("ChangeSettings", mask=7, **settings))
        _done(self.alice.ask("RenameDevice", device="phone", label=f"Phone {number}"))
        for name in (f"carol/lost-{number}", f"carol/stolen-{number}", f"erin-{number}/laptop"):
            Device(server, name)
        _done(self.carol.ask("RevokeDevice", device=f"lost-{number}"))
        self._administer("revoke", "--token", server.token("carol", f"stolen-{number}"))
        self._administer("revoke", "--user", f"erin-{number}")

    def _create(self, title: str, policy: int, members: list[str]) -> dict[str, str]:
        fields = {"policy": policy, "title": title, "description": "Ü", "members": members}
        return {"group": self._request(self.alice, "CreateGroup", fields)["conversation"]}

    def _change(self, device: Device, group: dict[str, str], **change: Any) -> None:
        self._request(device, "ChangeGroup", group | {"change": change})

    def _request(self, device: Device, name: str, fields: dict[str, Any]) -> Frame:
        fields = fields | {"id": new_id(now_ms())}
        self.requests.append((device.name, name, fields))
        return _done(device.ask(name, **fields))


def _done(answer: Frame) -> Frame:
    if answer.name == "Refused":
        raise IrisError(answer)
    return answer
