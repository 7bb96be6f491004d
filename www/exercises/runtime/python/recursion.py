"""Each node has its own limit for nested calls, which its code can change as in plain Python."""

import operator
import sys

from .running import current

DEFAULT = 1000
# Endless recursion must end before it fills the memory.
_LIMIT_MAX = 20_000
# The runtime's own calls, below and above the learner's, must not use up the limit.
_RUNTIME_CALLS = 30


def get_limit():
    return current().recursion_limit


def set_limit(limit):
    if operator.index(limit) < 1:
        raise ValueError("recursion limit must be greater or equal than 1")
    apply(limit)
    current().recursion_limit = limit


def drop_traceback(error):
    """Frees a traceback from its inner end. Python would do it by recursion in C, which can overflow the host's stack."""
    seen = set()
    while error is not None and id(error) not in seen:
        seen.add(id(error))
        entries = [error.__traceback__]
        error.with_traceback(None)
        while entries[-1] is not None:
            entries.append(entries[-1].tb_next)
        entries.pop()
        while entries:
            entries.pop().tb_next = None
        error = error.__context__


def apply(limit):
    sys.setrecursionlimit(min(limit, _LIMIT_MAX) + _RUNTIME_CALLS)
