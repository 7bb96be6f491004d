"""Stored solutions were written for simpler modules than Python's own. These additions keep them working."""

import collections
import functools
import random

from . import api
from .running import current


class deque(collections.deque):
    """Also has what a list has."""

    def __getitem__(self, at):
        return list(self)[at] if isinstance(at, slice) else super().__getitem__(at)

    def __eq__(self, other):
        return list(self) == other if isinstance(other, list) else super().__eq__(other)

    def __ne__(self, other):
        return not self == other

    def __add__(self, other):
        return list(self) + other if isinstance(other, list) else super().__add__(other)

    def __radd__(self, other):
        return other + list(self) if isinstance(other, list) else NotImplemented

    def pop(self, at=-1):
        if at == -1:
            return super().pop()
        item = self[at]
        del self[at]
        return item

    def sort(self, **how):
        items = sorted(self, **how)
        self.clear()
        self.extend(items)


class TextUUID(str):
    """A string of 32 hexadecimal digits that also works as a `UUID`."""

    __slots__ = ()

    @property
    def __class__(self):
        return _uuid_class()

    def __getattr__(self, name):
        return getattr(_uuid_class()(self), name)

    def __copy__(self):
        return self

    def __deepcopy__(self, memo):
        return self


@functools.cache
def _uuid_class():
    from uuid import UUID

    return UUID


def _uuid4():
    draw = current().random
    digits = "".join(["0123456789abcdef"[int(draw() * 16)] for _ in range(32)])
    return TextUUID(_uuid_class()(digits, version=4).hex)


class LenientRandom(random.Random):
    """Also takes floats as bounds, and a set or a dict as a population."""

    def randint(self, a, b):
        if isinstance(a, float) or isinstance(b, float):
            return a + int(self.random() * (b - a + 1))
        return super().randint(a, b)

    def sample(self, population, k, **options):
        return super().sample(population if isinstance(population, range) else list(population), k, **options)


def additions_to(name):
    """Returns the names that differ in a node's copy of a module. Call it before the module's classes are frozen."""
    if name == "uuid":
        # Equal values need equal hashes.
        _uuid_class().__hash__ = lambda self: hash(self.hex)
        return {"uuid4": _uuid4}
    if name == "time":
        return {
            "ticks_ms": lambda: int(api.time()),
            "ticks_add": lambda a, b: a + b,
            "ticks_diff": lambda a, b: a - b,
        }
    return {"deque": deque} if name == "collections" else {}
