"""Finds the line that last added something to a watched field, such as a vote to a dict of sets."""

from collections import defaultdict, deque

from .lines import Lines

_DICTS = (dict, defaultdict)


def _size(value, depth=3):
    """Runs none of the learner's methods."""
    if type(value) in _DICTS and depth > 0:
        return sum(_size(item, depth - 1) for item in value.values())
    return len(value) if type(value) in (*_DICTS, list, set, deque) else 1


class GrowthLines(Lines):
    def compare_fields(self):
        driver = self.driver
        for name in driver.WATCHED if driver.object is not None else ():
            size = _size(getattr(driver.object, name, None))
            if size > self.seen.get(name, size) and self.last:
                self.ran[f"self.{name}"] = self.last
            self.seen[name] = size
