"""Finds the global names that a statement binds, reads, changes or calls."""

import ast

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
DEFINITIONS = (*FUNCTIONS, ast.ClassDef)
IMPORTS = (ast.Import, ast.ImportFrom)
_COMPREHENSIONS = (ast.ListComp, ast.SetComp, ast.DictComp, ast.GeneratorExp)
_SCOPES = (*DEFINITIONS, ast.Lambda, *_COMPREHENSIONS)


def in_scope(*trees):
    """Like `ast.walk`, but it enters no function, class or comprehension."""
    todo = list(trees)
    while todo:
        part = todo.pop()
        yield part
        if not isinstance(part, _SCOPES):
            todo.extend(ast.iter_child_nodes(part))


def bound_by(*trees):
    found = set()
    for part in in_scope(*trees):
        if isinstance(part, DEFINITIONS):
            found.add(part.name)
        elif isinstance(part, ast.alias):
            found.add(part.asname or part.name.partition(".")[0])
        elif isinstance(part, ast.Name) and isinstance(part.ctx, ast.Store):
            found.add(part.id)
    return found


def read_by(tree):
    """Includes what the statement's functions read when they run."""
    found, todo = set(), [(tree, frozenset())]
    while todo:
        part, local = todo.pop()
        if isinstance(part, ast.Name):
            if isinstance(part.ctx, ast.Load) and part.id not in local:
                found.add(part.id)
            continue
        inner = local | _locals_of(part) if isinstance(part, _SCOPES) else local
        outside = [getattr(part, "args", None), *getattr(part, "decorator_list", ())] if inner is not local else ()
        todo.extend((child, local if child in outside else inner) for child in ast.iter_child_nodes(part))
    return found


def _locals_of(scope):
    if isinstance(scope, ast.ClassDef):
        return set()
    if isinstance(scope, _COMPREHENSIONS):
        return bound_by(*(each.target for each in scope.generators))
    body = [scope.body] if isinstance(scope, ast.Lambda) else scope.body
    declared = {name for part in in_scope(*body) if isinstance(part, ast.Global) for name in part.names}
    return (parameters_of(scope) | bound_by(*body)) - declared


def parameters_of(function):
    return {part.arg for part in ast.iter_child_nodes(function.args) if isinstance(part, ast.arg)}


def changed_by(statement):
    """The names whose values a statement may change in place: by an assignment, by a method, or with `setattr`."""
    found = set()
    for part in in_scope(statement):
        owner = None
        if isinstance(part, (ast.Attribute, ast.Subscript)) and isinstance(part.ctx, ast.Store):
            owner = part.value
        elif isinstance(part, ast.Call) and isinstance(part.func, ast.Attribute):
            owner = part.func.value
        elif isinstance(part, ast.Call) and last_name(part.func) == "setattr" and part.args:
            owner = part.args[0]
        if owner:
            found |= read_by(owner)
    return found


def last_name(expression):
    """Returns "b" for `b` and for `a.b`."""
    return getattr(expression, "id", None) or getattr(expression, "attr", None)


def calls_in(tree):
    return [part for part in ast.walk(tree) if isinstance(part, ast.Call)]


def awaits(statement):
    """Whether the statement waits outside any function, as a notebook allows."""
    return any(isinstance(part, (ast.Await, ast.AsyncFor, ast.AsyncWith)) for part in in_scope(statement))
