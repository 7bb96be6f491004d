"""Prepares the learner's file: it skips the demonstration, and makes empty methods say that they are empty."""

import ast
import functools
from types import CodeType
from typing import NamedTuple

from .. import watch
from ..running import OWN_FILE

# The builtin that becomes the body of an empty method.
EMPTY = "__empty_method__"
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_DEFINITIONS = (*_FUNCTIONS, ast.ClassDef, ast.Import, ast.ImportFrom)


class Source(NamedTuple):
    code: CodeType
    # The names that the code reads, but does not define at its top level.
    undefined: frozenset
    attributes: frozenset
    # The variables of the demonstration.
    skipped: frozenset
    # The line of the class, and of each of its methods.
    lines: dict


@functools.lru_cache(maxsize=50)
def prepare(text, class_name, exercises, traced):
    """`exercises` names the methods that the learner has to write."""
    tree = watch.parse(text, OWN_FILE)
    skipped = _skip_demonstration(tree, class_name)
    lines = {}
    for cls in tree.body:
        if isinstance(cls, ast.ClassDef) and cls.name == class_name:
            methods = [each for each in cls.body if isinstance(each, _FUNCTIONS)]
            lines = {each.name: each.lineno for each in (cls, *methods)}
            for method in methods:
                if method.name in exercises and all(map(_does_nothing, method.body)):
                    _mark_empty(method)
    attributes = frozenset(part.attr for part in ast.walk(tree) if isinstance(part, ast.Attribute))
    undefined = _names(tree, ast.Load).difference(*map(_defined_by, tree.body))
    code = watch.watched(compile(tree, OWN_FILE, "exec"), traced)
    return Source(code, frozenset(undefined), attributes, frozenset(skipped), lines)


def _names(tree, context):
    return {part.id for part in ast.walk(tree) if isinstance(part, ast.Name) and isinstance(part.ctx, context)}


def _defined_by(statement):
    if isinstance(statement, (ast.Import, ast.ImportFrom)):
        return {alias.asname or alias.name.partition(".")[0] for alias in statement.names}
    return {statement.name} if isinstance(statement, _DEFINITIONS) else _names(statement, ast.Store)


def _calls(tree):
    return {part.func.id for part in ast.walk(tree) if isinstance(part, ast.Call) and isinstance(part.func, ast.Name)}


def _builders(tree, class_name):
    """The class, and the functions that make objects of it."""
    found, functions = {class_name}, [each for each in tree.body if isinstance(each, _FUNCTIONS)]
    while more := {each.name for each in functions if _calls(each) & found} - found:
        found |= more
    return found


def _skip_demonstration(tree, class_name):
    """The demonstration begins where the top level makes an object of the class. Later definitions stay."""
    builders, skipped, kept, has_begun = _builders(tree, class_name), set(), [], False
    for statement in tree.body:
        if isinstance(statement, _DEFINITIONS):
            kept.append(statement)
            continue
        builds = bool(_calls(statement) & builders)
        has_begun |= builds
        is_constant = isinstance(statement, (ast.Assign, ast.AnnAssign)) and not _names(statement, ast.Load) & skipped
        if not has_begun or (is_constant and not builds):
            kept.append(statement)
        else:
            skipped |= _names(statement, ast.Store) | _filled_by(statement)
    tree.body = kept
    return skipped


def _filled_by(statement):
    """The containers into which a statement may put something."""
    found = set()
    for part in ast.walk(statement):
        match part:
            case ast.Subscript(value=ast.Name(id=name), ctx=ast.Store()):
                found.add(name)
            case ast.Attribute(value=ast.Name(id=name), attr="append" | "add"):
                found.add(name)
    return found


def _does_nothing(statement):
    match statement:
        case ast.Pass() | ast.Expr(value=ast.Constant()):
            return True
        case ast.Raise(exc=ast.Name(id="NotImplementedError") | ast.Call(func=ast.Name(id="NotImplementedError"))):
            return True
    return False


def _mark_empty(method):
    call = ast.Expr(ast.Call(ast.Name(EMPTY, ast.Load()), [ast.Constant(method.name)]))
    for part in ast.walk(call):
        part.lineno = part.end_lineno = method.lineno
        part.col_offset = part.end_col_offset = 0
    method.body = [call]
