"""The client that programs use."""

import asyncio
import os
import secrets
from collections.abc import Awaitable, Callable, Iterable
from typing import Any, Self, TypeVar

from . import _native
from ._connection import Connection, Credential, Path, Settings
from ._values import Event, Fields, IrisError, Member, Message, Sending, Sent

Handler = TypeVar("Handler", bound=Callable[[Fields], Awaitable[object]])
MessageHandler = TypeVar("MessageHandler", bound=Callable[[Message], Awaitable[object]])


def new_recovery_key() -> str:
    """Returns a random key for the argument `recovery_key`. Store it before its first use."""
    return _native.recovery_key(secrets.token_bytes(32))


class Client:
    """One device of a user. Add the handlers, then await `run`, or use it with `async with`.

    `server` is `HOST:PORT`. `state` is the directory for keys, outbox and messages, which one client uses at a time. `ca` is a file
    with the authority of the server's certificate; without it, those of the system count.

    A bot signs in with `api_key` or `api_key_file`. The key names its user, and the client exchanges it for a new token before each
    connection. Any other `user` needs `token` or `token_file`. Both are used before each connection, `token` on another thread.

    `recovery_key` becomes the user's recovery key if there is none, and otherwise approves this device. With `changes`, there are
    events for edits, reactions, deletions and timers.
    """

    def __init__(
        self,
        server: str,
        *,
        device: str,
        state: Path,
        api_key: str | None = None,
        api_key_file: Path | None = None,
        user: str | None = None,
        token: Callable[[], str] | None = None,
        token_file: Path | None = None,
        ca: Path | None = None,
        recovery_key: str | None = None,
        changes: bool = False,
    ) -> None:
        credential = _credential(api_key, api_key_file, token, token_file)
        self.user: str = _user(user, credential)
        self._settings = Settings(server, self.user, device, state, credential, ca, recovery_key, changes)
        self._handlers: dict[str, list[Callable[[Fields], Awaitable[object]]]] = {}
        self._running: tuple[Connection, asyncio.Task[None]] | None = None
        self._is_stopping = False
        self._is_handling = False

    def on(self, name: str) -> Callable[[Handler], Handler]:
        """Returns a decorator that adds a handler for the events of this name.

        Handlers run one at a time. If one raises an exception, the client ends with it, and the event comes again at the next start.
        """

        def add(handler: Handler) -> Handler:
            self._handlers.setdefault(name, []).append(handler)
            return handler

        return add

    def on_message(self, handler: MessageHandler) -> MessageHandler:
        """Adds a handler for the messages of other users that have a text, also for those whose keys come late."""

        async def call(fields: Fields) -> None:
            if "text" in fields and fields["from"] != self.user:
                await handler(Message.of(fields))

        self.on("message")(call)
        self.on("decrypted")(call)
        return handler

    async def run(self) -> None:
        """Runs until `stop` is called, a handler fails, or the server refuses the device for good."""
        async with self:
            await _wait(self._connection().ended)

    def stop(self) -> None:
        """Ends the client once the running handler has returned. It then waits up to 10 seconds for unsent messages."""
        self._is_stopping = True
        if self._running and not self._is_handling:
            self._running[1].cancel()

    async def __aenter__(self) -> Self:
        """Opens the state directory. The client connects in the background, and reconnects by itself."""
        if self._running:
            raise RuntimeError("the client runs already")
        connection = Connection(self._settings)
        self._is_stopping = False
        dispatcher = asyncio.create_task(self._dispatch(connection))
        dispatcher.add_done_callback(lambda _: connection.close())
        self._running = (connection, dispatcher)
        try:
            await _wait(connection.opened, connection.ended, until=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            await self.__aexit__()
            raise
        if not connection.opened.done():
            await self.__aexit__()
        return self

    async def __aexit__(self, *_: object) -> None:
        """Cancels a running handler, waits up to 10 seconds for unsent messages, and closes the state directory."""
        if not self._running:
            return
        connection, dispatcher = self._running
        self._is_stopping = True
        dispatcher.cancel()
        try:
            await _wait(dispatcher, connection.ended)
        finally:
            self._running = None
        failure = None if dispatcher.cancelled() else dispatcher.exception()
        failure = connection.ended.result() or failure
        if failure:
            raise failure

    async def send(self, text: str, *, to: str | None = None, group: str | None = None, id: str | None = None) -> Sending:
        """Sends a text `to` a user or to a `group`, connected or not. When it returns, the message is in the outbox.

        `id` is a UUID version 7. The server takes only the first message with it.
        """
        return await self._enqueue("send", _given(to=to, group=group, text=text, id=id))

    async def answer(self, message: Message, text: str, part: int = 0) -> Sending:
        """Sends a text to the conversation of a message, once: nobody gets a second one for the same message and `part`.

        The answer to a message that is older than 7 days fails, because the server could not tell whether it is a repetition.
        """
        to = None if message.group else _partner(message)
        return await self.send(text, to=to, group=message.group, id=message.answer_id(part))

    async def react(self, message: Message, *emoji: str) -> Sending:
        """Sets all of this user's reactions to a message."""
        return await self._enqueue("react", {**_pointer(message), "emoji": emoji})

    async def send_poll(
        self, question: str, options: Iterable[str], *, to: str | None = None, group: str | None = None, multiple: bool = False
    ) -> Sending:
        """Sends a poll with 2 to 8 options. With `multiple`, each user may vote for several. Votes are the reactions 1️⃣ to 8️⃣."""
        poll = {"question": question, "options": list(options), "multiple": multiple}
        return await self._enqueue("send", _given(to=to, group=group, poll=poll))

    async def send_file(
        self,
        path: Path,
        text: str | None = None,
        *,
        to: str | None = None,
        group: str | None = None,
        as_file: bool = False,
        refuse_metadata: bool = False,
    ) -> Sent:
        """Uploads a file of at most 100 MiB, and waits until the server has its message.

        A picture or video loses its location, unless `as_file` keeps all its bytes. If the location cannot be removed, the
        file is sent with a warning in the log, or with `refuse_metadata` fails with `metadata_unremovable`.
        """
        file = {"path": os.path.abspath(path), "as_file": as_file, "refuse_metadata": refuse_metadata}
        fields = _given(to=to, group=group, text=text, file=file)
        return await Sending(await self._connection().ask("send", fields)).sent()

    async def download(self, message: Message, path: Path) -> str:
        """Saves the file of a message under `path`, or under a free name in that folder, and returns its path."""
        (event,) = await self.request("download", {**_pointer(message), "path": os.path.abspath(path)})
        return str(event.fields["path"])

    async def export(self, path: Path, *, user: str | None = None, group: str | None = None) -> Fields:
        """Saves the chat with a `user` or of a `group`, or else all of this user's data, as a ZIP file that is not encrypted.

        `path` is the file or its folder. Returns the fields of the event `exported`. Progress comes as the event `exporting`.
        """
        (event,) = await self.request("export", _given(**{"with": user}, group=group, path=os.path.abspath(path)))
        return event.fields

    async def history(self, *, user: str | None = None, group: str | None = None, limit: int = 50) -> list[Message]:
        """Returns the texts among the last `limit` entries of the chat with a `user` or of a `group`, the oldest first."""
        events = await self.request("history", _given(**{"with": user}, group=group, limit=limit))
        return [Message.of(fields) for name, fields in events if name == "message" and "text" in fields]

    async def create_group(self, name: str, members: Iterable[str] = ()) -> str:
        """Makes a group, invites the `members`, and returns its id."""
        (event,) = await self.request("group_create", {"name": name, "members": list(members)})
        return str(event.fields["group"])

    async def join(self, group: str) -> None:
        """Accepts the invitation to a group."""
        await self.request("group_accept", {"group": group})

    async def members(self, group: str) -> list[Member]:
        """Returns the members of a group, and the invited users."""
        (event,) = await self.request("roster", {"group": group})
        return [Member(item["user"], item["role"]) for item in event.fields["items"]]

    async def request(self, command: str, fields: Fields | None = None) -> list[Event]:
        """Runs any command of `docs/reference/chat-json.md`, and returns the events that answer it. Without a connection most of them wait.

        Raises `IrisError` if the command is refused.
        """
        if command in ("handled", "quit", "ref"):
            raise IrisError("bad_command", f"{command} is the client's own business")
        return await (await self._connection().ask(command, fields or {}))

    async def _enqueue(self, command: str, fields: Fields) -> Sending:
        return Sending(await self._connection().enqueue(command, fields))

    async def _dispatch(self, connection: Connection) -> None:
        while not self._is_stopping:
            event = await connection.backlog.get()
            self._is_handling = True
            try:
                for handler in list(self._handlers.get(event.name, ())):
                    await handler(event.fields)
                await connection.confirm(event)
            except asyncio.CancelledError as error:
                task = asyncio.current_task()
                if task and task.cancelling():
                    raise
                # Otherwise the client would end as if it had been stopped.
                raise RuntimeError("a handler has awaited something that was cancelled") from error
            finally:
                self._is_handling = False

    def _connection(self) -> Connection:
        if not self._running:
            raise IrisError("closed", "the client does not run: use `async with`, or call this from a handler")
        return self._running[0]


async def _wait(*futures: asyncio.Future[Any], until: str = asyncio.ALL_COMPLETED) -> None:
    """Waits without raising the exceptions of the futures. A cancellation does not reach them."""
    await asyncio.wait(futures, return_when=until)


def _credential(api_key: str | None, api_key_file: Path | None, token: Callable[[], str] | None, token_file: Path | None) -> Credential:
    if sum(each is not None for each in (api_key, api_key_file, token, token_file)) != 1:
        raise ValueError("give exactly one of api_key, api_key_file, token and token_file")
    if api_key is not None:
        return _native.ApiKey.parse(api_key)
    if api_key_file is not None:
        return _native.ApiKey.read(os.fspath(api_key_file))
    if token_file is not None:
        return os.fspath(token_file)
    if not callable(token):
        raise TypeError("token: a function that returns a token, because tokens expire")
    return token


def _user(given: str | None, credential: Credential) -> str:
    if isinstance(credential, _native.ApiKey):
        if given not in (None, credential.user()):
            raise ValueError(f"user: the API key belongs to {credential.user()}, so leave this out")
        return credential.user()
    if given is None:
        raise ValueError("user: give the user of the tokens")
    return given


def _given(**fields: object) -> Fields:
    return {name: value for name, value in fields.items() if value is not None}


def _partner(message: Message) -> str:
    return str(message.fields.get("to", message.sender))


def _pointer(message: Message) -> Fields:
    """Returns the fields that name a message and its conversation."""
    place = {"group": message.group} if message.group else {"with": _partner(message)}
    return {**place, "message": {"from": message.sender, "id": message.id}}
