"""Python derives an object's id, hash and text from its address. Nodes get numbers that are the same in each run."""

import builtins
import dataclasses
import functools

from .running import current


def number_of(value):
    # The table keeps the value alive, so that no other value gets its address.
    numbers = current().numbers
    return numbers.setdefault(id(value), (len(numbers) + 1, value))[0]


def _describe(value):
    return f"<{type(value).__name__} object {number_of(value)}>"


_METHODS = {"__hash__": number_of, "__repr__": _describe}


def _add_methods(cls):
    """Gives a class our methods in place of those that it would inherit from `object`."""
    for name, ours in _METHODS.items():
        owners = (base for base in cls.__mro__ if vars(base).get(name, ours) is not ours)
        owner = next(owners)
        if owner is object:
            setattr(cls, name, ours)
        elif getattr(cls, name) is ours:  # a mixin must not hide the method of a later base
            setattr(cls, name, vars(owner)[name])
    return cls


def build_class(*args, **keywords):
    cls = builtins.__build_class__(*args, **keywords)
    return _add_methods(cls) if isinstance(cls, type) else cls


def _process_dataclass(cls, *args, process=dataclasses._process_class):
    """A dataclass would take our methods for the learner's, and keep them."""
    added = [name for name, ours in _METHODS.items() if vars(cls).get(name) is ours]
    for name in added:
        delattr(cls, name)
    # Otherwise it would write a docstring from the signature, which is slow.
    cls.__doc__ = cls.__doc__ or cls.__name__
    cls = process(cls, *args)
    return _add_methods(cls) if added else cls


@functools.lru_cache(maxsize=500)
def _compiled(source):
    return compile(source, "<string>", "exec")


dataclasses._process_class = _process_dataclass
# A dataclass makes its methods from source text, which is the same at each start of a node.
dataclasses.exec = lambda source, *scopes: exec(_compiled(source), *scopes)

# What `object()` makes in a node's code.
PlainObject = type("object", (), {"__slots__": (), **_METHODS})
