"""Runs the files of a learner's work on one node. Each file is a module, which runs when the node first imports it."""

import sys
from types import ModuleType


class Work:
    def __init__(self, node, compiled):
        self.node = node
        self.compiled = compiled
        # Why the node lacks a name: the line of a statement that was skipped, and its error.
        self.causes = dict(compiled.causes)
        # The number of statements that were skipped for an error of their own.
        self.skipped = 0
        self._main = compiled.files[0]
        self._files = {file.path: file for file in reversed(compiled.files) if file.name}
        # By path. A folder without `__init__.py` has a module too.
        self._modules = {self._main.path: node.module} if self._main.name else {}
        # The module of each file that has begun to run.
        self._started = {self._main: node.module}

    def run(self):
        if len(self.compiled.files) > 1:
            # `pickle` looks for each class and function in the main module.
            vars(self.node.module)["__getattr__"] = lambda name: self._definition(name)
        exec(self.compiled.code, vars(self.node.module))

    def namespaces(self):
        """The global variables of each file that has run; first those of the main file."""
        return [vars(module) for module in self._started.values()]

    def namespace_at(self, line):
        """The global variables of the file that has a line."""
        file = [each for each in self.compiled.files if each.first_line <= line][-1]
        return vars(self._started.get(file) or self._load(file.path, is_needed=True))

    def find(self, name):
        """The value of a global name of any file, or None. A name such as `2/Message` says which file; see files.py."""
        if name in vars(self.node.module):
            return vars(self.node.module)[name]
        number, _, plain = name.rpartition("/")
        if number.isdigit() and int(number) < len(self.compiled.files):
            scopes = [self.namespace_at(self.compiled.files[int(number)].first_line)]
        else:
            scopes = [] if name.startswith("__") else self.namespaces()
        for scope in scopes:
            if plain in scope:
                return scope[plain]
        # A peer has imported a file inside a function, and this node has not yet.
        for file in self.compiled.files:
            if file not in self._started and plain in file.classes:
                return vars(self._load(file.path, is_needed=True))[plain]
        return None

    def _definition(self, name):
        found = self.find(name)
        if found is None:
            raise AttributeError(f"the code has no definition of {name}")
        return found

    def has(self, name, importer):
        return self._locate(name.split("."), self._folder_of(importer, 0)) is not None

    def import_module(self, name, importer, fromlist, level):
        """Does the work of `__import__`. `importer` holds the global variables of the code that imports."""
        folder, parts = self._folder_of(importer, level), name.split(".") if name else []
        path = self._locate(parts, folder)
        if path is None:
            raise ModuleNotFoundError(f"a node has no module named '{'.' * level}{name}'")
        module = self._load(path, is_needed="*" in (fromlist or ()))
        for wanted in fromlist or ():
            if wanted != "*" and not hasattr(module, wanted):
                raise ImportError(f"cannot import name '{wanted}' from '{'.' * level}{name}'")
        for count in () if fromlist else range(len(parts) - 1, 0, -1):
            outer = self._locate(parts[:count], folder)
            inner, module = module, self._load("/".join(parts[:count]) if outer is None else outer)
            if module is not inner:
                setattr(module, parts[count], inner)
        return module

    def _folder_of(self, importer, level):
        file = next((each for each, module in self._started.items() if vars(module) is importer), self._main)
        return file.name.split("/")[: -max(1, level)]

    def _locate(self, parts, folder):
        """Students run their code from all kinds of folders. So a module is sought from the importer's folder upwards,
        then below any folder, and then without its first packages. `Modules.find` in ../imports.js has the same rule."""
        if not parts:
            return "/".join(folder)
        folders = [path[:end] for path in self._files for end, letter in enumerate(path) if letter == "/"]
        for known in (self._files, folders):
            for start in range(len(parts)):
                rest = "/".join(parts[start:])
                above = ["/".join([*folder[:depth], rest]) for depth in range(len(folder), -1, -1)]
                below = [path for path in known if path.endswith(f"/{rest}")]
                for path in above + below:
                    if path in known:
                        return path
        return None

    def _load(self, path, is_needed=False):
        """A package's `__init__.py` often imports the main file, which is still running. So it runs only when code needs
        one of its names."""
        if path not in self._modules:
            self._modules[path] = self._new_module(path)
        file = self._files.get(path)
        if file and file not in self._started and (is_needed or not file.name.endswith("__init__.py")):
            self._run(file, self._modules[path])
        return self._modules[path]

    def _new_module(self, path):
        # The runtime knows the learner's classes and functions by this name.
        module, main = ModuleType("node"), vars(self.node.module)
        vars(module).update({name: main[name] for name in ("me", "nodes") if not self.node.driver and name in main})
        vars(module).update(__builtins__=main["__builtins__"], __getattr__=lambda name: self._attribute(path, name))
        return module

    def _attribute(self, path, name):
        """Python asks this for a name that a module lacks."""
        if not name.startswith("__"):
            inner = f"{path}/{name}".lstrip("/")
            if any(each == inner or each.startswith(f"{inner}/") for each in self._files):
                return self._load(inner)
            scope = vars(self._load(path, is_needed=True))
            if name in scope:
                return scope[name]
        cause = ". Line {} failed: {}".format(*self.causes[name]) if name in self.causes else ""
        raise AttributeError(f"module '{path.replace('/', '.')}' has no attribute '{name}'{cause}")

    def _run(self, file, module):
        if file.error:
            raise type(file.error)(*file.error.args)
        self._started[file] = module
        outer, sys.modules["node"] = sys.modules["node"], module  # dataclasses look for the module of a class
        try:
            exec(file.code, vars(module))
        except BaseException:
            del self._started[file]
            raise
        finally:
            sys.modules["node"] = outer
