"""Compiles a node's code, and watches it run: loops count their rounds, and traced code reports its lines."""

import ast
import functools
import inspect
import sys

from . import coverage, rounds, running
from .coverage import code_objects
from .isolation import CHANGEABLE
from .running import OWN_FILE, NodeError, own_line

# The builtin that a call of `object()` becomes.
PLAIN_OBJECT = "__plain_object__"

# The lines that ran in this handler, as keys.
reached = {}


def fail(text, line=None):
    """Fails the node, even if its code catches the error."""
    running.stop(NodeError(text, line or own_line()))


def _note_line(code, line):
    reached[line] = None
    if running.node and running.node.driver:
        running.node.driver.lines.take(code, line)


def install():
    monitoring = sys.monitoring
    monitoring.use_tool_id(monitoring.DEBUGGER_ID, "synod")
    monitoring.register_callback(monitoring.DEBUGGER_ID, monitoring.events.LINE, _note_line)


def parse(source, file):
    tree = ast.parse(source, file)
    parts = list(ast.walk(tree))
    for part in parts:
        if type(part) is ast.Call and type(part.func) is ast.Name and part.func.id == "object" and not part.args:
            part.func.id = PLAIN_OBJECT
        elif type(part) is ast.Attribute and type(part.ctx) is not ast.Load:
            check = ast.copy_location(ast.Name(CHANGEABLE, ast.Load()), part.value)
            part.value = ast.copy_location(ast.Call(check, [part.value], []), part.value)
    rounds.count_loops(parts)
    return tree


@functools.lru_cache(maxsize=50)
def compile_watched(source, file, traced):
    return watched(compile(parse(source, file), file, "exec"), traced)


def watched(code, traced):
    if code.co_filename != OWN_FILE:
        return code
    if not traced:
        return coverage.watched(code)
    for part in code_objects(code):
        if part.co_flags & inspect.CO_OPTIMIZED:
            sys.monitoring.set_local_events(sys.monitoring.DEBUGGER_ID, part, sys.monitoring.events.LINE)
    return code
