"""Copies values for a walk, in the form of walk/types.d.ts. It runs none of the learner's code, so it changes nothing."""

import asyncio
import enum
import itertools
import operator
from collections import deque
from types import FunctionType, MemberDescriptorType, MethodType, SimpleNamespace

from .classes.driver import Driver
from .variables import is_own

# The limits of one copy.
_VALUES_MAX = 20_000
_DEPTH_MAX = 8
_STRING_MAX = 200
_INTEGER_BITS_MAX = 600
# The modules whose objects describe themselves without the learner's code.
_PLAIN_MODULES = ("decimal", "fractions", "uuid", "datetime")
_BRACKETS = {list: "[]", tuple: "()", set: "{}", dict: "{}"}
# Comparing an item with the one that was there before is this much faster than copying it.
_SPEEDUP = 10


def _simple(value):
    """The text of a value without parts, or None."""
    kind = type(value)
    if value is None or kind is bool:
        return repr(value)
    if issubclass(kind, enum.Enum):
        return f"{kind.__name__}.{_dict_of(value).get('_name_')}"
    if issubclass(kind, str):
        size, half = str.__len__(value), _STRING_MAX // 2
        if size <= _STRING_MAX:
            return str.__repr__(value)
        ends = str.__getitem__(value, slice(half)) + "…" + str.__getitem__(value, slice(-half, None))
        return f"{ends!r} ({size:,} characters)"
    if issubclass(kind, int):
        bits = int.bit_length(value)
        return int.__repr__(value) if bits <= _INTEGER_BITS_MAX else f"<int of {bits:,} bits>"
    if issubclass(kind, float):
        return float.__repr__(value)
    if kind is bytes:
        return repr(value[:_STRING_MAX]) + "…" * (len(value) > _STRING_MAX)
    if kind is FunctionType or kind is MethodType:
        return f"<function {getattr(value, '__name__', '')}>"
    if issubclass(kind, type):
        return f"<class {value.__name__}>"
    if kind in (range, complex) or kind.__module__ in _PLAIN_MODULES:
        try:
            return repr(value)[:_STRING_MAX]
        except ValueError:  # Python refuses to write a very long integer
            return f"<{kind.__name__}>"
    return None


def _dict_of(value):
    try:
        return object.__getattribute__(value, "__dict__")
    except AttributeError:
        return {}


def fields_of(value):
    """The attributes of an object, without its properties."""
    fields = {}
    for kind in reversed(type(value).__mro__):
        for name, slot in vars(kind).items() if "__slots__" in vars(kind) else ():
            if type(slot) is MemberDescriptorType:
                try:
                    fields[name] = slot.__get__(value)
                except AttributeError:
                    pass
    fields.update(_dict_of(value))
    return fields


class Copy:
    """A copy of one value. It can tell quickly whether the value still is the same."""

    def __init__(self, root, node_object):
        self.root, self.node_object = root, node_object
        self.count = 0
        self._outer = set()
        # The containers within the value, or None if that is not all that can change.
        self._containers = []
        self.shown = self._copy(root)
        self._contents = self._look()

    def is_current(self):
        if self._contents is None:
            return False
        (sizes, items), (old_sizes, old_items) = self._look(), self._contents
        return sizes == old_sizes and all(map(operator.is_, items, old_items))

    @property
    def check_cost(self):
        return len(self._contents[1]) // _SPEEDUP if self._contents else 0

    def _look(self):
        if self._containers is None:
            return None
        return list(map(len, self._containers)), list(itertools.chain.from_iterable(self._containers))

    def _watch(self, *containers):
        """Without arguments, it notes that the value can change unseen."""
        if containers and self._containers is not None:
            self._containers += containers
        else:
            self._containers = None

    def _copy(self, value):
        self.count += 1
        text = _simple(value)
        if text is not None:
            return text
        if value is self.node_object:
            return "self"
        if id(value) in self._outer or len(self._outer) > _DEPTH_MAX:
            return "…"
        self._outer.add(id(value))
        shown = self._compound(value, type(value))
        self._outer.remove(id(value))
        return shown

    def _compound(self, value, kind):
        name = kind.__name__
        for base in (list, dict, tuple, set, frozenset, deque):
            if issubclass(kind, base):
                return self._collection(value, kind, base)
        if issubclass(kind, BaseException):
            args = BaseException.args.__get__(value)
            return self._form("list", f"{name}(", ")", len(args), args)
        if issubclass(kind, asyncio.Future):
            self._watch()
            return f"<{name}, {'done' if asyncio.Future.done(value) else 'waiting'}>"
        if kind is not SimpleNamespace and (not is_own(kind) or issubclass(kind, Driver)):
            return f"<{name}>"
        fields = fields_of(value)
        if hasattr(kind, "__slots__"):
            self._watch()
        else:
            self._watch(_dict_of(value).keys(), _dict_of(value).values())
        # The private fields of a supplied class are Synod's.
        keys = [key for key in fields if type(key) is str and (kind.__module__ == "node" or key[:1] != "_")]
        return self._object(name, keys, [fields[key] for key in keys])

    def _collection(self, value, kind, base):
        size, items = base.__len__(value), base.__iter__(value)
        if base is tuple and type(getattr(kind, "_fields", None)) is tuple:
            return self._object(kind.__name__, list(kind._fields), list(items))
        if base is dict:
            self._watch(dict.keys(value), dict.values(value))
        elif kind.__module__ != "node" and size <= _VALUES_MAX:
            self._watch(value)
        else:
            self._watch()
        first, last = _BRACKETS.get(base, "[]")
        if base is dict:
            shown = self._form("dict", first, last, size, dict.values(value))
            return {**shown, "keys": [self._copy(key) for key in itertools.islice(items, len(shown["items"]))]}
        if kind not in _BRACKETS:
            first, last = f"{kind.__name__}({first}", f"{last})"
        elif base is set and size == 0:
            return "set()"
        elif base is tuple and size == 1:
            last = ",)"
        return self._form("set" if base in (set, frozenset) else "list", first, last, size, items)

    def _object(self, name, keys, items):
        shown = self._form("object", f"{name}(", ")", len(items), items)
        return {**shown, "colon": "=", "keys": keys[: len(shown["items"])]}

    def _form(self, kind, first, last, size, items):
        copies = []
        for item in items:
            if self.count >= _VALUES_MAX:
                break
            copies.append(self._copy(item))
        return {"kind": kind, "open": first, "close": last, "items": copies, "more": size - len(copies)}
