"""Makes the server fixtures of a release, once, with the binary of that release.

    PYTHONPATH=examples/python python3 releases/server/make.py IRIS releases/X.Y/server

It writes the configuration that the release prints, and an archive for each state of the data
directory. `torn.json` has what the release itself reports of `torn`, and `contents.json` what it
reports of the others.

    stopped   after a clean stop
    killed    after `kill -9`, with rows only in the logs, and a message between two workers
    torn      after a power cut in the middle of that message's chunk
    backup    a backup, if the release makes them
    refused   `killed` after a start of the binary `--refused-by`, which could not open it

It needs openssl.
"""

import argparse
import json
import re
import shutil
import signal
import subprocess
import tarfile
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from check import report
from device import MASTER_KEY, PASSWORD, TOKEN_SECRET, Server
from story import Story

BLOCK_BYTES = 512
SETTINGS = {
    "segment_bytes": 65_536,
    "connections_per_minute": 1_000,
    "logins_per_minute": 1_000,
    "workers": 2,
    "vnodes": 8,
    # A forward to the other worker is not committed yet when its sender has the answer.
    "linger_ms": 100,
}

# Seconds after which the timers of a release have sent all receipts. No event tells when none is left.
RECEIPTS_DUE_S = 3


class Site:
    """A folder with the configuration, the secrets and the data of a server."""

    def __init__(self, iris: str, folder: Path) -> None:
        self.iris = iris
        self.folder = folder
        self.data = folder / "data"
        self.made_at = int(time.time())
        self.configuration = self.run("serve", "--print-config").replace("# [web]", "[web]")
        listen = 'listen = "127.0.0.1:0"'
        self.configuration = re.sub(r'(?m)^(listen = .*|# listen = .*:8443")', listen, self.configuration)
        for key, value in SETTINGS.items():
            self.configuration = re.sub(rf"(?m)^{key} = .*", f"{key} = {value}", self.configuration)
        (folder / "iris.toml").write_text(self.configuration)
        for name, secret in (("tokens.secret", TOKEN_SECRET), ("master.key", MASTER_KEY)):
            (folder / name).touch(0o600)
            (folder / name).write_text(secret)
        certificate = (
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=fixture"
            " -addext subjectAltName=IP:127.0.0.1 -keyout server.key -out server.pem"
        )
        subprocess.run(certificate.split(), cwd=folder, check=True, capture_output=True)
        self.has_accounts = "invite" in self.run("admin", "--help")

    def run(self, *arguments: str) -> str:
        return subprocess.check_output([self.iris, *arguments], cwd=self.folder, text=True)

    def administer(self, *arguments: str) -> str:
        return self.run("admin", *arguments, "--config", "iris.toml")

    @contextmanager
    def serving(self, ending: signal.Signals) -> Iterator[Server]:
        command = [self.iris, "serve", "--config", "iris.toml"]
        with subprocess.Popen(command, cwd=self.folder, stdout=subprocess.PIPE, text=True) as child:
            try:
                assert child.stdout is not None
                address, web_address, _ = re.findall(r"127\.0\.0\.1:\d+", child.stdout.readline())
                ca = str(self.folder / "server.pem")
                yield Server(address, web_address, ca, self.made_at, self.has_accounts)
            finally:
                child.send_signal(ending)
                child.wait()

    def keep(self, state: str) -> None:
        shutil.copytree(self.data, self.folder / state / "data")

    def put_back(self, state: str) -> None:
        shutil.rmtree(self.data)
        shutil.copytree(self.folder / state / "data", self.data)


def make_accounts(site: Site, server: Server) -> str:
    """Returns the secret of the owner's session."""
    secrets = []
    for user, role in (("alice", "owner"), ("frank", "standard")):
        account = "--user", user, "--name", user.title(), "--role", role
        printed = site.administer("invite", *account, "--url", f"https://{server.web_address}")
        link = re.findall(r"#link=(\S+)", printed)[0]
        fields = {"link": link, "device": "browser", "password": PASSWORD}
        secrets.append(server.api("sign-in/link", fields)["secret"])
    site.administer("settings", "--set", "name=Example", "--set", "group_members=800")
    site.administer("suspend", "--user", "frank")
    return str(secrets[0])


def tear(before: Path, after: Path) -> None:
    """Copies the first block of the last chunk from `after` to `before`."""
    torn = 0
    for file in (before / "logs").glob("*.seg"):
        old = file.read_bytes()
        newer = after / "logs" / file.name
        new = newer.read_bytes() if newer.exists() else old
        blocks = (slice(at, at + BLOCK_BYTES) for at in range(0, len(old), BLOCK_BYTES))
        changed = [block for block in blocks if old[block] != new[block]]
        if len(changed) > 1:
            file.write_bytes(old[: changed[0].start] + new[changed[0]] + old[changed[0].stop :])
            torn += 1
    assert torn == 1, "the kill came after the other worker's commit: try again"


def make_states(site: Site) -> dict[str, Any]:
    """Leaves a folder for each state in the site. Returns the contents of `fixture.json`."""
    story = Story(site.administer)
    fixture: dict[str, Any] = {"made_at": site.made_at, "names_devices": site.has_accounts}
    with site.serving(signal.SIGTERM) as server:
        if site.has_accounts:
            fixture["session"] = make_accounts(site, server)
        story.chapter(server, 1)
    with site.serving(signal.SIGKILL) as server:
        story.chapter(server, 2)
        time.sleep(RECEIPTS_DUE_S)
        site.keep("torn")
        story.send(story.alice, story.tea, "the last message before the crash, " * 30)
    site.keep("killed")
    tear(site.folder / "torn/data", site.data)
    with site.serving(signal.SIGTERM):
        time.sleep(RECEIPTS_DUE_S)
    site.keep("stopped")
    return fixture | {"requests": story.requests}


def pack(folder: Path, name: str, archive: Path) -> None:
    def without_owner(entry: tarfile.TarInfo) -> tarfile.TarInfo:
        entry.uid = entry.gid = 0
        entry.uname = entry.gname = ""
        return entry

    with tarfile.open(archive, "w:gz") as packed:
        packed.add(folder / name, name, filter=without_owner)


def write_json(file: Path, value: dict[str, Any]) -> None:
    """Writes one line for each item of a list."""

    def text(item: Any) -> str:
        if isinstance(item, list) and item:
            return "[\n" + ",\n".join(json.dumps(one) for one in item) + "\n]"
        return json.dumps(item)

    lines = (f"{json.dumps(key)}: {text(item)}" for key, item in value.items())
    file.write_text("{\n" + ",\n".join(lines) + "\n}\n")


def main() -> None:
    parser = argparse.ArgumentParser(description="Makes the server fixtures of a release.")
    parser.add_argument("iris", type=Path)
    parser.add_argument("to", type=Path, help="a new folder: fixtures never change")
    parser.add_argument("--refused-by", type=Path)
    options = parser.parse_args()
    options.to.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as temporary:
        site = Site(str(options.iris.absolute()), Path(temporary))
        (options.to / "iris.toml").write_text(site.configuration)
        fixture = make_states(site)
        write_json(options.to / "fixture.json", fixture)
        if "backup" in site.run("--help"):
            (site.folder / "backups").mkdir()
            site.run("backup", "--to", "backups", "--config", "iris.toml")
            pack(site.folder, "backups", options.to / "backup.tar.gz")
        reports = {}
        for state in ("stopped", "killed", "torn"):
            pack(site.folder / state, "data", options.to / f"{state}.tar.gz")
            site.put_back(state)
            with site.serving(signal.SIGKILL) as server:
                time.sleep(RECEIPTS_DUE_S)
                reports[state] = report(server, fixture, {})
        assert reports["stopped"] == reports["killed"] != reports["torn"]
        write_json(options.to / "contents.json", reports["stopped"])
        write_json(options.to / "torn.json", reports["torn"])
        if options.refused_by:
            site.put_back("killed")
            command = [options.refused_by.absolute(), "serve", "--config", "iris.toml"]
            assert subprocess.run(command, cwd=site.folder, check=False).returncode == 1
            pack(site.folder, "data", options.to / "refused.tar.gz")


if __name__ == "__main__":
    main()
