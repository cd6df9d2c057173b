"""Checks a running server whose data were converted without some rows of a fixture.

    python3 releases/server/check_loss.py LOST EXPECTED.json ADDRESS WEB_ADDRESS CA

LOST is "messages", "inbox entries" or "message ids". See `check.py` for the rest.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from check import DEVICES, continue_conversations, differences, report
from device import Device, Server, plain


def without_entries(server: Server, expected: dict[str, Any]) -> Iterator[str]:
    """Yields a line for each inbox that is not one gap, followed by all later entries."""
    grown = 0
    for name in DEVICES:
        before = expected[f"{name}: inbox"]
        entries = [entry for entry in before if "offset" in entry]
        found = plain(Device(server, name).inbox(0, entries[-1]["offset"] if entries else 0))
        gap_end = found.pop(0)["last"] if found[0]["is"] == "Gap" else 0
        later = [entry for entry in entries if entry["offset"] > gap_end]
        grown += len(later) < len(entries)
        yield from differences(later, found, name)
    if not grown:
        yield "no inbox has a new gap"


def without_messages(server: Server, expected: dict[str, Any]) -> Iterator[str]:
    """Yields a line if a lost message is not reported, or if an inbox has changed."""
    place = {"with": "bob", "from": "after", "seq": 0}
    answer = plain(Device(server, "alice/laptop").ask("ReadHistory", limit=64, **place))
    yield from differences("data_corrupt", answer, "history")
    for name in DEVICES:
        entries = expected[f"{name}: inbox"]
        found = Device(server, name).inbox(0, entries[-1].get("offset", 0))
        yield from differences(entries, plain(found), name)


def without_ids(server: Server, fixture: dict[str, Any], expected: dict[str, Any]) -> Iterator[str]:
    """Yields a line for each difference. Only the creation of a group cannot be repeated."""
    for index, (_, name, _) in enumerate(fixture["requests"]):
        if name == "CreateGroup":
            expected["retries"][index] = "id_conflict"
    yield from differences(expected, report(server, fixture, expected), "")


def main() -> None:
    lost, file, address, web_address, ca = sys.argv[1:]
    expected = json.loads(Path(file).read_text())
    fixture = json.loads(Path(file).with_name("fixture.json").read_text())
    server = Server(address, web_address, ca, fixture["made_at"], fixture["names_devices"])
    checks = {
        "messages": without_messages(server, expected),
        "inbox entries": without_entries(server, expected),
        "message ids": without_ids(server, fixture, expected),
    }
    faults = list(checks[lost])
    faults += continue_conversations(server)
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
