"""Checks that a version finds in a fixture what its release has found.

    PYTHONPATH=releases python3 -m organisation.check IRIS releases/X.Y/organisation

Programs need absolute paths.
"""

import argparse
import json
import sys
from pathlib import Path

from . import report
from .devices import bots_of


def main() -> None:
    parser = argparse.ArgumentParser(description="Checks the fixture of an organisation.")
    parser.add_argument("iris")
    parser.add_argument("fixture", type=Path)
    parser.add_argument("--store", choices=report.STORES, default="files")
    parser.add_argument("--source", choices=report.SOURCES, default="data")
    only = parser.add_mutually_exclusive_group()
    only.add_argument("--node", nargs=2, metavar=("NODE", "DIST"), help="checks only the bot in Node")
    only.add_argument("--python", help="checks only the bot in Python, with an interpreter that has the package")
    options = parser.parse_args()
    bots = bots_of(options.node, options.python)
    expected = json.loads((options.fixture / "contents.json").read_bytes())[bots[0].user if bots else "site"]
    with report.opened(options.iris, options.fixture, options.store, options.source) as site:
        found = report.of_bot(site, bots[0]) if bots else report.of_site(site)
    faults = [f"{key}: {found.get(key)}, not {value}" for key, value in expected.items() if found.get(key) != value]
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
