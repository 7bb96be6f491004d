"""Shows and measures the variables of a node."""

import asyncio
import enum
import gc
import math
from collections import deque
from types import FunctionType, MethodType, ModuleType

_DEPTH_MAX = 6
_SEQUENCES = (list, tuple, set, frozenset, deque)
_NOT_DATA = (type, ModuleType, FunctionType, MethodType, asyncio.AbstractEventLoop)
# Objects of these modules lead to the interpreter's own state, or are types.
_OPAQUE_MODULES = ("typing", "logging", "__future__")
_DRIVERS = f"{__package__}.classes."
_PLAIN = {int, str, bool, type(None)}


def is_own(kind):
    """Whether a node's code has defined a class, or a driver supplies it."""
    return kind.__module__ == "node" or kind.__module__.startswith(_DRIVERS)


def _is_data(value):
    return not callable(value) and not isinstance(value, _NOT_DATA) and type(value).__module__ not in _OPAQUE_MODULES


def of(namespace):
    return {
        name: value
        for name, value in namespace.items()
        if name not in ("me", "nodes") and not name.startswith("__") and _is_data(value)
    }


def plain(value, depth=0):
    """Returns a value that can be written as JSON."""
    kind = type(value)
    if kind in _PLAIN:
        return value
    if depth <= _DEPTH_MAX:
        # These are the most common cases of those below.
        if kind is dict:
            return {str(key): item if type(item) in _PLAIN else plain(item, depth + 1) for key, item in value.items()}
        if kind is list or kind is tuple:
            return [item if type(item) in _PLAIN else plain(item, depth + 1) for item in value]
    if isinstance(value, enum.Enum):
        return str(value.name).lower()
    if isinstance(value, float) and not math.isfinite(value):
        return str(value)
    if value is None or isinstance(value, (int, float, str)):
        return value
    if depth > _DEPTH_MAX:
        return "…"
    if isinstance(value, dict):
        return {str(key): plain(item, depth + 1) for key, item in value.items()}
    if isinstance(value, _SEQUENCES):
        return [plain(item, depth + 1) for item in value]
    if isinstance(value, asyncio.Future):
        return "done" if value.done() else "waiting"
    if not is_own(type(value)):
        return str(value)
    slots = getattr(value, "__slots__", ())
    fields = {name: getattr(value, name) for name in slots if name[0] != "_" and hasattr(value, name)}
    return plain(fields | getattr(value, "__dict__", {}), depth + 1)


def hold_more_than(namespaces, limit):
    """Whether more than `limit` values can be reached. This runs none of the learner's methods."""
    todo, seen = [value for namespace in namespaces for value in of(namespace).values()], set()
    while todo and limit >= 0:
        value = todo.pop()
        if type(value) in (str, bytes, bytearray):
            limit -= len(value) >> 3
        elif gc.is_tracked(value) or type(value) is tuple:
            if id(value) in seen or not _is_container(value):
                continue
            seen.add(id(value))
            items = value if type(value) is list else gc.get_referents(value)
            limit -= len(items)
            # Visiting each item is slow, so a list that ends with a number counts as a list of numbers.
            if limit >= 0 and not (items is value and items and type(items[-1]) in (int, float)):
                todo.extend(items)
    return limit < 0


def _is_container(value):
    kind = type(value)
    return issubclass(kind, (dict, *_SEQUENCES)) or (is_own(kind) and not issubclass(kind, type))
