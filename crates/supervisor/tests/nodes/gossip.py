import os
import random
import sys
import threading
import time
import uuid

known: set[str] = set()
lock = threading.Lock()


def learn(value: str) -> None:
    time.sleep(random.random() / 50)
    with lock:
        if value not in known:
            known.add(value)
            print("got", value, flush=True)


def gossip() -> None:
    while not threading.Event().wait(0.1):
        with lock:
            print(time.time(), file=sys.stderr)
            if known:
                print("tell", random.randrange(1000), random.choice(list(known)), flush=True)


print("ready", os.getpid(), uuid.uuid4(), hash("text"), "at", id(object()), flush=True)
threading.Thread(target=gossip, daemon=True).start()
for line in sys.stdin:
    threading.Thread(target=learn, args=[line.strip()]).start()
