"""Makes the clocks and random numbers of the standard library those of the running node."""

import os
import random
import sys
import time

from . import api
from .running import NodeError, current
from .stored import LenientRandom


def _seconds():
    return api.time() / 1000


def _nanoseconds():
    return round(api.time() * 1_000_000)


def _sleep(seconds):
    driver = current().driver
    if driver and driver.blocking:
        return driver.sleep(seconds)
    raise NodeError("a node cannot block; use set_timer and on_timer, or await asyncio.sleep")


def _calendar_time(seconds=None, convert=time.gmtime):
    return convert(_seconds() if seconds is None else seconds)


def _format_time(pattern, moment=None, convert=time.strftime):
    return convert(pattern, moment or _calendar_time())


def urandom(size):
    return bytes(int(api.random() * 256) for _ in range(size))


_COUNTERS = ("time", "monotonic", "perf_counter", "process_time")
# What differs in the module `time`.
CLOCK = {
    **dict.fromkeys(_COUNTERS, _seconds),
    **{f"{name}_ns": _nanoseconds for name in _COUNTERS},
    **dict.fromkeys(("gmtime", "localtime"), _calendar_time),
    "sleep": _sleep,
    "strftime": _format_time,
    "ctime": lambda seconds=None: time.asctime(_calendar_time(seconds)),
}


def install():
    vars(time).update(CLOCK)
    # `logging` keeps this function in a class, where it must not become a method.
    time.gmtime = time.localtime = staticmethod(_calendar_time)
    os.urandom = random._urandom = urandom
    # The C version of `datetime` reads the real clock. Without it, Python uses a version that calls `time`.
    sys.modules["_datetime"] = None


class SeededRandom(random.Random):
    """Stands for `random.Random`. Without a seed, it takes one from the node."""

    def seed(self, a=None, version=2):
        super().seed(urandom(8) if a is None else a, version)


class NodeRandom(LenientRandom):
    """The generator behind the functions of `random`. It draws from the simulation until the code gives a seed."""

    is_seeded = False

    def seed(self, a=None, version=2):
        self.is_seeded = a is not None
        if self.is_seeded:
            super().seed(a, version)

    def random(self):
        return super().random() if self.is_seeded else api.random()

    def getrandbits(self, k):
        if self.is_seeded:
            return super().getrandbits(k)
        return int.from_bytes(urandom((k + 7) // 8), "big") >> (-k % 8)

    def _randbelow(self, n):
        if self.is_seeded or n > 2**32:
            return self._randbelow_with_getrandbits(n)
        return int(api.random() * n)
