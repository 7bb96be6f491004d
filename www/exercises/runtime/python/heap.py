"""Frees the interpreter's memory between inputs, and keeps enough of it to report that it is full."""

import gc

# The number of new objects after which cycles are collected.
_COLLECT_AFTER = 50_000
_RESERVE_BYTES = 4 << 20

_reserve = []
# Gives up the reserve. It needs no memory itself, not even for a frame.
release = _reserve.clear


def install():
    gc.disable()
    gc.freeze()
    tidy()


def tidy():
    """Call this between inputs, where finalizers can issue no commands. After `release`, it frees all that it can."""
    if _reserve and gc.get_count()[0] <= _COLLECT_AFTER:
        return
    gc.collect()
    try:
        if not _reserve:
            _reserve.append(bytearray(_RESERVE_BYTES))
    except MemoryError:
        pass  # other nodes still fill the memory
