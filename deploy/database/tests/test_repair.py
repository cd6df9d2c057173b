"""Tests the decisions of repair.py. deploy/test/standby.sh runs them, and then the whole program on a real database."""

import unittest
from dataclasses import replace

from repair import Facts, LogEnd, find_obstacle, missing_settings, segment_name

DAY = 24 * 3600
GIB = 1 << 30
SAFE = Facts(
    standby=LogEnd("ours", [(1, 100)], 2, 200),
    primary=LogEnd("ours", [(1, 100), (2, 200)], 4, 900),
    followers=[900],
    needed_bytes=GIB,
    available_bytes=GIB,
    seconds_since_copy=None,
)


class NewCopy(unittest.TestCase):
    def check_refused(self, reason: str, **changes: object) -> None:
        self.assertIn(reason, find_obstacle(replace(SAFE, **changes)) or "", changes)

    def test_standby_in_the_past_of_two_servers_is_copied(self) -> None:
        for standby in [SAFE.standby, LogEnd("ours", [], 1, 50), replace(SAFE.primary, position=300)]:
            self.assertIsNone(find_obstacle(replace(SAFE, standby=standby)))

    def test_another_database_replaces_nothing(self) -> None:
        self.check_refused("another database", primary=replace(SAFE.primary, system_identifier="new"))

    def test_commits_that_the_primary_lacks_are_kept(self) -> None:
        past_the_fork = replace(SAFE.standby, position=201)
        other_fork = LogEnd("ours", [(1, 110)], 2, 150)
        abandoned_timeline = LogEnd("ours", [(1, 100), (2, 200)], 3, 210)
        ahead = replace(SAFE.primary, position=901)
        for standby in [past_the_fork, other_fork, abandoned_timeline, ahead]:
            self.check_refused("commits that the primary lacks", standby=standby)

    def test_second_copy_is_kept(self) -> None:
        self.check_refused("the only copy", followers=[])
        self.check_refused("the only copy", followers=[199])

    def test_copy_has_to_fit(self) -> None:
        self.check_refused("lacks 1 MiB", available_bytes=GIB - 1)

    def test_copies_are_a_day_apart_and_a_wrong_date_does_not_end_them(self) -> None:
        for seconds in [0, DAY - 1, -60]:
            self.check_refused("less than a day", seconds_since_copy=seconds)
        for seconds in [DAY, -365 * DAY]:
            self.assertIsNone(find_obstacle(replace(SAFE, seconds_since_copy=seconds)))

    def test_file_with_a_fork_belongs_to_the_later_timeline(self) -> None:
        size = 16 << 20
        end = LogEnd("ours", [(1, 4 * GIB + 5)], 2, 5 * GIB)
        self.assertEqual(segment_name(end, 4 * GIB - size, size), "0000000100000000000000FF")
        self.assertEqual(segment_name(end, 4 * GIB, size), "000000020000000100000000")


class Settings(unittest.TestCase):
    def test_kept_log_is_a_quarter_of_the_free_space_within_bounds(self) -> None:
        for disk, kept in [(2, "1GB"), (100, "25GB"), (4000, "64GB")]:
            self.assertEqual(missing_settings({}, 3, disk * GIB)["postgresql"], {"parameters": {"max_slot_wal_keep_size": kept}})

    def test_slots_of_the_operator_get_no_bound(self) -> None:
        for present in [{"slots": {"copy": None}}, {"ignore_slots": [{"name": "copy"}]}]:
            self.assertEqual(missing_settings(present, 3, GIB), {"failsafe_mode": True})

    def test_values_of_the_operator_stay(self) -> None:
        slots = {"db_1": {"type": "physical"}, "copy": None}
        present = {"failsafe_mode": False, "slots": slots, "postgresql": {"parameters": {"max_slot_wal_keep_size": -1}}}
        self.assertEqual(missing_settings(present, 2, GIB), {"slots": {"db_2": {"type": "physical"}}})
