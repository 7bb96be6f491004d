"""Describes an error of a node's code."""

import builtins
import re
import traceback

from .rounds import EndlessLoop
from .running import OWN_FILE, NodeError, current

# A replay may run in a Python before 3.11.
_GROUP = getattr(builtins, "BaseExceptionGroup", ())


def describe(error):
    """Returns the text, and the innermost line of the learner's code or None."""
    while isinstance(error, _GROUP):
        error = error.exceptions[0]
    if isinstance(error, SyntaxError) and error.filename == OWN_FILE:
        return f"{type(error).__name__}: {error.msg}", error.lineno
    frames = traceback.walk_tb(error.__traceback__)
    lines = [line for frame, line in frames if frame.f_code.co_filename == OWN_FILE]
    line = lines[-1] if lines else None
    if isinstance(error, (EndlessLoop, NodeError)):
        return str(error), error.line or line
    if missing := _why_missing(error):
        return missing, line
    # This adds Python's suggestions for misspelt names.
    summary = traceback.TracebackException.from_exception(error, limit=0, lookup_lines=False)
    return " ".join("".join(summary.format_exception_only()).split()).removeprefix("node.").replace("use 'node.", "use '"), line


def missing_name(error):
    found = isinstance(error, NameError) and re.match(r"name '(\w+)' is not defined", str(error))
    return found[1] if found else None


def _why_missing(error):
    """Returns why a name is missing if a skipped statement should have defined it, or else None."""
    name = missing_name(error)
    work = name and current().work
    if not work:
        return None
    if name in work.causes:
        line, text = work.causes[name]
        return f"“{name}” is missing, because line {line} failed: {text}"
    if "*" in work.causes and name not in work.compiled.left_out:
        line, text = work.causes["*"]
        return f"NameError: name '{name}' is not defined. Line {line} failed earlier: {text}"
    return None
