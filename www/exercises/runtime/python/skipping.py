"""Skips a top-level statement that needs something which a node lacks, such as `unittest` or `sys.modules`.

Students' files also hold tests, plots and command lines. These must not fail a node that never uses them.
"""

import ast
import sys
from types import ModuleType

from . import api, names
from .errors import describe, missing_name
from .running import current

# The builtin that decides whether a statement that has failed is skipped.
SKIP = "__skip__"
# What plain Python, IPython or Colab give a program, and a node does not have.
_ABSENT = frozenset("__file__ breakpoint display exit get_ipython help input open quit".split())
_LOGGED_MAX = 5


def placed_at(line, tree):
    for part in ast.walk(tree):
        part.lineno = part.end_lineno = line
        part.col_offset = part.end_col_offset = 0
    return tree


def guarded(statement, essential, is_lenient):
    """A statement that defines an `essential` name stays as it is, so that its error fails the node."""
    bound = names.bound_by(statement)
    if bound & essential:
        return statement
    call = f"{SKIP}({statement.lineno}, {tuple(sorted(bound))}, {is_lenient})"
    (guard,) = placed_at(statement.lineno, ast.parse(f"try: pass\nexcept:\n if not {call}: raise")).body
    guard.body = [statement]
    return guard


def skip(line, bound, is_lenient):
    work, error = current().work, sys.exc_info()[1]
    name = missing_name(error)
    if name in work.causes or name in work.compiled.left_out:
        cause = work.causes.get(name)
    elif name in _ABSENT or _is_lack(error) or (is_lenient and isinstance(error, Exception)):
        cause = (line, describe(error)[0])
        work.skipped += 1
        if work.skipped <= _LOGGED_MAX:
            api.log(f"Synod skips line {line}: {cause[1]}")
    else:
        return False
    if cause:
        work.causes.update({each: cause for each in bound if each not in work.causes})
    return True


def _is_lack(error):
    if isinstance(error, AttributeError):
        owner = getattr(error, "obj", None)
        is_ours = isinstance(owner, ModuleType) and owner in current().modules.values()
        return is_ours or " (of a node)' has no attribute" in str(error)
    return isinstance(error, (ImportError, SystemExit))
