"""The organisation's bot in Python: `echo.py ADDRESS TASK`. It has the same tasks as `echo.mjs`."""

import asyncio
import json
import sys

from iris_chat import Client, Message


async def main(address: str, task: str) -> None:
    client = Client(address, ca="ca.pem", api_key_file="python.key", device="server", state="python-server")
    never = asyncio.Event()

    @client.on_message
    async def echo(message: Message) -> None:
        if task == "answer" or message.text == "hello":
            await (await client.answer(message, f"echo: {message.text}")).sent()
        else:
            if task == "hang":
                print("hangs", flush=True)
            await never.wait()

    @client.on("synced")
    async def announce(_: object) -> None:
        print("live", flush=True)

    async with client:
        if task == "write":
            await client.send("written offline", to="alice")
        if task in ("write", "show"):
            [page] = await client.request("timeline", {"with": "alice"})
            print(json.dumps(page.fields), flush=True)
        await never.wait()


asyncio.run(main(*sys.argv[1:]))
