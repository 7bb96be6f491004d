import asyncio
import os
import random
import sys
import time

known: set[str] = set()


def learn(value: str) -> None:
    if value not in known:
        known.add(value)
        print("got", value, flush=True)


async def gossip() -> None:
    while True:
        await asyncio.sleep(0.1)
        print(await asyncio.to_thread(time.time), file=sys.stderr)
        if known:
            print("tell", random.randrange(1000), random.choice(list(known)), flush=True)


async def main() -> None:
    loop = asyncio.get_running_loop()
    reader = asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    print("ready", os.getpid(), os.urandom(8).hex(), flush=True)
    task = asyncio.create_task(gossip())
    async for line in reader:
        loop.call_later(random.random() / 50, learn, line.decode().strip())
    task.cancel()


asyncio.run(main())
