"""What `import` gives a node: its own copy of each module, so that nodes share no state through modules."""

import atexit
import functools
import importlib
import random
from types import ModuleType

from . import api, isolation, loop, recursion, simulated, stored
from .running import current

# Other modules lead to JavaScript, to files or to state that all nodes would share.
_WHOLE = """__future__ abc array asyncio asyncio.exceptions base64 binascii bisect cmath collections collections.abc
    contextlib contextvars copy dataclasses datetime decimal difflib enum fractions functools graphlib hashlib heapq hmac
    itertools json logging math numbers operator pprint queue random re secrets statistics string struct textwrap
    traceback types typing unicodedata zlib""".split()
_IN_PART = {
    "argparse": """ArgumentDefaultsHelpFormatter ArgumentParser ArgumentTypeError BooleanOptionalAction Namespace
        RawDescriptionHelpFormatter RawTextHelpFormatter SUPPRESS""",
    "inspect": "isawaitable isclass iscoroutine iscoroutinefunction isfunction ismethod",
    "io": "BytesIO StringIO",
    "os": "urandom",
    "sys": """byteorder exc_info exit float_info getrecursionlimit getsizeof implementation intern maxsize platform
        stderr stdout version version_info""",
    "threading": "Lock RLock",
    "time": """ctime gmtime localtime monotonic monotonic_ns perf_counter perf_counter_ns process_time
        process_time_ns sleep strftime struct_time time time_ns""",
    "uuid": "NAMESPACE_DNS NAMESPACE_OID NAMESPACE_URL UUID uuid3 uuid4 uuid5",
}
# A module makes these names only when code asks for them.
_LAZY = {"typing": "AsyncContextManager ContextManager Match Pattern"}
# Stored solutions can use `ubinascii`.
_ALIASES = {"ubinascii": "binascii", "typing_extensions": "typing"}
# These functions do nothing in a node.
_IGNORED = {"pdb": "set_trace", "warnings": "filterwarnings simplefilter warn"}
# The module with the names that Synod supplies.
_SUPPLIED = "synod"
_IMMUTABLE_TYPE = 1 << 8
# The C function PyType_Freeze, which takes the address of a class. `node.install` sets it.
freeze_at = None


class _CallableModule(ModuleType):
    """After `import random`, the calls of random() in a starter still work. So do those of time()."""

    def __call__(self):
        return api.CALLS[self.__name__]()


def freeze(cls):
    """All nodes share the classes of a module, so none may change them."""
    for base in reversed(cls.__mro__):
        if not base.__flags__ & _IMMUTABLE_TYPE:
            freeze_at(id(base))


def _public(found):
    return {key: value for key, value in found.items() if key[0] != "_" and not isinstance(value, ModuleType)}


@functools.cache
def _contents(name):
    if name in _IGNORED:
        return dict.fromkeys(_IGNORED[name].split(), lambda *args, **keywords: None)
    module = importlib.import_module(name)
    found = {key: getattr(module, key) for key in _LAZY.get(name, "").split()} | vars(module)
    contents = {key: found[key] for key in _IN_PART[name].split()} if name in _IN_PART else _public(found)
    contents.update(_REPLACED.get(name, {}) | stored.additions_to(name))
    if "__all__" in found:
        contents["__all__"] = tuple(key for key in found["__all__"] if key in contents)
    for value in contents.values():
        if isinstance(value, type):
            freeze(value)
    return contents


@functools.cache
def _containers(name):
    return isolation.share(_contents(name))


_REPLACED = {
    "asyncio": loop.REPLACED,
    "random": {"Random": simulated.SeededRandom},
    "os": {"environ": {}, "getenv": lambda key, default=None: default},
    "sys": {"argv": ["node.py"], "setrecursionlimit": recursion.set_limit, "getrecursionlimit": recursion.get_limit},
}
_RANDOM_METHODS = [name for name in random.__all__ if hasattr(random.Random, name)]


@functools.cache
def _logging_code():
    return importlib.import_module("logging").__loader__.get_code("logging")


def _supplied_names():
    """The contents of the module `synod`. For a class, `import *` leaves out `time` and `random`, which hide modules."""
    node = current()
    scope = vars(node.module)["__builtins__"] | {"me": node.number, "nodes": list(range(node.count))}
    public = ("call_peer", *node.driver.names()) if node.driver else (*api.CALLS, "me", "nodes")
    return {name: scope[name] for name in (*api.CALLS, *public) if name in scope} | {"__all__": public}


def _new_module(name):
    module = (_CallableModule if name in api.CALLS else ModuleType)(name)
    if name == _SUPPLIED:
        vars(module).update(_supplied_names())
        return module
    if name == "logging":  # it keeps its loggers in variables, so each node runs it again
        found = {"__name__": name, "__path__": [name]}
        exec(_logging_code(), found)
        vars(module).update(_public(found), __all__=found["__all__"])
        atexit.unregister(module.shutdown)
        return module
    contents = _contents(name)
    vars(module).update(contents, **{key: contents[key].copy() for key in _containers(name)})
    if name == "random":
        generator = simulated.NodeRandom()
        vars(module).update({method: getattr(generator, method) for method in _RANDOM_METHODS})
    elif name == "collections":
        module.abc = _module("collections.abc")
    elif name == "asyncio":
        module.exceptions = _module("asyncio.exceptions")
        current().start_loop()
    return module


def _is_provided(name):
    return name == _SUPPLIED or any(name in each for each in (current().modules, _WHOLE, _IN_PART, _IGNORED))


def _module(name):
    modules = current().modules
    if name not in modules:
        modules[name] = _new_module(name)
        # Without this, `from os import path` would find the shared module in `sys.modules`.
        modules[name].__name__ = name if name in api.CALLS or name == "logging" else f"{name} (of a node)"
    return modules[name]


def import_module(name, globals=None, locals=None, fromlist=(), level=0):
    if fromlist == []:  # C code asks for a helper in this way, and then takes it from `sys.modules`
        importlib.import_module(name)
        return None
    work, provided = current().work, _ALIASES.get(name, name)
    if level or not _is_provided(provided):
        return work.import_module(name, globals, fromlist, level)
    module = _module(provided)
    # The learner's `types.py` or `queue.py` counts for the names that the library's module lacks.
    if fromlist and fromlist[0] != "*" and not hasattr(module, fromlist[0]) and work and work.has(name, globals):
        return work.import_module(name, globals, fromlist, level)
    return module if fromlist or "." not in name else _module(name.partition(".")[0])
