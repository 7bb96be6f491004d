"""Keeps a node's code from changing what all nodes share, and from reaching the runtime or its driver.

This closes the direct ways. Python has no way to close all of them: docs/guides/grade.md says what stays open.
"""

import gc
import sys
from types import BuiltinFunctionType, FrameType, FunctionType, MethodType, ModuleType

from .running import NodeError

# The builtin through which `x.name = …` passes `x`.
CHANGEABLE = "__changeable__"

_globals_of = vars(FunctionType)["__globals__"].__get__
_globals_of_frame = vars(FrameType)["f_globals"].__get__
# The objects that all nodes get, by their ids.
_shared = {}


def share(values):
    """No node may change these values of a module. Returns the names of the containers, which each node must copy."""
    containers = [name for name, value in values.items() if type(value) in (dict, list, set)]
    _shared.update({id(value): value for name, value in values.items() if name not in containers})
    return containers


def _library_named(name):
    """The variables of a module of the runtime or of the standard library, or None."""
    return None if name == "node" else getattr(sys.modules.get(name), "__dict__", None)


def _is_library(namespace):
    return _library_named(namespace.get("__name__")) is namespace


def _is_shared(value):
    if id(value) in _shared:
        return True
    if type(value) is FunctionType:
        return _is_library(_globals_of(value)) and "<locals>" not in value.__code__.co_qualname
    return isinstance(value, type) and (_library_named(value.__module__) or {}).get(value.__name__) is value


def changeable(value):
    if type(value).__module__ != "node" and _is_shared(value):
        name = getattr(value, "__name__", "this object")
        raise TypeError(f"all nodes share {name}, so none can change it; keep the value in a variable of your own")
    return value


BUILTINS = {
    CHANGEABLE: changeable,
    "setattr": lambda target, name, value, /: setattr(changeable(target), name, value),
    "delattr": lambda target, name, /: delattr(changeable(target), name),
}


def _is_foreign(namespace):
    return namespace.get("__name__") != "node"


def _is_runtime(value):
    return isinstance(value, ModuleType) or type(value).__module__.startswith(f"{__package__}.")


def _guard(kind, name, is_hidden):
    """Replaces an attribute of a built-in type. If `is_hidden(object, value)`, only library code can read it."""
    original = vars(kind)[name]

    def read(target):
        value = original(target) if callable(original) else original.__get__(target)
        caller = sys._getframe().f_back
        if caller and not _is_library(_globals_of_frame(caller)) and is_hidden(target, value):
            raise NodeError(f"a node can use {name} only on its own functions and objects")
        return value

    (attributes,) = gc.get_referents(vars(kind))
    attributes[name] = read if callable(original) else property(read, original.__set__)


def install(mark_modified):
    """`mark_modified` is the C function PyType_Modified, which takes the address of a class."""
    for kind, names, is_hidden in (
        (FunctionType, "__globals__ __builtins__ __closure__", lambda function, _: _is_foreign(_globals_of(function))),
        (FunctionType, "__dict__", lambda function, _: _is_shared(function)),
        (FrameType, "f_globals f_builtins f_locals", lambda frame, _: _is_foreign(_globals_of_frame(frame))),
        (MethodType, "__self__", lambda _, owner: _is_runtime(owner)),
        (BuiltinFunctionType, "__self__", lambda _, owner: _is_runtime(owner)),
        (type, "__subclasses__", lambda cls, _: cls.__module__ != "node"),
    ):
        for name in names.split():
            _guard(kind, name, is_hidden)
        mark_modified(id(kind))
