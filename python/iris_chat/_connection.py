"""The native client as asyncio sees it: commands with their answers, and a backlog of the other events."""

import asyncio
import contextlib
import itertools
import json
import logging
import secrets
import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from os import PathLike

from . import _native
from ._backlog import Backlog
from ._values import Event, Fields, IrisError

log = logging.getLogger("iris_chat")

Path = str | PathLike[str]
Credential = _native.ApiKey | str | Callable[[], str]
"""An API key, the path of a file with a token, or a function that returns a token."""
Answer = asyncio.Future[list[Event]]

_BARRIER = "(barrier)"
"""Stands for the input that is answered when the client has taken all earlier commands."""


@dataclass(frozen=True, repr=False)
class Settings:
    """The arguments of `Client`, which `python/src/options.rs` reads."""

    server: str
    user: str
    device: str
    state: Path
    credential: Credential
    ca: Path | None
    recovery_key: str | None
    changes: bool


@dataclass
class _Question:
    """A command whose answer is not complete."""

    command: str
    fields: Fields
    answer: Answer
    events: list[Event] = field(default_factory=list)

    def take(self, event: Event) -> None:
        if self.answer.done() or event.name in ("queued", "transfer", "exporting"):
            return
        self.events.append(event)
        if event.name == "error":
            self.answer.set_exception(IrisError.of(event.fields))
        elif self._is_last(event):
            self.answer.set_result(self.events)

    def _is_last(self, event: Event) -> bool:
        match self.command:
            case "history":
                return event.name == "history_end"
            case "search" | "mentions" | "gallery":
                return not event.fields["more"]
            case "strict":
                return event.name == "done"
            case "presence":
                return {each.fields.get("user") for each in self.events} >= set(self.fields["users"])
            case _:
                return True


class Connection:
    """One run of the native client, on a thread of its own. All methods belong to the event loop that has made it."""

    def __init__(self, settings: Settings) -> None:
        try:
            self._session = _native.Session(settings)
        except _native.Failure as error:
            raise IrisError("failed", str(error)) from None
        self._loop = asyncio.get_running_loop()
        self._questions: dict[str, _Question] = {}
        # The `ref` of a send comes back after a restart, so it must differ from those of other runs.
        run = secrets.token_hex(8)
        self._references = (f"{run} {number}" for number in itertools.count())
        self._writing = asyncio.Lock()
        self._is_closing = False
        self.backlog = Backlog()
        self.opened: asyncio.Future[None] = self._loop.create_future()
        self.ended: asyncio.Future[IrisError | None] = self._loop.create_future()
        """Its result is the reason, unless `close` has ended the client."""
        threading.Thread(target=self._run, name="iris-chat", daemon=True).start()

    async def ask(self, command: str, fields: Fields) -> Answer:
        """Queues a command, and returns the future of its answer."""
        return (await self._ask(command, fields)).answer

    async def enqueue(self, command: str, fields: Fields) -> Answer:
        """Runs a command that adds to the outbox. Returns the future of its outcome when the message is on the disk."""
        question = await self._ask(command, fields)
        await (await self._ask(_BARRIER, {})).answer
        # An outcome has a number, because it needs a confirmation. An answer without one is a refusal by the client.
        if question.events and "number" not in question.events[0].fields:
            raise IrisError.of(question.events[0].fields)
        return question.answer

    async def confirm(self, event: Event) -> None:
        if "number" in event.fields:
            await self._put(json.dumps({"handled": {"number": event.fields["number"]}}), is_barrier=False)

    def close(self) -> None:
        self._is_closing = True
        self._session.close()

    async def _ask(self, command: str, fields: Fields) -> _Question:
        if self._is_closing:
            raise self._reason()
        reference = next(self._references)
        is_barrier = command == _BARRIER
        text = reference if is_barrier else json.dumps({command: fields, "ref": reference}, allow_nan=False)
        question = _Question(command, fields, self._loop.create_future())
        self._questions[reference] = question
        question.answer.add_done_callback(lambda _: self._forget(reference))
        try:
            await self._put(text, is_barrier)
        except asyncio.CancelledError:
            question.answer.cancel()
            raise
        return question

    def _forget(self, reference: str) -> None:
        answer = self._questions.pop(reference).answer
        # Nobody has to await a send. Its failure is an event, too, so asyncio need not report it.
        if not answer.cancelled():
            answer.exception()

    async def _put(self, text: str, is_barrier: bool) -> None:
        async with self._writing:
            if not self._session.put(text, is_barrier, waits=False):
                await asyncio.to_thread(self._session.put, text, is_barrier, waits=True)

    def _run(self) -> None:
        """Runs on the client's thread."""
        failure: IrisError | None = IrisError("failed", "the client has stopped because of a defect")
        try:
            refusal = json.loads(self._session.run(lambda: self._loop.call_soon_threadsafe(self._take)))["refusal"]
            failure = IrisError.of(refusal) if refusal else None
        except _native.Failure as error:
            failure = IrisError("failed", str(error))
        finally:
            # The event loop may have been closed without closing the client.
            with contextlib.suppress(RuntimeError):
                self._loop.call_soon_threadsafe(self._end, failure)

    def _take(self) -> None:
        for line in self._session.take():
            ((name, fields),) = json.loads(line).items()
            if name == "opened":
                self.opened.set_result(None)
            else:
                self._route(Event(name, fields))

    def _route(self, event: Event) -> None:
        """Answers do not wait in the backlog, so that a handler can await them."""
        reference = event.fields.pop("ref", None)
        if event.name == "strict":
            # This answer has no `ref`. It belongs to the oldest such command that lacks it.
            asking = (key for key, each in self._questions.items() if each.command == "strict" and not each.events)
            reference = next(asking, None)
        question = self._questions.get(reference) if isinstance(reference, str) else None
        if question:
            question.take(event)
        # The answer to a cancelled call has no question any more, and is no news: a history would look like new messages.
        is_news = reference is None or "number" in event.fields or event.name in ("queued", "transfer", "exporting")
        if is_news or (event.name == "error" and not question):
            _report(event)
            self.backlog.put(event)

    def _end(self, failure: IrisError | None) -> None:
        self._take()
        self._is_closing = True
        self.ended.set_result(failure)
        for question in self._questions.values():
            if not question.answer.done():
                question.answer.set_exception(self._reason())

    def _reason(self) -> IrisError:
        failure = self.ended.result() if self.ended.done() else None
        return IrisError(failure.name, failure.reason) if failure else IrisError("closed", "the client was closed")


def _report(event: Event) -> None:
    """Logs what can keep a program waiting, or needs a person. It logs no text of a message."""
    name, fields = event
    if name in ("connect_failed", "send_waits", "cannot_read", "alarm", "lost"):
        log.warning("%s: %s", name, fields["reason"])
    elif name == "transfer" and "warning" in fields and fields["done"] == 0:
        log.warning("transfer %s: %s", fields["transfer"], fields["warning"])
    elif name == "error" and fields["name"] != "id_conflict":
        log.warning("%s", IrisError.of(fields))
    elif name == "encryption" and fields["status"] in ("waiting_for_approval", "removed"):
        log.warning("this device has no keys: approve it on another one of its user, or give recovery_key")
