"""Child processes with the clock of a fixture."""

import json
import os
import queue
import subprocess
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

Fields = dict[str, Any]

# Longest wait for one line, answer or condition.
WAIT_S = 60
POLL_S = 0.05
# Every story begins on 2024-01-01. So each check shows that a fixture does not expire.
BEGINNING = 1_704_067_200


def wait_until(what: str, holds: Callable[[], object]) -> None:
    """Polls a condition for which there is no event."""
    deadline = time.monotonic() + WAIT_S
    while not holds():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited in vain for {what}")
        time.sleep(POLL_S)


class Process:
    """A running program that reads and writes lines."""

    def __init__(self, child: "subprocess.Popen[str]") -> None:
        self.child = child
        self._lines: queue.Queue[str] = queue.Queue()
        threading.Thread(target=self._read, daemon=True).start()

    def line(self) -> str:
        line = self._lines.get(timeout=WAIT_S)
        if not line:
            raise EOFError(f"{self.child.args!r} has ended")
        return line.strip()

    def write(self, value: Fields) -> None:
        print(json.dumps(value), file=self.child.stdin, flush=True)

    def stop(self) -> None:
        self.child.terminate()
        self.child.wait(WAIT_S)

    def kill(self) -> None:
        self.child.kill()
        self.child.wait()

    def _read(self) -> None:
        assert self.child.stdout
        for line in self.child.stdout:
            self._lines.put(line)
        self._lines.put("")


class Machine:
    """A folder and a clock for programs. They are killed when `stack` closes."""

    def __init__(self, stack: ExitStack, folder: Path, age_s: int) -> None:
        self.stack = stack
        self.folder = folder
        libraries = sorted(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
        if not libraries:
            raise FileNotFoundError("libfaketime is missing: sudo apt-get install --yes libfaketime")
        self.environment = {key: value for key, value in os.environ.items() if not key.lower().endswith("_proxy")}
        self.environment |= {"LD_PRELOAD": str(libraries[0]), "FAKETIME_DONT_FAKE_MONOTONIC": "1", "NO_FAKE_STAT": "1"}
        self.set_clock(age_s)

    def set_clock(self, age_s: int) -> None:
        """Sets the clock of the programs that start from now on, in seconds after the beginning of the story."""
        self._offset_s = BEGINNING + age_s - int(time.time())
        self.environment["FAKETIME"] = f"{self._offset_s:+}"

    def now(self) -> int:
        return int(time.time()) + self._offset_s

    def run(self, command: Sequence[str]) -> str:
        """Returns the output of a command that has to succeed."""
        return subprocess.check_output(command, cwd=self.folder, env=self.environment, encoding="utf-8", timeout=WAIT_S).strip()

    def start(self, command: Sequence[str]) -> Process:
        pipe = subprocess.PIPE
        process = Process(subprocess.Popen(command, cwd=self.folder, env=self.environment, encoding="utf-8", stdin=pipe, stdout=pipe))
        self.stack.callback(process.kill)
        return process

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding="utf-8")

    def write(self, name: str, text: str) -> None:
        """Writes a file that only its owner can read."""
        (self.folder / name).touch(0o600)
        (self.folder / name).write_text(text, encoding="utf-8")
