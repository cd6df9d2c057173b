"""Tests the installed package against the `iris dev` whose directory is in IRIS_DEV. `package.test.mjs` runs this file."""

import asyncio
import json
import logging
import os
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Awaitable, Callable
from functools import wraps
from pathlib import Path
from typing import Any

from iris_chat import Client, Event, IrisError, Member, Message, new_recovery_key
from iris_chat._backlog import PASSING_EVENTS_MAX, Backlog

DEV = Path(os.environ["IRIS_DEV"])
READY = json.loads((DEV / "ready.json").read_text())
LIMIT_SECONDS = 180

logging.getLogger("iris_chat").addHandler(logging.NullHandler())
logging.getLogger("asyncio").setLevel(logging.ERROR)


def iris(*words: str) -> str:
    return subprocess.run([os.environ["IRIS_BINARY"], *words, "--dir", DEV], check=True, capture_output=True, text=True).stdout


def offline() -> str:
    raise ConnectionError("offline")


def inbox(client: Client) -> asyncio.Queue[Message]:
    messages: asyncio.Queue[Message] = asyncio.Queue()
    client.on_message(messages.put)
    return messages


def limited(test: Callable[[Any], Awaitable[None]]) -> Callable[[Any], Awaitable[None]]:
    @wraps(test)
    async def run(self: Any) -> None:
        async with asyncio.timeout(LIMIT_SECONDS):
            await test(self)

    return run


class ClientTest(unittest.IsolatedAsyncioTestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def client(self, user: str, device: str = "one", **more: Any) -> Client:
        usual = {"ca": READY["ca_file"], "state": self.folder / f"{user}-{device}", "token": lambda: iris("token", "--user", user, "--device", device)}
        return Client(READY["address"], user=user, device=device, **(usual | more))

    def bot(self, **more: Any) -> Client:
        usual = {"server": READY["address"], "ca": READY["ca_file"], "state": self.folder / "bot", "device": "one"}
        return Client(**(usual | more))

    async def started(self, client: Client) -> Client:
        """Starts a client for the rest of the test, and waits until it has keys."""
        synced: asyncio.Queue[object] = asyncio.Queue()
        client.on("synced")(synced.put)
        await self.enterAsyncContext(client)
        await synced.get()
        return client

    @limited
    async def test_a_message_comes_again_until_its_handler_has_returned(self) -> None:
        ann = self.client("a1")
        answers = inbox(ann)
        await self.started(ann)
        for text in ("first", "second"):
            await (await ann.send(text, to="b1")).sent()
        seen = []

        def bot(ending: str) -> Client:
            client = self.client("b1")

            @client.on_message
            async def handle(message: Message) -> None:
                seen.append(message.text)
                sending = await client.answer(message, f"{message.text}, {ending}")
                if ending == "raises":
                    # A handler can wait for a later event.
                    await sending.sent()
                    raise LookupError
                client.stop()

            return client

        with self.assertRaises(LookupError):
            await bot("raises").run()
        await bot("returns").run()
        await bot("returns").run()
        self.assertEqual(seen, ["first", "first", "second"])
        received = [await answers.get(), await answers.get()]
        self.assertEqual([(each.text, each.encrypted) for each in received], [("first, raises", True), ("second, returns", True)])
        self.assertEqual(len(await ann.history(user="b1")), 4)
        self.assertNotIn("first", repr(received[0]))

    @limited
    async def test_a_send_that_has_returned_survives_a_kill_without_a_connection(self) -> None:
        program = """if True:
            import asyncio, os, sys
            from iris_chat import Client
            async def main():
                async with Client(sys.argv[1], ca=sys.argv[2], state=sys.argv[3], user="a2", device="one", token_file="missing") as client:
                    await client.send("Grüße 👋", to="b2")
                    os.kill(os.getpid(), 9)
            asyncio.run(main())
        """
        killed = await asyncio.create_subprocess_exec(sys.executable, "-c", program, READY["address"], READY["ca_file"], self.folder / "a2-one")
        self.assertEqual(await killed.wait(), -9)
        ben = self.client("b2")
        messages = inbox(ben)
        await self.started(ben)
        async with self.client("a2"):
            self.assertEqual((await messages.get()).text, "Grüße 👋")

    @limited
    async def test_groups_files_reactions_and_other_commands(self) -> None:
        ann = self.client("a3", changes=True)
        ben = self.client("b3")
        reactions: asyncio.Queue[Any] = asyncio.Queue()
        ann.on("reaction")(reactions.put)
        messages = inbox(ben)
        await asyncio.gather(self.started(ann), self.started(ben))
        group = await ann.create_group("Tea", ["b3"])
        self.assertEqual(await ann.members(group), [Member("a3", "owner"), Member("b3", "invited")])
        await ben.join(group)
        (self.folder / "plan.bin").write_bytes(bytes(range(256)))
        sent = await ann.send_file(self.folder / "plan.bin", "the plan", group=group)
        message = await messages.get()
        self.assertEqual((message.id, message.group, message.sender, message.text), (sent.id, group, "a3", "the plan"))
        self.assertEqual(Path(await ben.download(message, self.folder / "copy")).read_bytes(), bytes(range(256)))
        await ben.react(message, "👍")
        self.assertEqual((await reactions.get())["emoji"], ["👍"])
        (self.folder / "photo.raf").write_bytes(b"FUJIFILMCCD-RAW 0201")
        with self.assertLogs("iris_chat", "WARNING"):
            await ann.send_file(self.folder / "photo.raf", group=group)
        await messages.get()
        with self.assertRaisesRegex(IrisError, "location"):
            await ann.send_file(self.folder / "photo.raf", group=group, refuse_metadata=True)
        await ann.send_file(self.folder / "photo.raf", group=group, as_file=True, refuse_metadata=True)
        self.assertEqual(Path(await ben.download(await messages.get(), self.folder / "raw")).read_bytes(), b"FUJIFILMCCD-RAW 0201")

        async def names(command: str, fields: Any) -> list[str]:
            return [event.name for event in await ann.request(command, fields)]

        self.assertEqual(await names("strict", {}), ["strict", "done"])
        self.assertEqual(await names("presence", {"users": ["b3", "nobody"], "group": group}), ["presence", "presence"])
        found = await ann.request("search", {"text": "plan"})
        self.assertEqual([hit["item"]["text"] for event in found for hit in event.fields["hits"]], ["the plan"])
        with self.assertRaises(IrisError) as refused:
            await (await ben.send("hello", group="00" * 16)).sent()
        self.assertFalse(refused.exception.retryable)

    @limited
    async def test_more_commands_than_the_queue_holds_are_answered_in_order(self) -> None:
        async with self.client("a4", token=offline) as ann:
            order = []

            async def ask(number: int) -> None:
                await ann.request("losses")
                order.append(number)

            await asyncio.gather(*map(ask, range(600)))
            self.assertEqual(order, list(range(600)))

    @limited
    async def test_bad_input_is_refused_with_its_cause(self) -> None:
        with self.assertLogs("iris_chat") as logged:
            ann = self.client("a5", token=offline)
            failed: asyncio.Queue[Any] = asyncio.Queue()
            ann.on("connect_failed")(failed.put)
            async with ann:
                await failed.get()
                calls = [
                    (ann.send("", to="b5"), "invalid_body"),
                    (ann.send("x" * 40_000, to="b5"), "invalid_body"),
                    (ann.send("x"), "bad_command: exactly one of to and group"),
                    (ann.send("x", to="no such name"), "bad_command"),
                    (ann.request("unknown"), "bad_command"),
                    (ann.request("quit"), "bad_command"),
                    (self.client("a5").run(), "failed: .* is used by another process"),
                ]
                for call, reason in calls:
                    with self.assertRaisesRegex(IrisError, reason):
                        await call
        self.assertIn("ConnectionError: offline", logged.output[0])
        with self.assertRaisesRegex(IrisError, "closed"):
            await ann.send("late", to="b5")
        for more, reason in [({"recovery_key": "secret"}, "^recovery_key: "), ({"token": None}, "exactly one of"), ({"device": "a b"}, "^device: ")]:
            with self.assertRaisesRegex(ValueError, reason) as wrong:
                await self.client("a5", **more).run()
            self.assertNotIn("secret", str(wrong.exception))

    @limited
    async def test_a_recovery_key_approves_a_second_device_and_a_revoked_one_ends(self) -> None:
        key = new_recovery_key()
        first = self.client("a6", recovery_key=key)
        has_key = asyncio.Event()

        @first.on("encryption")
        async def look(status: Any) -> None:
            if status.get("has_recovery_key"):
                has_key.set()

        running = asyncio.create_task(first.run())
        await has_key.wait()
        second = await self.started(self.client("a6", "two", recovery_key=f"\ufeff{key}\r\n"))
        await second.request("device_revoke", {"device": "one"})
        with self.assertRaisesRegex(IrisError, "device_revoked"):
            await running

    @limited
    async def test_a_bot_signs_in_with_its_api_key_until_that_is_revoked(self) -> None:
        key = iris("admin", "bot", "create", "a7", "--scope", "chat").strip()
        (self.folder / "key").write_bytes(f"\ufeff{key}\r\n\r\n".encode())
        ben = self.client("b7")
        messages = inbox(ben)
        await self.started(ben)
        bot = self.bot(api_key_file=self.folder / "key")
        self.assertEqual(bot.user, "a7")
        async with bot:
            await (await bot.send("Build 812 failed", to="b7")).sent()
        message = await messages.get()
        self.assertEqual((message.sender, message.text, message.encrypted), ("a7", "Build 812 failed", True))

        bot = self.bot(api_key=key, user="a7")
        synced: asyncio.Queue[object] = asyncio.Queue()
        bot.on("synced")(synced.put)
        running = asyncio.create_task(bot.run())
        await synced.get()
        bots = map(json.loads, iris("admin", "bot", "list", "--json").splitlines())
        (listed,) = next(each["keys"] for each in bots if each["user"] == "a7")
        iris("admin", "bot", "revoke-key", "a7", listed["id"])
        with self.assertRaisesRegex(IrisError, "^token_revoked"):
            await running
        with self.assertLogs("iris_chat") as logged, self.assertRaisesRegex(IrisError, "^token_revoked"):
            await bot.run()
        self.assertIn("wrong, revoked or expired", logged.output[0])

    @limited
    async def test_a_wrong_api_key_is_explained_and_not_quoted(self) -> None:
        key = iris("admin", "bot", "create", "a8", "--scope", "users:read").strip()
        cases = [
            ({"api_key": f"{key}!"}, "^api_key: that is not an API key"),
            ({"api_key_file": key}, "^api_key_file: that is a key"),
            ({"api_key_file": self.folder / "missing"}, "^api_key_file: cannot read .*missing"),
            ({"api_key": key, "user": "b8"}, "^user: .* belongs to a8"),
            ({"api_key": key, "token": offline}, "exactly one of"),
            ({"token": offline}, "^user: "),
        ]
        for more, reason in cases:
            with self.assertRaisesRegex(ValueError, reason) as wrong:
                self.bot(**more)
            self.assertNotIn(key, str(wrong.exception))
        with self.assertRaisesRegex(IrisError, "^failed: .*missing"):
            await self.bot(api_key=key, ca=self.folder / "missing").run()
        with self.assertLogs("iris_chat") as logged, self.assertRaisesRegex(IrisError, "^token_revoked"):
            await self.bot(api_key=key).run()
        self.assertIn("lacks the scope `chat`", logged.output[0])

    async def test_a_full_backlog_drops_only_events_of_the_moment_and_alarms_last(self) -> None:
        backlog = Backlog()
        kept = [Event("alarm", {}), Event("message", {"number": 1})]
        typing = [Event("typing", {"at": at}) for at in range(PASSING_EVENTS_MAX + 5)]
        for event in kept + typing:
            backlog.put(event)
        expected = kept + typing[6:]
        self.assertEqual([await backlog.get() for _ in expected], expected)

    def test_the_id_of_an_answer_is_that_of_the_typescript_sdk(self) -> None:
        fields = {"conversation": "07" * 16, "from": "anna", "id": "01900000-0000-7000-8000-000000000001", "sent_at": 1_750_000_000_000}
        self.assertEqual(Message.of(fields | {"seq": 1, "text": ""}).answer_id(), "01977420-dc00-7ee4-b8c2-f71fb5f86211")
