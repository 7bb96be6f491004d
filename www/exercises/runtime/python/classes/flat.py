"""Pickles objects that are nested too deeply for `pickle`, such as a linked list of thousands of letters.

All containers and objects are first made empty, and then filled. So no part lies within another.
"""

import _pickle as pickle
import collections

from .. import stored
from ..variables import is_own
from .wire import fields_of

_SEQUENCES = (list, collections.deque, stored.deque)
_HASHING = (dict, collections.defaultdict, set)


def _is_plain_object(kind):
    """Whether an object consists of its fields alone."""
    has_own_way = hasattr(kind, "__setstate__") or kind.__reduce_ex__ is not object.__reduce_ex__
    has_data_base = any(base.__module__ == "builtins" for base in kind.__mro__[:-1])
    return is_own(kind) and not has_own_way and not has_data_base


def _contents(value, is_plain):
    """Returns a tuple, or None for a value that `pickle` takes whole."""
    kind = type(value)
    if kind in _SEQUENCES or kind is set:
        return tuple(value) if getattr(value, "maxlen", None) is None else None
    if kind in _HASHING:
        return tuple(value.items())
    if kind not in is_plain:
        is_plain[kind] = _is_plain_object(kind)
    return tuple(fields_of(value).items()) if is_plain[kind] else None


def dump(root, pickler):
    """The pickler must take `persistent_id` from its attribute `places`."""
    places, shells, contents, is_plain, todo = {}, [], [], {}, [root]
    while todo:
        value = todo.pop()
        if isinstance(value, tuple):
            todo += value
        elif id(value) not in places and (items := _contents(value, is_plain)) is not None:
            places[id(value)] = len(shells)
            shells.append((type(value), value.default_factory if type(value) is collections.defaultdict else None))
            contents.append(items)
            todo += items
    pickler.dump(shells)
    pickler.places = places
    pickler.dump((root, contents))


class _Unpickler(pickle.Unpickler):
    def persistent_load(self, place):
        return self.parts[place]


def load(file):
    unpickler = _Unpickler(file)
    parts = unpickler.parts = [kind(factory) if factory else kind.__new__(kind) for kind, factory in unpickler.load()]
    root, contents = unpickler.load()
    # The hash of a key may depend on its fields, so dicts and sets come last.
    for part, items in sorted(zip(parts, contents), key=lambda pair: type(pair[0]) in _HASHING):
        if type(part) in _HASHING:
            part.update(items)
        elif type(part) in _SEQUENCES:
            part.extend(items)
        else:
            for name, item in items:
                object.__setattr__(part, name, item)
    return root
