"""Prepares the learner's files: it skips demonstrations, and makes empty methods say that they are empty."""

import ast
import functools
from typing import NamedTuple

from .. import files, names, skipping
from . import demonstration

# The builtin that becomes the body of an empty method.
EMPTY = "__empty_method__"


class Source(NamedTuple):
    compiled: files.Compiled
    # The names that a file reads, but does not define at its top level.
    undefined: frozenset
    attributes: frozenset
    # The variables of the demonstration.
    skipped: frozenset
    # The line of the class, and of each of its methods.
    lines: dict


@functools.lru_cache(maxsize=50)
def prepare(text, class_name, exercises, traced):
    """`exercises` names the methods that the learner has to write."""
    essential = frozenset([class_name])
    parsed, causes = files.parse(text, essential)
    classes = {each.name for file in parsed for each in file.body if isinstance(each, ast.ClassDef)}
    lines = _inspect_class(parsed[0].body, class_name, exercises)
    undefined, attributes, skipped, dropped = set(), set(), set(), set()
    for file, selection in zip(parsed, demonstration.selections_of(parsed, class_name)):
        selection.skip_demonstrations()
        body = [each.tree for each in selection.statements]
        attributes |= {part.attr for tree in body for part in ast.walk(tree) if isinstance(part, ast.Attribute)}
        undefined |= _undefined_in(body, classes)
        skipped |= selection.skipped
        dropped |= selection.drop_unneeded()
        file.body = [each.tree for each in selection.statements]
        # Another exercise may rely on names that only its own driver supplies.
        file.is_lenient |= bool(selection.others)
    compiled = files.compile_files(parsed, causes, essential, traced, skipped | dropped)
    return Source(compiled, frozenset(undefined), frozenset(attributes), frozenset(skipped), lines)


def _inspect_class(body, class_name, exercises):
    """Marks the empty methods, and returns `Source.lines`. A notebook may extend a class by a subclass of the same name."""
    lines = {}
    for cls in body:
        if isinstance(cls, ast.ClassDef) and cls.name == class_name:
            methods = [each for each in cls.body if isinstance(each, names.FUNCTIONS)]
            inherited = lines if class_name in map(names.last_name, cls.bases) else {}
            lines = inherited | {each.name: each.lineno for each in (cls, *methods)}
            for method in methods:
                if method.name in exercises and all(map(_does_nothing, method.body)):
                    method.body = skipping.placed_at(method.lineno, ast.parse(f"{EMPTY}({method.name!r})")).body
    return lines


def _undefined_in(body, classes):
    """What comes from the module `synod` is supplied. `from x import *` may bring any of the work's `classes`."""
    parts = [part for tree in body for part in ast.walk(tree)]
    read = {part.id for part in parts if isinstance(part, ast.Name) and isinstance(part.ctx, ast.Load)}
    defined = set().union(*(_defined_by(each) for each in body if getattr(each, "module", None) != "synod"))
    return read - defined - (classes if "*" in defined else set())


def _defined_by(statement):
    if isinstance(statement, (*names.DEFINITIONS, *names.IMPORTS)):
        return names.bound_by(statement)
    return {part.id for part in ast.walk(statement) if isinstance(part, ast.Name) and isinstance(part.ctx, ast.Store)}


def _does_nothing(statement):
    if isinstance(statement, ast.Raise):
        return getattr(getattr(statement.exc, "func", statement.exc), "id", None) == "NotImplementedError"
    return isinstance(statement, ast.Pass) or (isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant))
