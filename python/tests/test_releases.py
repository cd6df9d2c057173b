"""Runs the installed package on the state directory of each release. `releases/organisation/` has the story and the checks."""

import os
import subprocess
import sys
import unittest
from pathlib import Path

RELEASES = Path(__file__).resolve().parents[2] / "releases"


class ReleasesTest(unittest.TestCase):
    def test_a_bot_keeps_its_device_timeline_outbox_and_unprocessed_message(self) -> None:
        fixtures = sorted(RELEASES.glob("*/organisation"))
        self.assertTrue(fixtures)
        for fixture in fixtures:
            words = ["-B", "-m", "organisation.check", os.environ["IRIS_BINARY"], fixture, "--python", sys.executable]
            check = subprocess.run([sys.executable, *words], cwd=RELEASES, capture_output=True, text=True, check=False)
            self.assertEqual(check.returncode, 0, f"{fixture}: {check.stderr}")
