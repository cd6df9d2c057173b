"""What happens in the organisation. It ends with a killed server, and with unfinished work on its devices."""

import json
import secrets
from urllib.parse import urlsplit

from .devices import Bot, Gateway, Terminal
from .processes import WAIT_S, Fields, wait_until
from .site import Site

TIMER_S = 3_600


def live(site: Site, bots: list[Bot]) -> None:
    site.start()
    _make_accounts(site)
    alice = Terminal(site, "alice")
    bob = Terminal(site, "bob")
    for terminal in (alice, bob):
        terminal.event("synced")
        terminal.event("encryption", has_recovery_key=True)
    group = alice.ask("group_create", {"name": "Tea", "members": ["bob"], "policy": ["admins_add"]}, "group")["group"]
    site.machine.write("tea.group", group)
    tea = {"group": group}
    _chat(site, alice, bob, tea)
    _rotate_keys(site)
    _add_webhooks(site, alice, tea)
    alice.post("send", tea, text="stays")
    alice.post("timer", tea, seconds=TIMER_S)
    alice.post("send", tea, text="disappears")
    bob.timeline(tea, "disappears")
    _use_gateway(site, alice)
    for bot in bots:
        _use_bot(site, alice, bot)
    alice.quit()
    bob.quit()
    site.command("backup --to backups")
    # Only the folder `since` tells a restore about this.
    leaked = site.with_key("leaked.key", "GET /api/v2/me").body["key"]
    site.command(f"admin bot revoke-key shop {leaked}")
    site.kill()
    _write_offline(site, bots)


def _make_accounts(site: Site) -> None:
    write = site.machine.write
    write("shop.key", site.command("admin bot create shop --name Shop --scope chat,users:read,users:write,users:sign-in"))
    write("leaked.key", site.command("admin bot add-key shop --scope chat"))
    write("short.key", site.command("admin bot add-key shop --scope users:read --days 1"))
    assert site.with_key("shop.key", "PUT /api/v2/users/customer", {"name": "A Customer"}).status < 300
    for number, user in enumerate(("carol", "dave")):
        signed_in = site.sign_on(f"subject-{number}", user, "browser")
        assert signed_in.status == 200, signed_in
        write(f"{user}.cookies", signed_in.cookies)


def _chat(site: Site, alice: Terminal, bob: Terminal, tea: Fields) -> None:
    first = alice.post("send", tea, text="at four")
    bob.timeline(tea, "at four")
    bob.post("send", tea, text="**with cake**, @alice", reply_to=first)
    bob.post("react", tea, message=first, emoji=["👍", "🍰"])
    alice.post("edit", tea, message=first, text="at five")
    alice.post("delete", tea, message=alice.post("send", tea, text="wrong chat"))
    site.machine.write("menu.txt", "Sencha, Grüntee 🍵")
    alice.post("send", tea, text="the menu", file={"path": "menu.txt"})
    (site.machine.folder / "menu.txt").unlink()


def _rotate_keys(site: Site) -> None:
    site.machine.write("master.key.previous", site.machine.read("master.key"))
    site.machine.write("master.key", secrets.token_hex(32))
    site.command("admin keys rotate-master")
    (site.machine.folder / "master.key.previous").unlink()
    site.command("admin keys rotate-data")
    wait_until("the end of the rotation", lambda: "data key 1" not in site.command("admin keys"))


def _add_webhooks(site: Site, alice: Terminal, tea: Fields) -> None:
    for name in ("CI", "Old"):
        url = alice.ask("webhook_add", tea | {"name": name}, "webhooks")["url"]
        site.machine.write(f"{name}.hook", urlsplit(url).path)
    assert site.post_notice("CI", "Build 812 failed") == 200
    alice.ask("webhook_remove", tea | {"name": "Old"}, "webhooks")


def _use_gateway(site: Site, alice: Terminal) -> None:
    site.run("gateway secret webhook.secret")
    for name, scopes in (("checkout", "send,read,groups,webhooks"), ("sender", "send")):
        site.machine.write(f"{name}.token", site.run(f"gateway token --state gateway --name {name} --scope {scopes}"))
    gateway = Gateway(site)
    gateway.wait_until_ready()
    assert gateway.send("Order 17 has shipped").status == 201
    alice.post("send", {"to": "shop"}, text="delivered")
    site.services.events.get(timeout=WAIT_S)
    site.services.takes_events = False
    alice.post("send", {"to": "shop"}, text="not delivered")
    wait_until("a failed delivery", lambda: gateway.call("GET /api/v2/webhooks").body["items"][0]["state"] == "retrying")
    gateway.process.stop()


def _use_bot(site: Site, alice: Terminal, bot: Bot) -> None:
    site.machine.write(f"{bot.user}.key", site.command(f"admin bot create {bot.user} --scope chat"))
    process = bot.start(site, "hang")
    assert process.line() == "live"
    alice.post("send", {"to": bot.user}, text="hello")
    alice.timeline({"with": bot.user}, "echo: hello")
    alice.post("send", {"to": bot.user}, text="not processed")
    assert process.line() == "hangs"
    process.kill()


def _write_offline(site: Site, bots: list[Bot]) -> None:
    bob = Terminal(site, "bob")
    site.machine.write("plan.txt", "Boil water")
    bob.process.write({"send": {"to": "alice", "text": "the plan", "file": {"path": "plan.txt"}}})
    bob.event("transfer", state="running")
    bob.process.kill()
    (site.machine.folder / "plan.txt").unlink()
    gateway = Gateway(site)
    assert gateway.send("written offline").status == 202
    gateway.process.kill()
    for bot in bots:
        process = bot.start(site, "write")
        assert json.loads(process.line())["items"][-1]["text"] == "written offline"
        process.kill()
