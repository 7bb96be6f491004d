"""Turns objects into JSON and back, so that a message or a disk holds a copy. The field "$" names a type."""

import enum
import math
from collections import Counter, OrderedDict, defaultdict

from ..running import NodeError
from ..variables import is_own
from ..stored import TextUUID, deque

# JavaScript reads the JSON, and would round larger numbers.
_INTEGER_MAX = 2**53
# JSON has these as they are.
_SAME = {str, bool, type(None)}
_CONTAINERS = {list, dict}
_COLLECTIONS = {kind.__name__: kind for kind in (tuple, set, frozenset, deque)}
_MAPPINGS = {kind.__name__: kind for kind in (dict, Counter, OrderedDict)}
_FACTORIES = {kind.__name__: kind for kind in (list, set, dict, deque, int, float, str, bool)}
_TEXTS = {"uuid4": TextUUID, "int": int, "float": float, "bytes": bytes.fromhex}


class NotData(NodeError):
    """A value that cannot be copied, such as a function or a lock."""


def fields_of(value):
    if not hasattr(type(value), "__slots__"):
        return {**getattr(value, "__dict__", {})}
    slots = [name for kind in type(value).__mro__ for name in vars(kind).get("__slots__", ())]
    return {name: getattr(value, name) for name in slots if hasattr(value, name)} | getattr(value, "__dict__", {})


def encode(value):
    kind = type(value)
    if kind in _SAME:
        return value
    if kind is int:
        return value if -_INTEGER_MAX <= value <= _INTEGER_MAX else {"$": "int", "text": str(value)}
    if kind is list:
        return [encode(item) for item in value]
    if kind is dict:
        fields = {}
        for key, item in value.items():
            if type(key) is not str or key == "$" or key.isdigit():
                return {"$": "dict", "items": _pairs(value)}
            fields[key] = item if type(item) in _SAME else encode(item)
        return fields
    if is_own(kind):
        return _encode_own(value, kind.__qualname__)
    if kind is float:
        return value if math.isfinite(value) and not value.is_integer() else {"$": "float", "text": str(value)}
    if kind is bytes:
        return {"$": "bytes", "text": value.hex()}
    if kind in _COLLECTIONS.values():
        return {"$": kind.__name__, "items": [encode(item) for item in value]}
    if kind in _MAPPINGS.values():
        return {"$": kind.__name__, "items": _pairs(value)}
    if kind is defaultdict and value.default_factory in _FACTORIES.values():
        return {"$": "defaultdict", "default": value.default_factory.__name__, "items": _pairs(value)}
    if kind is TextUUID:
        return {"$": "uuid4", "text": str(value)}
    if kind.__name__ == "UUID":
        return {"$": "UUID", "text": str(value)}
    raise NotData(f"a {kind.__name__} cannot be copied to a peer; use numbers, strings, containers and dataclasses")


def _pairs(mapping):
    return [[encode(key), encode(item)] for key, item in mapping.items()]


def _encode_own(value, name):
    if "<locals>" in name:
        raise NotData(f"other nodes cannot find the class {type(value).__name__}; define it at the top level")
    if isinstance(value, enum.Enum):
        return {"$": name, "name": value._name_}
    if isinstance(value, tuple):
        return {"$": name, "items": [encode(item) for item in value]}
    fields = {"$": name}
    for field, item in fields_of(value).items():
        fields[field] = item if type(item) in _SAME else encode(item)
    return fields


def decode(value, find):
    """`find` returns the class of a name."""
    if type(value) is list:
        return [decode(item, find) if type(item) in _CONTAINERS else item for item in value]
    if type(value) is not dict:
        return value
    fields = value.copy()
    for key, item in value.items():
        if type(item) in _CONTAINERS:
            fields[key] = decode(item, find)
    name = fields.pop("$", None)
    if name is None:
        return fields
    if name in _TEXTS:
        return _TEXTS[name](fields["text"])
    if kind := _COLLECTIONS.get(name) or _MAPPINGS.get(name):
        return kind(dict(fields["items"]) if name in _MAPPINGS else fields["items"])
    if name == "defaultdict":
        return defaultdict(_FACTORIES[fields["default"]], fields["items"])
    if name == "UUID":
        return __import__("uuid").UUID(fields["text"])
    return _decode_own(find(name), fields)


def _decode_own(kind, fields):
    if issubclass(kind, enum.Enum):
        return kind._member_map_[fields["name"]]
    if issubclass(kind, tuple):
        return tuple.__new__(kind, fields["items"])
    value = object.__new__(kind)
    assign = object.__setattr__  # a frozen dataclass refuses setattr
    for name, item in fields.items():
        assign(value, name, item)
    return value
