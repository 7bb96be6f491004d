"""Lets a plain method wait, without threads and without help from the browser.

A call that has to wait ends the method with an exception. When the result is there, the method runs again from its
start, and its earlier calls return their recorded results. Between two calls it sees the fields, the time and the
random numbers that it saw the first time, and issues no commands. So it behaves like a thread that pauses only in
those calls.
"""

import enum
from collections import deque
from operator import is_
from random import Random
from types import FunctionType, ModuleType

from ..variables import is_own
from ..watch import fail
from .wire import fields_of

_DIVERGED = (
    "Synod pauses this method by running it again, and this time it made another call."
    " Keep all state that changes in the fields of self"
)
# Values of these types have no contents to restore.
_LEAVES = {type(None), int, str, bool, float, type, enum.EnumMeta, FunctionType, ModuleType}


class Suspended(BaseException):
    pass


class Snapshot:
    """The contents of all mutable objects that some roots lead to, in a fixed order."""

    def __init__(self, roots):
        self.objects = []
        # Whether the roots lead to no state that a snapshot misses, such as that of an iterator.
        self.is_whole = True
        todo, seen = list(roots), set()
        while todo:
            value = todo.pop()
            if id(value) in seen:
                continue
            contents = value if type(value) is tuple else _contents(value)
            if contents is None:
                self.is_whole &= not (hasattr(type(value), "__next__") or isinstance(value, Random))
                continue
            if contents is not value:
                seen.add(id(value))
                self.objects.append((value, contents))
            if type(contents) is dict:
                seen.add(id(contents.get("__builtins__")))
                contents = contents.values()
            todo += [item for item in contents if type(item) not in _LEAVES]

    def is_current(self):
        """Whether all objects still have these contents."""
        return self.is_whole and all(_holds(value, contents) for value, contents in self.objects)

    def restore(self, twins=None):
        """`twins` has the objects that take the place of recorded ones, by the id of the recorded one."""

        def twin(value):
            return tuple(map(twin, value)) if type(value) is tuple else twins.get(id(value), value)

        for value, contents in self.objects:
            if not twins:
                if not _holds(value, contents):
                    _fill(value, contents)
            elif type(contents) is dict:
                _fill(twin(value), {key: twin(item) for key, item in contents.items()})
            else:
                _fill(twin(value), [twin(item) for item in contents])

    def twins_in(self, other):
        """A replay makes its objects again. Local variables refer to the new ones, so those must get the changes."""
        pairs = zip(self.objects, other.objects)
        return {id(old): new for (old, _), (new, _) in pairs if old is not new and type(old) is type(new)}


def _contents(value):
    if isinstance(value, dict):
        return dict(value)
    if isinstance(value, (list, set, deque)):
        return list(value)
    return fields_of(value) if is_own(type(value)) and not isinstance(value, (enum.Enum, tuple)) else None


def _holds(value, contents):
    """Runs none of the learner's methods, such as `__eq__`."""
    now = value if type(value) in (dict, list, set) else _contents(value)
    if len(now) != len(contents) or not all(map(is_, now, contents)):
        return False
    return type(contents) is not dict or all(map(is_, now.values(), contents.values()))


def _fill(value, contents):
    if isinstance(value, (dict, set, list, deque)):
        value.clear()
        if isinstance(value, dict):
            for key, item in contents.items():
                value[key] = item
        else:
            (value.update if isinstance(value, set) else value.extend)(contents)
        return
    getattr(value, "__dict__", {}).clear()
    for name, item in contents.items():
        object.__setattr__(value, name, item)


class Stretch:
    """A part of the method's run, from its start or a result up to the next call that waits."""

    def __init__(self, now, state, result):
        """`state` is None if nothing has changed the fields since the previous stretch."""
        self.now, self.state, self.result = now, state, result
        self.randoms = []
        # The call that ends the stretch, and the state at that call.
        self.call = self.end_state = None


class Blocking:
    """One run of a method that may wait. While the method runs, this object gives the node its random numbers."""

    def __init__(self, driver, act, then):
        self.driver, self.node, self.act, self.then = driver, driver.node, act, then
        self.draw = self.node.random
        self.stretches = []
        self.place = self.drawn = 0

    def random(self):
        randoms = self.stretches[self.place].randoms
        if self.drawn == len(randoms):
            randoms.append(self.draw())
        self.drawn += 1
        return randoms[self.drawn - 1]

    def resume(self, result=None):
        """Runs the method up to its next wait. `result` is a function that returns the result of the last wait."""
        is_unchanged = self.stretches and self.stretches[-1].end_state.is_current()
        node, last = self.node, Stretch(self.node.now, None if is_unchanged else self._snapshot(), result)
        self.stretches.append(last)
        self.driver.blocking, node.random = self, self.random
        try:
            self._enter(0)
            value = self.act()
        except Suspended:
            pass
        finally:
            self.driver.blocking, node.random, node.now, node.is_muted = None, self.draw, last.now, False
        if last.call is not None:
            last.end_state.restore()  # undoes what `finally` and `except` did on the way out
        elif self.stretches[self.place] is not last:
            fail(_DIVERGED)
        else:
            self.then(value)

    def wait(self, call, begin):
        """Returns the result of a call. `begin` starts the call, and gets the function that takes the result."""
        stretch = self.stretches[self.place]
        if stretch is not self.stretches[-1]:
            if call != stretch.call:
                fail(_DIVERGED)
            twins = self.stretches[self.place + 1].state and stretch.end_state.twins_in(self._snapshot())
            return self._enter(self.place + 1, twins).result()
        if stretch.call is None:
            begin(self.resume)
            stretch.call, stretch.end_state = call, self._snapshot()
            self.node.is_muted = True
        raise Suspended

    def _enter(self, place, twins=None):
        stretch = self.stretches[place]
        self.place, self.drawn = place, 0
        self.node.now, self.node.is_muted = stretch.now, stretch is not self.stretches[-1]
        if stretch.state and len(self.stretches) > 1:
            stretch.state.restore(twins)
        return stretch

    def _snapshot(self):
        return Snapshot([self.driver.object, *self.node.work.namespaces()])
