"""Fixtures of a whole organisation: a server and the devices of its people and bots, which fit together.

`make` lets a release live through `story`, and records what `report` then finds with that release. `check` expects the same
report of a later version. All keys and secrets in a fixture protect nothing else.
"""
