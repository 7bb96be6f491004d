"""Leaves out what a file holds beside the class that Synod drives: demonstrations, tests, and other exercises."""

import ast

from .. import names

# The keys of `CLASSES` in ../../classes.js.
CLASSES = frozenset("DistributedLockManager PBFTNode CRDTDocument VectorClockStore RaftNode PaxosNode".split())
_ASSIGNMENTS = (ast.Assign, ast.AnnAssign)


class _Statement:
    def __init__(self, tree, imported):
        self.tree = tree
        self.binds = names.bound_by(tree)
        self.reads = names.read_by(tree)
        self.changes = names.changed_by(tree)
        self.calls = names.calls_in(tree)
        # A method may have the name of a function, so `a.b()` counts only if the file has imported `a`.
        self.called = {
            names.last_name(call.func)
            for call in self.calls
            if not isinstance(call.func, ast.Attribute) or call.func.attr in CLASSES or names.last_name(call.func.value) in imported
        }
        # The name of a function or a class.
        self.name = tree.name if isinstance(tree, names.DEFINITIONS) else None
        self.is_function = isinstance(tree, names.FUNCTIONS)


class Builders:
    """The functions and classes, of all files, through which code makes objects of the exercises' classes."""

    def __init__(self, definitions):
        self._factories = {each.name for each in definitions if _calls_a_parameter(each.tree)}
        # Those that are sure to build: the classes, and the functions that call one of these.
        self.sure = set(CLASSES)
        while more := {each.name for each in definitions if each.is_function and each.called & self.sure} - self.sure:
            self.sure |= more
        self.all, self._functions = set(self.sure), self.sure - CLASSES
        while more := [each for each in definitions if each.name not in self.all and self.may_build(each)]:
            self.all |= {each.name for each in more}
            self._functions |= {each.name for each in more if each.is_function}

    def may_build(self, statement):
        """It may also inherit from a builder, or pass one on."""
        given = [each for call in statement.calls if names.last_name(call.func) in self._factories for each in call.args]
        passed = {names.last_name(each) for each in (*given, *getattr(statement.tree, "bases", ()))}
        return bool((statement.called | passed) & self.all or statement.reads & self._functions)


def _calls_a_parameter(definition):
    functions = [each for each in (definition, *definition.body) if isinstance(each, names.FUNCTIONS)]
    return any(
        getattr(call.func, "id", None) in parameters
        for function in functions
        for parameters in [names.parameters_of(function)]
        for call in names.calls_in(function)
    )


class Selection:
    """Chooses the statements of one file. `roots` are the names that Synod or other files take from it."""

    def __init__(self, statements, roots, builders):
        self.statements, self.roots, self.builders = statements, roots, builders
        # The variables of the demonstrations.
        self.skipped = set()
        self.needed = self._needs(roots)
        # What each class of another exercise needs.
        self.others = {each.name: self._needs({each.name}) for each in statements if each.name in CLASSES - self.needed}

    def _needs(self, roots):
        givers = [each for each in self.statements if each.name or not each.called & self.builders.sure]
        found = set(roots)
        while more := {name for each in givers if self._gives(each, found) for name in each.reads} - found:
            found |= more
        return found

    @staticmethod
    def _gives(statement, wanted):
        # A call such as `asyncio.run(demo())` gives nothing to `asyncio`.
        is_call = isinstance(statement.tree, ast.Expr) and "setattr" not in statement.called
        return bool(statement.binds & wanted or (statement.changes & wanted and not is_call))

    def skip_demonstrations(self):
        """A demonstration begins where the top level makes an object of a class. Later definitions and constants stay."""
        kept, has_begun, has_own_class, has_own_begun = [], False, False, False
        for each in self.statements:
            has_own_class |= each.name in CLASSES & self.roots
            if each.name or isinstance(each.tree, names.IMPORTS):
                kept.append(each)
                self.skipped -= each.binds
                continue
            is_needed = bool((each.binds | each.changes) & self.needed)
            may_build = not self._gives(each, self.needed) and self.builders.may_build(each)
            builds = bool(each.called & self.builders.sure) or may_build or names.awaits(each.tree)
            has_begun |= builds
            has_own_begun |= builds and has_own_class
            stays = _only_defines(each.tree) or (is_needed and not has_own_begun) or self._extends_class(each)
            if not has_begun or (stays and not builds and not each.reads & self.skipped):
                kept.append(each)
                self.skipped -= each.binds
            else:
                self.skipped |= each.binds | _filled_by(each.tree)
        self.statements = kept

    @staticmethod
    def _extends_class(statement):
        return "setattr" in statement.called and bool(statement.changes & CLASSES)

    def drop_unneeded(self):
        """Drops tests, the functions of demonstrations, and what belongs to other exercises. Returns their names."""
        foreign = set().union(*self.others.values())
        unneeded = [
            each
            for each in self.statements
            if each.name
            and each.name not in self.needed
            and (each.name in foreign or each.name in self.builders.all or _is_test(each.tree))
        ]
        dropped = unneeded + self._foreign_versions()
        self.statements = [each for each in self.statements if each not in dropped]
        return {each.name for each in unneeded}

    def _foreign_versions(self):
        """Two exercises may each define `Message` or `TIMEOUT`. A definition belongs to the next class that needs it."""
        if not self.others:
            return []
        needs = {name: self._needs({name}) for name in CLASSES & self.needed} | self.others
        classes = [(place, each.name) for place, each in enumerate(self.statements) if each.name in needs]
        versions = {}
        for place, each in enumerate(self.statements):
            for name in (each.binds & self.needed) - CLASSES if len(each.binds) == 1 else ():
                users = [(at < place, abs(at - place), user) for at, user in classes if name in needs[user]]
                is_foreign = bool(users) and min(users)[2] in self.others
                versions.setdefault(name, []).append((each, is_foreign))
        # A statement such as `table = {**table, …}` builds on the earlier version.
        separate = [
            found
            for name, found in versions.items()
            if any(not is_foreign and (each.name or name not in each.reads) for each, is_foreign in found)
        ]
        return [each for found in separate for each, is_foreign in _after_first_own(found) if is_foreign]


def _after_first_own(versions):
    """An earlier version does no harm, and other statements may need it while the file loads."""
    return versions[[is_foreign for _, is_foreign in versions].index(False) :]


def selections_of(files, class_name):
    """Returns a `Selection` for each file."""
    statements = [_statements_of(file.body) for file in files]
    builders = Builders([each for own in statements for each in own if each.name])
    mentioned = [_mentioned_in(file.body) for file in files] if len(files) > 1 else [set()]
    selections = []
    for number, own in enumerate(statements):
        wanted = set().union(*mentioned[:number], *mentioned[number + 1 :])
        # Other files often import the main file only to test it, or to offer all exercises in one package.
        roots = (wanted - CLASSES - builders.all) | {class_name} if number == 0 else wanted
        selections.append(Selection(own, roots, builders))
    return selections


def _statements_of(body):
    imported = names.bound_by(*(tree for tree in body if isinstance(tree, names.IMPORTS)))
    return [_Statement(tree, imported) for tree in body]


def _mentioned_in(body):
    parts = [part for tree in body for part in ast.walk(tree)]
    return {part.name if isinstance(part, ast.alias) else names.last_name(part) for part in parts} - {None}


def _only_defines(statement):
    """Whether it is an assignment, or a block such as `try: import x` that holds imports or definitions and calls nothing else."""
    if not isinstance(statement, (ast.If, ast.Try)):
        return isinstance(statement, _ASSIGNMENTS)
    inner = [part for part in names.in_scope(statement) if isinstance(part, ast.stmt)]
    defining = (*names.IMPORTS, *names.DEFINITIONS)
    allowed = (*defining, *_ASSIGNMENTS, ast.If, ast.Try, ast.Pass)
    return any(isinstance(part, defining) for part in inner) and all(isinstance(part, allowed) for part in inner)


def _filled_by(statement):
    """The containers into which a statement may put something."""
    return {
        part.value.id
        for part in ast.walk(statement)
        if (isinstance(part, ast.Subscript) and isinstance(part.ctx, ast.Store))
        or (isinstance(part, ast.Attribute) and part.attr in ("append", "add"))
        if isinstance(part.value, ast.Name)
    }


def _is_test(definition):
    """Follows the names by which unittest and pytest find tests."""
    bases = [names.last_name(base) or "" for base in getattr(definition, "bases", ())]
    return definition.name.lower().startswith("test") or any(base.endswith("TestCase") for base in bases)
