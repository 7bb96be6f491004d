"""Counts what an edit costs the learner's code, so that a long run can end before it takes too long."""

import gc
import sys

# The search for a long number ends after so many objects.
_OBJECTS_MAX = 100
# Python's own caches can add a few calls, which must not change a run.
_CALLS_UNIT = 256


def count_calls(act):
    """Returns about how many functions `act` calls, and how deeply. A sort can call thousands without a loop."""
    calls = depth = deepest = 0

    def count(frame, event, argument):
        nonlocal calls, depth, deepest
        if event == "call":
            calls, depth = calls + 1, depth + 1
            if depth > deepest:
                deepest = depth
        elif event == "return":
            depth -= 1

    before = sys.getprofile()
    sys.setprofile(count)
    try:
        act()
    finally:
        sys.setprofile(before)
    return calls - calls % _CALLS_UNIT, deepest


def longest_number(value):
    """The bits of the longest integer in a value. Comparing two fractions multiplies their integers."""
    found = [value]
    for part in found:
        if len(found) < _OBJECTS_MAX and not callable(part):
            found += gc.get_referents(part)
    return max((part.bit_length() for part in found if type(part) is int), default=0)
