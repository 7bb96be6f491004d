"""The conflict resolvers that a check can give to a `VectorClockStore`. Each records its calls for the rules."""

import contextlib
import copy
import json

from ..running import current
from .replica import plain


class ResolverError(Exception):
    """The resolver raises this when a check asks for it."""


class Reading:
    """One call of `get` on a store, which may be a copy."""

    def __init__(self, store, raises=False):
        self.store, self.raises, self.calls = store, raises, []


def union(key, versions):
    """Returns a new version with each value once. It takes apart its own earlier results."""
    return _resolve(key, versions, _union_of, _new_version)


def winner(key, versions):
    """Returns a new version with the greatest value."""
    return _resolve(key, versions, _greatest, _new_version)


def given(key, versions):
    """Returns the version with the greatest value as it is. So its clock does not include the others."""
    return _resolve(key, versions, _greatest, _version_with)


RESOLVERS = {"union": union, "winner": winner, "given": given}


def _resolve(key, versions, choose, make):
    driver, versions = current().driver, list(versions)
    reading = driver.reading or Reading(driver.object)
    values = [plain(_value_of(each)) for each in versions]
    call = {"key": plain(key), "values": values}
    reading.calls.append(call)
    if reading.raises:
        raise ResolverError("this check lets the resolver fail")
    call["result"] = result = choose(values)
    # A store that passes bare values gets a bare value back.
    return make(reading.store, key, versions, plain(result)) if versions and _is_version(versions[0]) else plain(result)


def _text(value):
    return json.dumps(value, sort_keys=True)


def _greatest(values):
    return max(values, key=_text, default=None)


def _union_of(values):
    parts = (value["union"] if type(value) is dict and "union" in value else [value] for value in values)
    by_text = {_text(item): item for part in parts for item in part}
    return {"union": [by_text[text] for text in sorted(by_text)]}


def _is_version(item):
    return "value" in item and "clock" in item if type(item) is dict else hasattr(item, "value")


def _value_of(item):
    if not _is_version(item):
        return item
    return item["value"] if type(item) is dict else item.value


def _with(version, name, value):
    """Sets a field, also of a frozen dataclass. A named tuple is copied."""
    if hasattr(version, "_replace"):
        return version._replace(**{name: value})
    if type(version) is dict:
        version[name] = value
    else:
        object.__setattr__(version, name, value)
    return version


def _version_with(store, key, versions, value):
    return next(each for each in versions if _text(plain(_value_of(each))) == _text(value))


def _new_version(store, key, versions, value):
    """In some designs the resolver makes the new clock, and in others `get` does. The store's own resolver knows how."""
    with contextlib.suppress(Exception):
        version = store._default_resolver(key, list(versions))
        if _is_version(version) and not any(version is each for each in versions):
            return _with(version, "value", value)
    version = copy.copy(versions[0])
    with contextlib.suppress(Exception):
        version = _with(version, "clock", _clock_after([each.clock for each in versions]))
    return _with(version, "value", value)


def _clock_after(clocks):
    """Merges clocks, and adds a counter that no other version has. A clock may change itself, or return a new one."""
    driver, kind = current().driver, type(clocks[0])

    def changed(clock, result):
        return result if type(result) is kind else clock

    own, merged = kind(f"resolver_{driver.name}_{driver.serial}"), copy.deepcopy(clocks[0])
    for clock in [*clocks[1:], changed(own, own.increment())]:
        merged = changed(merged, merged.merge(clock))
    return merged
