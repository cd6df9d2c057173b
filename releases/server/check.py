"""Compares what a running server has with what a release has found in the same data.

    PYTHONPATH=examples/python python3 releases/server/check.py EXPECTED.json ADDRESS WEB_ADDRESS CA

Then it repeats old requests, and sends new messages. Its clock and that of the server have to be
set to the day on which the fixture was made. `crates/iris/tests/server_fixtures.rs` runs it.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from device import PASSWORD, Device, Server, plain
from iris_client import new_id, now_ms
from iris_frames import TEXT, Body, IrisError

DEVICES = "alice/laptop", "alice/phone", "bob/laptop", "carol/laptop", "dave/laptop"
REVOKED = "carol/lost-{}", "carol/stolen-{}", "erin-{}/laptop"
# The kinds that the conversion gives to bodies of 0.1 whose kinds are reserved now.
MOVED_KINDS = {2: 223, 240: 224, 254: 238, 255: 239}


def report(server: Server, fixture: dict[str, Any], expected: dict[str, Any]) -> dict[str, Any]:
    """Returns all that the devices can learn. Waits until the inboxes are as long as expected."""
    devices = [Device(server, name) for name in DEVICES]
    found: dict[str, Any] = {}
    for device in devices:
        entries = expected.get(f"{device.name}: inbox") or [{}]
        found[f"{device.name}: cursor"] = device.ready["cursor"]
        found[f"{device.name}: inbox"] = device.inbox(0, entries[-1].get("offset", 0))
    for device in {device.user: device for device in devices}.values():
        found |= {f"{device.user}: {key}": value for key, value in _of_user(device)}
    for name in (name.format(chapter) for name in REVOKED for chapter in (1, 2)):
        found[f"{name}: login"] = _login(server, name)
    found["retries"] = [_repeat(devices, *request) for request in fixture["requests"]]
    found["blocked"] = _send(devices[-1], "carol", "refused")
    if "session" in fixture:
        found |= _accounts(server, fixture["session"])
    return dict(plain(found))


def _of_user(device: Device) -> Iterator[tuple[str, Any]]:
    yield "settings", device.ask("ReadSettings")
    yield "devices", device.ask("ListDevices")["items"]
    conversations = device.ask("ListConversations", after=None, limit=256)["items"]
    yield "conversations", conversations
    for item in conversations:
        peer = name = item["with"]
        if isinstance(peer, dict):
            name = peer["title"]
            peer = {"group": item["conversation"]}
            yield f"{name}: group", device.ask("ReadGroup", **peer)
            yield f"{name}: roster", device.ask("ReadRoster", after=None, limit=256, **peer)
        history = device.history(peer)
        yield f"{name}: history", history
        own = [entry["seq"] for entry in history if entry["from"] == device.user]
        places = [{"target": peer, "seq": seq} for seq in own[:2] + own[-1:]]
        receipts = [device.ask("ReadReceipts", after=None, limit=256, **at) for at in places]
        yield f"{name}: receipts", receipts


def _login(server: Server, name: str) -> str:
    try:
        Device(server, name)
    except IrisError as error:
        return str(error.name)
    return "accepted"


def _repeat(devices: list[Device], sender: str, name: str, fields: dict[str, Any]) -> Any:
    device = next(device for device in devices if device.name == sender)
    body = {"body": Body(TEXT, fields["body"].encode())} if "body" in fields else {}
    return device.ask(name, **fields | body)


def _send(device: Device, to: Any, text: str) -> Any:
    body = Body(TEXT, text.encode())
    return device.ask("SendMessage", id=new_id(now_ms()), previous=None, to=to, body=body)


def _accounts(server: Server, session: str) -> dict[str, Any]:
    owner = {"user": "alice"}
    renewed = server.api("token", owner, session)
    password = server.api("reauthenticate", owner | {"password": PASSWORD}, session)
    users = server.api("admin/users", owner, session)["users"]
    facts = "user", "name", "role", "state", "password"
    return {
        "session": {key: renewed.get(key) for key in ("status", "user", "device", "name", "role")},
        "password": password["status"],
        "users": [{key: user[key] for key in facts} for user in users],
        "organisation": server.api("organisation", {}),
        "audit": server.api("admin/audit", owner, session)["entries"][-3:],
        "suspended": _login(server, "frank/laptop"),
    }


def differences(expected: Any, found: Any, path: str) -> Iterator[str]:
    """Yields a line for each expected value that is not there. Further fields are allowed."""
    if isinstance(expected, dict) and isinstance(found, dict):
        for key, value in expected.items():
            wanted = MOVED_KINDS.get(value, value) if key == "kind" else value
            yield from differences(wanted, found.get(key), f"{path}/{key}")
    elif isinstance(expected, list) and isinstance(found, list) and len(expected) == len(found):
        for index, (one, other) in enumerate(zip(expected, found, strict=True)):
            yield from differences(one, other, f"{path}/{index}")
    elif expected != found:
        yield f"{path} is {found}, not {expected}"


def continue_conversations(server: Server) -> Iterator[str]:
    """Writes in each conversation of alice, and yields a line for each seq or offset that is off."""
    alice = Device(server, "alice/laptop")
    bob = Device(server, "bob/laptop")
    newest = bob.inbox(bob.ready["cursor"], 0)[-1]
    offset = newest["last" if newest.name == "Gap" else "offset"]
    for item in bob.ask("ListConversations", after=None, limit=256)["items"]:
        is_group = isinstance(item["with"], dict)
        if item["standing"] != 0 or not (is_group or item["with"] == "alice"):
            continue
        sent = _send(alice, {"group": item["conversation"]} if is_group else "bob", "goes on")
        offset += 1
        wanted = {"offset": offset, "seq": item["last_seq"] + 1, "id": sent["id"]}
        yield from differences(wanted, bob.next_entry(), f"new in {item['with']}")


def main() -> None:
    file, address, web_address, ca = sys.argv[1:]
    expected = json.loads(Path(file).read_text())
    fixture = json.loads(Path(file).with_name("fixture.json").read_text())
    server = Server(address, web_address, ca, fixture["made_at"], fixture["names_devices"])
    faults = [*differences(expected, report(server, fixture, expected), "")]
    faults += continue_conversations(server)
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
