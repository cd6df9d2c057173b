"""PostgreSQL with the clock of a fixture, because Iris refuses a database whose clock differs from its own."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path

from .processes import WAIT_S, Machine, wait_until

# PostgreSQL refuses to run as root.
ACCOUNT = "postgres" if os.geteuid() == 0 else None


class Database:
    """A server that listens only at a socket in its own folder."""

    def __init__(self, machine: Machine) -> None:
        self._machine = machine
        self.socket = machine.stack.enter_context(tempfile.TemporaryDirectory())
        if ACCOUNT:
            shutil.chown(self.socket, ACCOUNT)
        create = [_program("initdb"), "-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"]
        subprocess.run(create, cwd=self.socket, user=ACCOUNT, stdout=subprocess.DEVNULL, check=True)
        machine.stack.callback(self.stop)
        self.start()

    def start(self) -> None:
        serve = [_program("postgres"), "-D", "data", "-k", self.socket, "-c", "listen_addresses=", "-c", "shared_buffers=16MB"]
        self._child = subprocess.Popen(serve, cwd=self.socket, user=ACCOUNT, env=self._machine.environment)
        wait_until("PostgreSQL", lambda: subprocess.call([*self._client("pg_isready"), "--quiet"]) == 0)

    def stop(self) -> None:
        self._child.terminate()
        self._child.wait(WAIT_S)

    def dump(self, file: str) -> None:
        lines = self._machine.run([*self._client("pg_dump"), "--schema=iris", "--no-owner"]).splitlines()
        # Earlier versions of psql lack these two commands.
        self._machine.write(file, "".join(f"{line}\n" for line in lines if not line.startswith(("\\restrict", "\\unrestrict"))))

    def load(self, file: str) -> None:
        self._machine.run([*self._client("psql"), "--no-psqlrc", "--set=ON_ERROR_STOP=1", "--file", file])

    def _client(self, name: str) -> list[str]:
        return [_program(name), "--host", self.socket, "--username", "postgres", "--dbname", "postgres"]


def _program(name: str) -> str:
    server = shutil.which("initdb") or max(Path("/usr/lib/postgresql").glob("*/bin/initdb"), default=None)
    if server is None:
        raise FileNotFoundError("PostgreSQL is missing: sudo apt-get install --yes postgresql")
    return str(Path(server).resolve().with_name(name))
