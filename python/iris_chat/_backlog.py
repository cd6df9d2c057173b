"""The events that wait for their handlers."""

import asyncio
from collections import deque

from ._values import Event

PASSING_EVENTS_MAX = 1_024
"""Waiting events that need no confirmation. The native client bounds the others."""

_MAJOR = frozenset({"alarm", "identity_changed", "approval_requested", "send_waits", "cannot_read", "lost", "error"})
"""Events that are dropped last, so that a flood of others cannot hide them."""


class Backlog:
    """A queue that drops only events of the moment, and only while the handlers are far behind."""

    def __init__(self) -> None:
        self._events: deque[Event] = deque()
        self._passing = 0
        self._arrived = asyncio.Event()

    def put(self, event: Event) -> None:
        self._events.append(event)
        self._passing += _is_passing(event)
        if self._passing > PASSING_EVENTS_MAX:
            self._drop_one()
        self._arrived.set()

    async def get(self) -> Event:
        while not self._events:
            self._arrived.clear()
            await self._arrived.wait()
        event = self._events.popleft()
        self._passing -= _is_passing(event)
        return event

    def _drop_one(self) -> None:
        minor = (at for at, event in enumerate(self._events) if _is_passing(event) and event.name not in _MAJOR)
        oldest = next(at for at, event in enumerate(self._events) if _is_passing(event))
        del self._events[next(minor, oldest)]
        self._passing -= 1


def _is_passing(event: Event) -> bool:
    return "number" not in event.fields
