"""Finds the branches and lines that a run reaches. Each event fires once in a run, and costs nothing afterwards."""

import functools
import json
import sys
from types import CodeType

from . import running

# A line is its own number. A branch has the first line of its function above these bits, and its offset within them.
_BITS = 24

# The run for which events have been disabled.
_run = 0
# What that run has reached since the last report, and the lines of the modules that it has begun.
found, _runnable = [], []


def code_objects(code):
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from code_objects(constant)


@functools.lru_cache(maxsize=50)
def _lines_of(code):
    return {line for part in code_objects(code) for _, _, line in part.co_lines() if line}


def _reach(number, line):
    # Between two steps, only the finalizers of old objects run.
    if running.node is None:
        return None
    if _run:
        found.append((number, line))
    return sys.monitoring.DISABLE


def _on_line(code, line):
    if _run and running.node and code.co_name == "<module>" and code not in _runnable:
        _runnable.append(code)
    return _reach(line, line)


def _on_branch(side, code, source, target):
    return _reach((code.co_firstlineno << _BITS) + source + side, 0)


def install():
    monitoring, tool, events = sys.monitoring, sys.monitoring.COVERAGE_ID, sys.monitoring.events
    monitoring.use_tool_id(tool, "synod coverage")
    monitoring.register_callback(tool, events.LINE, _on_line)
    # Offsets are even, so the side fits into the lowest bit.
    for side, event in enumerate((events.BRANCH_LEFT, events.BRANCH_RIGHT)):
        monitoring.register_callback(tool, event, functools.partial(_on_branch, side))


def watched(code):
    monitoring, events = sys.monitoring, sys.monitoring.events
    for part in code_objects(code):
        monitoring.set_local_events(monitoring.COVERAGE_ID, part, events.LINE | events.BRANCH_LEFT | events.BRANCH_RIGHT)
    return code


def switch_to(run):
    """Call this before each step. `run` is the key of the node's coverage, or 0 if nobody wants it."""
    global _run
    if run != _run:
        _run = run
        if run:
            sys.monitoring.restart_events()


def report():
    """Returns the news as JSON: pairs of a branch and its line, and the lines that could run."""
    text = json.dumps([found, [line for code in _runnable for line in _lines_of(code)]])
    found.clear()
    _runnable.clear()
    return text
