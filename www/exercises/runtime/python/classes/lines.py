"""Remembers which lines of a traced node's code ran last, so that a broken rule can name one."""

import sys
from operator import is_

from ..running import OWN_FILE


class Lines:
    def __init__(self, driver):
        self.driver = driver
        # The last line that ran in each function, the line that last called it, as "call of NAME", and the line that
        # last changed each field, as "self.NAME".
        self.ran = {}
        self.last = None
        self.seen = {}

    def take(self, code, line):
        """Python calls this before each line."""
        self.compare_fields()
        self.ran[code.co_name] = self.last = line
        # Above this frame are those of the monitoring callback and of the learner's function.
        caller = sys._getframe(2).f_back
        if caller and caller.f_code.co_filename == OWN_FILE:
            self.ran[f"call of {code.co_name}"] = caller.f_lineno

    def compare_fields(self):
        driver = self.driver
        for name in driver.WATCHED if driver.object is not None else ():
            value = getattr(driver.object, name, None)
            value = value.copy() if type(value) in (list, dict, set) else value
            if not _is_same(self.seen.setdefault(name, value), value):
                self.seen[name] = value
                # Synod itself changes the fields for a replay.
                if self.last and not driver.node.is_muted:
                    self.ran[f"self.{name}"] = self.last

    def now(self):
        self.compare_fields()
        return dict(self.ran)


def _is_same(old, new):
    """Runs none of the learner's methods, such as `__eq__`."""
    if old is new or type(old) is not type(new):
        return old is new
    if type(old) is dict:
        old, new = list(old.values()), list(new.values())
    if type(old) in (list, tuple):
        return len(old) == len(new) and (all(map(is_, old, new)) or all(map(_is_same, old, new)))
    return old == new if type(old) in (int, float, str, set) else old is new
