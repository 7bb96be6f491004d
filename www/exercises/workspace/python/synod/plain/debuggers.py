"""Keeps pdb, `breakpoint()` and an editor's debugger from stopping before the step that matters."""

import contextlib
import os
import pdb
import sys


class OwnCodeDebugger(pdb.Pdb):
    """Steps only through the learner's code."""

    def __init__(self):
        super().__init__(skip=["*"])

    def is_skipped_module(self, name):
        return name != "node"

    def get_stack(self, frame, traceback):
        stack, place = super().get_stack(frame, traceback)
        own = [entry for entry in stack if entry[0].f_globals.get("__name__") == "node"]
        return (own, own.index(stack[place])) if stack and stack[place] in own else (stack, place)


class Debuggers:
    def __init__(self):
        # How often the code has called `breakpoint()` while debuggers were off.
        self.passed = 0
        self._pdb = None
        if sys.breakpointhook is sys.__breakpointhook__ and not os.environ.get("PYTHONBREAKPOINT"):
            sys.breakpointhook = lambda *args, **keywords: self.pdb.set_trace(sys._getframe(1))

    @property
    def pdb(self):
        self._pdb = self._pdb or OwnCodeDebugger()
        return self._pdb

    @property
    def is_in_use(self):
        return self._pdb is not None

    def _count(self, *args, **keywords):
        self.passed += 1

    @contextlib.contextmanager
    def off(self):
        debugpy, trace = sys.modules.get("debugpy"), sys.gettrace()
        is_attached = debugpy and debugpy.is_client_connected()
        switch = debugpy.trace_this_thread if is_attached else lambda is_on: sys.settrace(trace if is_on else None)
        hook, sys.breakpointhook = sys.breakpointhook, self._count
        switch(False)
        try:
            yield
        finally:
            switch(True)
            sys.breakpointhook = hook

    def stop_at_next_line(self, place):
        """Starts pdb at the next line of the learner's code. `place` is a file and a line for a breakpoint, or None."""
        if place:
            self.pdb.set_break(self.pdb.canonic(place[0]), place[1])
        self.pdb.set_trace(sys._getframe(1))

    def detach(self):
        if self._pdb:
            sys.settrace(None)
