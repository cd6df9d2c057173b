"""Makes the fixture of an organisation, once, with the binary and the SDKs of a release.

    PYTHONPATH=releases python3 -m organisation.make IRIS releases/X.Y/organisation --node NODE RELEASE/web/sdk/dist --python PYTHON

Programs need absolute paths. It writes:

    files.tar.gz        a data directory and its backup; the states of terminals, a gateway, and the bots in Node and Python
    postgresql.tar.gz   tables, files and their backup; the states of terminals and a gateway
    contents.json       what the release itself finds in each of them
"""

import argparse
import json
import secrets
import tarfile
import tempfile
from contextlib import ExitStack
from pathlib import Path

from . import report, story
from .devices import Bot, bots_of
from .processes import BEGINNING, Machine
from .services import ISSUER
from .site import Site

CONFIGURATION = f"""server = {{ listen = "127.0.0.1:0", event_loops = 1 }}
web.listen = "127.0.0.1:0"
admin = {{ listen = "127.0.0.1:0", socket = "admin.sock" }}
tls = {{ certificate_file = "server.pem", key_file = "server.key" }}
tokens.secret_file = "tokens.secret"
limits = {{ connections_per_minute = 1000, logins_per_minute = 1000 }}
worker.vnodes = 8

[[provider]]
name = "Example"
issuer = "{ISSUER}"
client_id = "iris"
client_secret_file = "provider.secret"
ca_file = "ca.pem"
create = true

[storage]
master_key_file = "master.key"
"""
STORAGE = {
    "files": 'directory = "data"\nsegment_bytes = 65536\n',
    "postgresql": 'postgres = { servers = ["SOCKET"], database = "postgres", user = "postgres", single_database = true }\n'
    '[files]\ndirectory = "files"\n',
}
CERTIFICATE = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365000"
OPENSSL = (
    f"{CERTIFICATE} -subj /CN=authority -keyout ca.key -out ca.pem -addext keyUsage=keyCertSign",
    (
        f"{CERTIFICATE} -subj /CN=server -keyout server.key -out server.pem -CA ca.pem -CAkey ca.key"
        " -addext basicConstraints=CA:FALSE -addext subjectAltName=IP:127.0.0.1,DNS:provider.test"
    ),
    "genrsa -out provider.key 2048",
)


def normalised(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    entry.mtime = BEGINNING
    return entry


def make_archive(iris: str, store: str, bots: list[Bot], archive: Path) -> None:
    with ExitStack() as stack:
        machine = Machine(stack, Path(stack.enter_context(tempfile.TemporaryDirectory())), 0)
        machine.write("template.toml", CONFIGURATION + STORAGE[store])
        for name in ("tokens.secret", "master.key", "provider.secret"):
            machine.write(name, secrets.token_hex(32))
        for words in OPENSSL:
            machine.run(["openssl", *words.split()])
        (machine.folder / "ca.key").unlink()
        site = Site(machine, iris, store)
        story.live(site, bots)
        assert machine.now() < BEGINNING + report.OPENED_S, "the story has taken too long"
        if site.database:
            site.database.dump("tables.sql")
        with tarfile.open(archive, "w:gz") as packed:
            packed.add(machine.folder, ".", filter=normalised)


def record_contents(iris: str, bots: list[Bot], fixture: Path) -> None:
    of_sites = []
    for store in report.STORES:
        for source in report.SOURCES:
            with report.opened(iris, fixture, store, source) as site:
                of_sites.append(report.of_site(site))
    of_bots = []
    for bot in bots:
        with report.opened(iris, fixture, "files", "data") as site:
            of_bots.append(report.of_bot(site, bot))
    assert all(one == of_sites[0] for one in of_sites), of_sites
    contents = {"site": of_sites[0]} | {bot.user: found for bot, found in zip(bots, of_bots, strict=True)}
    (fixture / "contents.json").write_text(json.dumps(contents, ensure_ascii=False, indent=1) + "\n", encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description="Makes the fixture of an organisation.")
    parser.add_argument("iris")
    parser.add_argument("to", type=Path, help="a new folder: fixtures never change")
    parser.add_argument("--node", nargs=2, metavar=("NODE", "DIST"), required=True)
    parser.add_argument("--python", required=True, help="an interpreter that has the release's package")
    options = parser.parse_args()
    options.to.mkdir(parents=True)
    bots = bots_of(options.node, options.python)
    for store in report.STORES:
        make_archive(options.iris, store, bots if store == "files" else [], options.to / f"{store}.tar.gz")
    record_contents(options.iris, bots, options.to)


if __name__ == "__main__":
    main()
