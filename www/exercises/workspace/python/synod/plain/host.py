"""Sets up Synod's runtime in plain Python. The drivers are those of Synod, but the guards are off, and the interpreter
keeps its own clock, because a debugger needs both. Call `install` before anything else imports the runtime."""

import ast
import builtins
import datetime
import functools
import json
import os
import random
import sys
import time
from types import CellType, CodeType, FunctionType

from .. import running
from . import order
from .bridge import Bridge

_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_INLINED = ("<listcomp>", "<setcomp>", "<dictcomp>")
_OWN_MESSAGES_MAX = 1000
# The files of the work, each as its first line in the whole text and its path.
_files = []
# The functions, classes and modules that have annotations, each as its file, first line and name.
_annotated = set()


class _OwnFile(str):
    """The runtime knows the learner's code by one file name. Here that name equals the path of each of their files."""

    __hash__ = str.__hash__

    def __eq__(self, other):
        return str.__eq__(self, other) or any(other == path for _, path in _files)

    def __ne__(self, other):
        return not self == other


def place_of(line):
    """Returns the file and the line for a line of the whole text."""
    first, path = max(file for file in _files if file[0] <= line)
    return path, line - first + 1


def _quote_annotations(tree, path):
    """Synod's Python evaluates an annotation only on demand. So it may name a class that comes later."""
    is_lazy = not any(getattr(statement, "module", None) == "__future__" for statement in tree.body)
    for scope in ast.walk(tree):
        if isinstance(scope, _FUNCTIONS):
            parts = [(part, "annotation") for part in ast.walk(scope.args) if isinstance(part, ast.arg)]
            parts.append((scope, "returns"))
        elif isinstance(scope, (ast.ClassDef, ast.Module)) and is_lazy:
            statements = [inner for part in scope.body for inner in (part.body if isinstance(part, ast.Try) else [part])]
            parts = [(part, "annotation") for part in statements if isinstance(part, ast.AnnAssign)]
        else:
            continue
        for part, field in parts:
            if annotation := getattr(part, field):
                first = [*getattr(scope, "decorator_list", ()), scope][0]
                _annotated.add((path, getattr(first, "lineno", 1), getattr(scope, "name", "<module>")))
                setattr(part, field, ast.copy_location(ast.Constant(ast.unparse(annotation)), annotation))


def _compile(tree, file, mode):
    """Compiles one file of the work under its real name, with its own line numbers."""
    from ..isolation import CHANGEABLE

    line = tree.body[-1].lineno if tree.body else 1
    path, own_line = place_of(line)
    # `ast.increment_lineno` would move a part twice if two statements share it.
    for part in set(ast.walk(tree)):
        for field in ("lineno", "end_lineno"):
            if getattr(part, field, None):
                setattr(part, field, max(1, getattr(part, field) + own_line - line))
        # A debugger would step into this guard at each assignment.
        if isinstance(part, ast.Attribute) and getattr(getattr(part.value, "func", None), "id", None) == CHANGEABLE:
            part.value = part.value.args[0]
    _quote_annotations(tree, path)
    order.order_sets(tree)
    return compile(tree, path, mode)


def _numbered_codes(code):
    """A copy of an object names a lambda by its number among the code objects. This lists them as Python 3.14 does, which
    has one for the annotations of a scope, and none for a comprehension."""
    is_annotated = sys.version_info < (3, 14) and (code.co_filename, code.co_firstlineno, code.co_name) in _annotated
    is_function = code.co_flags & 1
    inner = [constant for constant in code.co_consts if isinstance(constant, CodeType)]
    yield from [None] * bool(is_annotated and is_function)
    yield from [code] * (code.co_name not in _INLINED)
    yield from (each for part in inner if part.co_name != "<module>" for each in _numbered_codes(part))
    yield from [None] * (is_annotated and not is_function)
    yield from (each for part in inner if part.co_name == "<module>" for each in _numbered_codes(part))


def _codes():
    return list(_numbered_codes(running.current().driver.code))


def _function(index, defaults, captured):
    code = _codes()[index]
    line = next(first for first, path in _files if path == code.co_filename)
    return FunctionType(code, running.current().work.namespace_at(line), None, defaults, tuple(map(CellType, captured)))


def _reading_clock(real, seconds):
    """Returns a class like `datetime` or `date` whose `now` is the node's. Its objects are of the real class."""

    class Kind(type):
        def __instancecheck__(cls, value):
            return isinstance(value, real)

    class Simulated(real, metaclass=Kind):
        __new__ = staticmethod(lambda cls, *args, **keywords: real(*args, **keywords))
        now = staticmethod(lambda tz=None: real.fromtimestamp(seconds(), tz))
        today = utcnow = staticmethod(lambda: real.fromtimestamp(seconds()))

    return Simulated


def _simulate_clock_and_chance(replaced):
    from .. import simulated

    os.environ["TZ"] = "UTC"
    getattr(time, "tzset", lambda: None)()
    replaced["time"] = simulated.CLOCK
    replaced["os"]["urandom"] = simulated.urandom
    replaced["datetime"] = {
        name: _reading_clock(getattr(datetime, name), simulated.CLOCK["time"]) for name in ("date", "datetime")
    }
    random._urandom = lambda size: (simulated.urandom if running.node else os.urandom)(size)


def install(files):
    """`files` lists the first line and the path of each file of the work."""
    _files[:] = files
    running.OWN_FILE = _OwnFile(running.OWN_FILE)
    from .. import files, modules, node, recursion, watch
    from ..classes import packing

    modules.freeze_at = lambda address: None
    watch.watched = lambda code, traced: code
    recursion.drop_traceback = lambda error: None
    files.compile = _compile
    packing._codes = _codes
    packing._function = functools.wraps(packing._function)(_function)
    modules._contents("pdb")["set_trace"] = builtins.breakpoint
    node._BUILTINS.update({"breakpoint": builtins.breakpoint, "hash": order.hash_of, order.IN_ORDER: order.in_order})
    _simulate_clock_and_chance(modules._REPLACED)
    describe = node.describe
    node.describe = lambda error: describe(setattr(Life, "error", error) or error)


class Life:
    """A node from one start up to its next crash."""

    # The exception that has failed a node.
    error = None

    def __init__(self, work, start, on_print):
        self.work, self.start, self.bridge = work, start, Bridge(start, on_print)

    def take(self, step):
        """Passes one input to the node, as python.js does. Returns its commands, and the text of its error or None."""
        from .. import node

        bridge, key, now = self.bridge, self.bridge.me, step["now"]
        if step["kind"] == "start":
            code = [self.work[name] for name in ("code", "library", "exports", "driver")]
            error = node.start(key, now, bridge, bridge.me, bridge.count, False, *code, step["text"])
        else:
            error = node.handle(key, now, step["kind"], step["who"], step["text"])
        for _ in range(_OWN_MESSAGES_MAX):
            if bridge.own and not error:
                error = node.handle(key, now, "message", bridge.me, bridge.own.pop(0))
        commands = bridge.take_commands()
        if error:
            return commands, json.loads(error)[0]
        return commands, "the node goes on sending messages to itself without end" if bridge.own else None
