"""Compiles a learner's work: one text that can hold several files, and the cells of notebooks. See ../bundle.js."""

import ast
import functools
import re
from types import CodeType
from typing import NamedTuple

from . import names, skipping, watch
from .running import OWN_FILE

_MARK = re.compile(r"# ---- synod (file|main|cell): (.*)")
_DEFINITION = re.compile(r"^(?:class|def|async +def) +(\w+)", re.M)
HANDLERS = frozenset(("on_start", "on_message", "on_timer", "on_request"))


class File:
    """One file of a work. Its lines have their numbers in the whole text."""

    def __init__(self, name, first_line):
        self.name = name
        self.first_line = first_line
        # The top-level statements, and their compiled code.
        self.body = []
        self.code = None
        # The names of its top-level classes.
        self.classes = ()
        # The `SyntaxError` of a file that cannot be compiled.
        self.error = None
        # Whether a statement that fails is skipped, whatever its error. A notebook goes on after a cell has failed.
        self.is_lenient = False

    @property
    def path(self):
        """The path by which code imports this file: a/b for a/b.py and for a/b/__init__.py."""
        return re.sub(r"(^|/)__init__$", "", re.sub(r"\.[^./]*$", "", self.name))


class Compiled(NamedTuple):
    # The main file's code. Its constants include the code of the other files, so that a walk through it finds all.
    code: CodeType
    # The main file comes first.
    files: list
    # The names that the work lacks because of a cell that cannot be compiled, and the cause of each.
    causes: dict
    # The names of statements that were left out.
    left_out: frozenset


def parse(text, essential):
    """Returns the files, and `Compiled.causes`. The work cannot run without the main file's `essential` names."""
    files, causes = [], {}
    for file, cells in _split(text):
        files.append(file)
        try:
            _parse_cells(file, cells, essential if len(files) == 1 else (), causes)
        except SyntaxError as error:
            if len(files) == 1:
                raise
            file.error = error
    return files, causes


def _split(text):
    """Returns each file with its cells. A cell is its first line's number and its lines; a plain file has one."""
    found = [(File("", 1), [(1, [])])]
    for number, line in enumerate(text.split("\n"), 1):
        mark = _MARK.fullmatch(line)
        kind = mark and mark[1]
        if kind == "file":
            found.append((File(mark[2], number + 1), [(number + 1, [])]))
            continue
        file, cells = found[-1]
        if kind == "main":
            found[0][0].name = mark[2]
        elif kind == "cell":
            file.is_lenient = True
            cells.append((number, []))
        cells[-1][1].append(line)
    return found


def _parse_cells(file, cells, essential, causes):
    # The names whose last definition is in a cell that cannot be parsed.
    broken = {}
    for first_line, lines in cells:
        source = "\n" * (first_line - 1) + "\n".join(lines)
        try:
            body = watch.parse(source, OWN_FILE).body
        except SyntaxError as error:
            if not file.is_lenient:
                raise
            assigned = re.findall(r"^(\w+) *[=:]", source, re.M)
            broken.update(dict.fromkeys(_DEFINITION.findall(source) + assigned, error))
            continue
        file.body += [part for statement in body for part in _one_name_each(statement)]
        if broken:
            broken = {name: error for name, error in broken.items() if name not in names.bound_by(*body)}
    for name, error in broken.items():
        if name in essential:
            raise error
        causes[name] = (error.lineno, f"{type(error).__name__}: {error.msg}")


def _one_name_each(statement):
    """Splits `import a, b`, so that a node that lacks `a` still gets `b`."""
    if not isinstance(statement, names.IMPORTS) or len(statement.names) == 1:
        return [statement]
    fields = dict(ast.iter_fields(statement))
    return [ast.copy_location(type(statement)(**{**fields, "names": [alias]}), statement) for alias in statement.names]


def compile_files(files, causes, essential, traced, left_out=()):
    left_out = set(left_out)
    _name_classes_apart(files)
    for file in files:
        waiting = [statement for statement in file.body if names.awaits(statement)]
        left_out |= names.bound_by(*waiting)
        needed = essential if file is files[0] else frozenset()
        future = [statement for statement in file.body if getattr(statement, "module", None) == "__future__"]
        rest = [statement for statement in file.body if statement not in waiting and statement not in future]
        body = future + [skipping.guarded(statement, needed, file.is_lenient) for statement in rest]
        try:
            file.code = compile(ast.Module(body=body, type_ignores=[]), OWN_FILE, "exec")
        except SyntaxError as error:
            if file is files[0]:
                raise
            file.error = error
        file.classes, file.body = {each.name for each in file.body if isinstance(each, ast.ClassDef)}, None
    code = files[0].code
    if len(files) > 1:
        code = files[0].code = code.replace(co_consts=code.co_consts + tuple(file.code for file in files[1:]))
    return Compiled(watch.watched(code, traced), files, causes, frozenset(left_out))


def _name_classes_apart(files):
    """A copy of an object names its class. If files use one name, `Message` becomes `2/Message` in file 2."""
    if len(files) == 1:
        return
    defined = [names.bound_by(*(each for each in file.body if not isinstance(each, names.IMPORTS))) for file in files]
    for number, file in enumerate(files[1:], 1):
        taken = set().union(*defined[:number], *defined[number + 1 :])
        for cls in file.body:
            if isinstance(cls, ast.ClassDef) and cls.name in taken:
                (statement,) = ast.parse(f"__qualname__ = '{number}/{cls.name}'").body
                cls.body.append(skipping.placed_at(cls.lineno, statement))


@functools.lru_cache(maxsize=50)
def compile_handlers(text, traced):
    files, causes = parse(text, HANDLERS)
    return compile_files(files, causes, HANDLERS, traced)
