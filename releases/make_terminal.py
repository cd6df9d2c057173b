#!/usr/bin/env python3
"""Makes the terminal fixture of a release with that release's binary.

    releases/make_terminal.py PATH_OF_IRIS releases/VERSION/terminal

The archive has the state directories of a development server's users. One has events that are not processed. Alice has
messages that she wrote while the server was down. Those have no ids yet, so they do not expire. The keys in the archive
protect nothing else. `crates/iris/tests/released_terminals.rs` opens it.
"""

import argparse
import json
import subprocess
import tarfile
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

Fields = dict[str, Any]


class Chat:
    """A running `iris chat --json`."""

    def __init__(self, process: "subprocess.Popen[str]") -> None:
        assert process.stdin and process.stdout
        self.input = process.stdin
        self.output = process.stdout

    def say(self, command: str, fields: Fields, reference: str | None = None) -> None:
        line = {command: fields} | ({"ref": reference} if reference else {})
        print(json.dumps(line), file=self.input, flush=True)

    def wait_for(self, name: str) -> Fields:
        for line in self.output:
            event: dict[str, Fields] = json.loads(line)
            if name in event:
                return event[name]
        raise RuntimeError(f"the client has ended without the event {name}")

    def send(self, fields: Fields, reference: str | None = None) -> None:
        self.say("send", fields, reference)
        self.wait_for("sent")


def chat_command(iris: Path, directory: Path, user: str) -> list[str]:
    return [str(iris), "chat", "--json", "--as", user, "--device", "laptop", "--dir", str(directory)]


@contextmanager
def chat(iris: Path, directory: Path, user: str, *options: str) -> Iterator[Chat]:
    command = [*chat_command(iris, directory, user), *options]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            yield Chat(process)
        finally:
            process.communicate()


@contextmanager
def server(iris: Path, directory: Path) -> Iterator[None]:
    command = [str(iris), "dev", "--dir", str(directory), "--listen", "127.0.0.1:0"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout
            if not any(line.startswith("Iris is ready") for line in process.stdout):
                raise RuntimeError("the server has not started")
            yield
        finally:
            process.terminate()
            process.communicate()


def leave_unconfirmed(iris: Path, directory: Path, bob: Chat) -> None:
    """Gives alice a message and the result of a send, and lets her confirm neither."""
    with chat(iris, directory, "alice", "--confirm") as alice:
        alice.wait_for("synced")
        bob.send({"to": "alice", "text": "not processed"})
        alice.wait_for("message")
        alice.send({"to": "bob", "text": "sent"}, "not processed")


def leave_unwritten(iris: Path, directory: Path, bob: Chat) -> None:
    """Gives carol two messages, and kills her client while the first does not fit its pipe. 0.1 has no `--confirm`."""
    bob.send({"to": "carol", "text": "long" * 4096})
    bob.send({"to": "carol", "text": "not processed"})
    command = chat_command(iris, directory, "carol")
    pipe = subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, bufsize=0, pipesize=4096) as process:
        assert process.stdout
        written = b""
        while b'{"message"' not in written and (byte := process.stdout.read(1)):
            written += byte
        process.kill()


def converse(iris: Path, directory: Path) -> None:
    """Lets the users write their state directories."""
    usage = subprocess.run([iris, "chat", "--help"], capture_output=True, text=True, check=True).stdout
    is_first_release = "--confirm" not in usage
    with server(iris, directory), chat(iris, directory, "bob") as bob:
        bob.wait_for("synced")
        with chat(iris, directory, "alice") as alice:
            alice.wait_for("synced")
            bob.send({"to": "alice", "text": "processed"})
            alice.wait_for("message")
            if not is_first_release:
                alice.say("contact", {"user": "bob"})
                (directory / "clients/safety-number").write_text(alice.wait_for("contact")["safety_number"])
        (leave_unwritten if is_first_release else leave_unconfirmed)(iris, directory, bob)
    with chat(iris, directory, "alice", *([] if is_first_release else ["--confirm"])) as alice:
        for text in ("unsent one", "unsent two"):
            alice.say("send", {"to": "bob", "text": text}, text)


def without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry


def main() -> None:
    parser = argparse.ArgumentParser(description="Makes the terminal fixture of a release.")
    parser.add_argument("iris", type=Path, help="binary of the release")
    parser.add_argument("folder", type=Path, help="folder for the fixture, which must not exist")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        directory = Path(temporary) / "dev"
        converse(arguments.iris.resolve(), directory)
        arguments.folder.mkdir(parents=True)
        with tarfile.open(arguments.folder / "clients.tar.gz", "w:gz") as archive:
            archive.add(directory / "clients", "clients", filter=without_owner)


if __name__ == "__main__":
    main()
