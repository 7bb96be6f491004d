"""Counts the rounds of loops, so that an endless loop fails on its line, and on every machine at the same point.

`count_loops` makes each loop draw from an iterator in C. So Python code runs only once for a batch of rounds.
"""

import ast
from itertools import chain, compress
from types import GeneratorType

from . import running
from .running import current, own_line

# The limits for one input: that of one loop, and that of all loops together. The second leaves room for quadratic work.
LOOP_MAX = 200_000
TOTAL_MAX = 30_000_000
# LOOP_MAX is a multiple of this.
BATCH = 64
_ROUNDS = (True,) * BATCH
# These cannot grow while a loop goes through them.
_FIXED = {tuple, str, dict, set, frozenset, type({}.keys()), type({}.values()), type({}.items())}

# The rounds for the current input, and their number at the latest check of the limits.
_total = _checked = 0


class EndlessLoop(BaseException):
    def __init__(self, duration):
        super().__init__(f"Endless loop: this loop went on for {duration}")
        self.line = own_line()


def reset():
    global _total, _checked
    _total = _checked = 0


def so_far():
    """The rounds of all loops for the current input."""
    return _total


def total():
    """The rounds of all loops for the current input."""
    return _total


def _check_limits():
    global _checked
    _checked = _total
    if _total > TOTAL_MAX:
        running.stop(EndlessLoop(f"{TOTAL_MAX:,} rounds together with others, and was stopped"))
    if running.stopped or current().is_late():
        running.stop(EndlessLoop("many seconds, so the run could not finish"))


def end_batch(rounds):
    """A loop calls this after each batch, with all its rounds so far. A task's loop can span many inputs."""
    global _total
    _total += BATCH
    if rounds % LOOP_MAX == 0 and _total >= LOOP_MAX:
        running.stop(EndlessLoop(f"{LOOP_MAX:,} rounds, and was stopped"))
    _check_limits()


def _batches():
    rounds = 0
    while True:
        yield _ROUNDS
        rounds += BATCH
        end_batch(rounds)


def _rounds():
    """Returns an iterator that gives True for each round of one loop."""
    return chain.from_iterable(_batches())


def _counted(items):
    """Stands for the items of a `for`. A short loop counts as one round."""
    global _total
    _total += 1
    if _total - _checked > BATCH:
        _check_limits()
    kind = type(items)
    # A generator counts its own loops. Behind an iterator in C, it could call itself less deeply.
    if kind is GeneratorType or (kind in _FIXED and len(items) <= BATCH):
        return items
    return compress(items, chain.from_iterable(_batches()))


BUILTINS = {"__rounds__": _rounds, "__counted__": _counted}


def _statement(text, loop):
    (statement,) = ast.parse(text).body
    for part in ast.walk(statement):
        part.lineno = part.end_lineno = loop.lineno
        part.col_offset = part.end_col_offset = loop.col_offset
    return statement


def count_loops(parts):
    """Changes a syntax tree. `parts` lists all its nodes."""
    for part in parts:
        if isinstance(part, ast.For) or (isinstance(part, ast.comprehension) and not part.is_async):
            counted = ast.copy_location(ast.Name("__counted__", ast.Load()), part.iter)
            part.iter = ast.copy_location(ast.Call(counted, [part.iter], []), part.iter)
        for block in (getattr(part, name, None) for name in ("body", "orelse", "finalbody")):
            if type(block) is list:
                block[:] = chain.from_iterable(map(_with_counter, block))


def _with_counter(statement):
    if not isinstance(statement, (ast.While, ast.AsyncFor)):
        return [statement]
    name = f"__loop_{statement.lineno}__"
    statement.body.insert(0, _statement(f"{name}.__next__()", statement))
    return [_statement(f"{name} = __rounds__()", statement), statement]
