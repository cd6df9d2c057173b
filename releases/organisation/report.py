"""Opens a fixture, goes on with its story, and reports what people and programs find."""

import json
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from .devices import Bot, Gateway, Terminal
from .processes import WAIT_S, Fields, Machine
from .site import Site

STORES = "files", "postgresql"
SOURCES = "data", "backup"
# Seconds after the beginning of the story at which a fixture is opened. The story has ended then, and its timer has not.
OPENED_S = 900
# The same for a second start. The timer and a key have expired then, and the provider has to be asked again.
NEXT_DAY_S = 26 * 3_600


@contextmanager
def opened(iris: str, fixture: Path, store: str, source: str) -> Iterator[Site]:
    """Gives a server that is not started yet, with the data as they were left, or restored from their backup."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        subprocess.run(["tar", "--no-same-owner", "-xzf", fixture / f"{store}.tar.gz", "-C", folder], check=True)
        site = Site(Machine(stack, folder, OPENED_S), iris, store)
        if source == "backup":
            shutil.rmtree(folder / ("files" if site.database else "data"))
            site.command("restore backups")
        elif site.database:
            site.database.load("tables.sql")
        yield site


def of_site(site: Site) -> Fields:
    """Reports on the server, the terminals and the gateway."""
    tea = {"group": site.machine.read("tea.group")}
    bob = Terminal(site, "bob")
    found: Fields = {"timeline without a server": _lines(bob.timeline(tea, "disappears"))}
    bob.process.kill()
    site.start()
    site.command("upgrade --finish")
    found["data keys"] = re.findall(r"data key \d+", site.command("admin keys"))
    found |= _accounts(site)
    alice = Terminal(site, "alice")
    alice.event("synced")
    found |= _gateway(site, alice)
    found |= _conversations(site, alice, tea)
    alice.quit()
    return found | _next_day(site, tea)


def of_bot(site: Site, bot: Bot) -> Fields:
    process = bot.start(site, "show")
    stored = _lines(json.loads(process.line()))
    process.kill()
    site.start()
    bot.start(site, "answer")
    alice = Terminal(site, "alice")
    chat = {"with": bot.user}
    alice.timeline(chat, "echo: not processed")
    alice.post("send", {"to": bot.user}, text="new")
    return {"timeline without a server": stored, "timeline of alice": _lines(alice.timeline(chat, "echo: new"))}


def _accounts(site: Site) -> Fields:
    customer = site.with_key("short.key", "GET /api/v2/users/customer").body
    token = "POST /api/v2/users/customer/tokens"
    return {
        "API keys": _api_keys(site),
        "managed user": customer["name"],
        "token for the managed user": {name: site.with_key(f"{name}.key", token, {"device": "web"}).status for name in ("shop", "short")},
        "account of a subject with a new name": site.sign_on("subject-0", "caroline", "other").body["user"],
    }


def _api_keys(site: Site) -> Fields:
    return {name: site.with_key(f"{name}.key", "GET /api/v2/me").status for name in ("shop", "short", "leaked")}


def _gateway(site: Site, alice: Terminal) -> Fields:
    gateway = Gateway(site)
    gateway.wait_until_ready()
    alice.timeline({"with": "shop"}, "written offline")
    repeated = gateway.send("Order 17 has shipped").body["seq"]
    alice.post("send", {"to": "shop"}, text="new")
    delivered = [site.services.events.get(timeout=WAIT_S)["data"]["text"] for _ in range(2)]
    gateway.send("goes on")
    found = {
        "gateway: seq of a repeated request": repeated,
        "gateway: delivered by its webhook": delivered,
        "gateway: journal": gateway.journal(),
        "gateway: token without the scope": gateway.call("GET /api/v2/conversations", token="sender").body["code"],
        "gateway: timeline of alice": _lines(alice.timeline({"with": "shop"}, "goes on")),
    }
    gateway.process.kill()
    return found


def _conversations(site: Site, alice: Terminal, tea: Fields) -> Fields:
    bob = Terminal(site, "bob")
    found: Fields = {"file of an unfinished upload": alice.download({"with": "bob"}, "the plan")}
    posts = ("CI", "Build 812 failed"), ("Old", "refused"), ("CI", "Build 813 passed")
    found["posts to webhooks"] = [site.post_notice(hook, text) for hook, text in posts]
    found["webhooks"] = [hook["name"] for hook in bob.ask("webhooks", tea, "webhooks")["items"]]
    bob.post("send", tea, text="goes on")
    bob.quit()
    # A new device has nothing but the recovery key, so all that it shows comes from the server.
    phone = Terminal(site, "bob", "phone")
    phone.event("synced")
    found["timeline of a new device"] = _lines(phone.timeline(tea, "goes on"))
    found["file"] = phone.download(tea, "the menu")
    phone.process.kill()
    return found


def _next_day(site: Site, tea: Fields) -> Fields:
    site.kill()
    site.machine.set_clock(NEXT_DAY_S)
    if site.database:
        site.database.stop()
        site.database.start()
    site.start()
    renewed = site.from_browser("token", {"user": "dave", "device": "browser"}, site.machine.read("dave.cookies"))
    alice = Terminal(site, "alice")
    alice.event("synced")
    return {
        "next day: API keys": _api_keys(site),
        "next day: session": renewed.status,
        "next day: refresh tokens at the provider": site.services.refresh_tokens,
        "next day: texts": [item["text"] for item in alice.timeline(tea, "stays")["items"] if "text" in item],
    }


def _lines(page: Fields) -> list[str]:
    return [_line(item) for item in page["items"]]


def _line(item: Fields) -> str:
    """Describes an item of a timeline without its ids and times."""
    parts = [str(item[key]) for key in ("from", "type", "change", "webhook", "seconds", "text") if key in item]
    parts += [key for key in ("encrypted", "edited", "doubtful", "expires_at", "sending") if item.get(key)]
    parts += [f"mentions {user}" for user in item.get("mentions", [])]
    parts += [f"{reaction['emoji']} of {user}" for reaction in item.get("reactions", []) for user in reaction["users"]]
    if "reply_to" in item:
        parts.append(f"quotes {item['reply_to']['text']}")
    if "file" in item:
        parts.append(f"{item['file']['name']} of {item['file']['size']} bytes")
    return " | ".join(parts)
