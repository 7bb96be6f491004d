"""Compares what a node does in a replay with what it did in Synod."""

import itertools
import json
import re

# How many words come before the JSON of each command that has some.
_WORDS = {"send": 2, "reply": 2, "broadcast": 1, "save": 1}
# An object as classes/packing.py writes it.
PACKED = re.compile(r"(gA[Q-X]|Zmxhd)[A-Za-z0-9+/]{8,}=*")


def _comparable(value):
    """Leaves out what depends on the build of Python: the order of a set's items, and the bytes of a pickled object."""
    if isinstance(value, list):
        return [_comparable(item) for item in value]
    if not isinstance(value, dict):
        return "packed" if isinstance(value, str) and PACKED.fullmatch(value) else value
    fields = {name: _comparable(item) for name, item in value.items()}
    if fields.get("$") in ("set", "frozenset") and isinstance(fields.get("items"), list):
        fields["items"] = sorted(json.dumps(item, sort_keys=True) for item in fields["items"])
    return fields


def _meaning(command):
    count = _WORDS.get(command.partition(" ")[0])
    if count is None:
        return command
    *words, text = command.split(" ", count)
    return [*words, _comparable(json.loads(text))]


def _deeds(commands):
    """Leaves out the prints, which a learner adds and removes while debugging, and the disk."""
    return [command for command in commands if not command.startswith(("log ", "save "))]


def _saved(commands, earlier):
    return next((command for command in commands if command.startswith("save ")), earlier)


class Comparison:
    def __init__(self):
        # The last command on each side that has saved a value. To save the same value again changes nothing.
        self.disks = (None, None)

    def first_difference(self, recorded, replayed):
        """Returns the first pair of one step's commands that differ, with None for a missing one; or else None."""
        pairs = list(itertools.zip_longest(_deeds(recorded), _deeds(replayed)))
        earlier, self.disks = self.disks, tuple(map(_saved, (recorded, replayed), self.disks))
        # Synod asks for a large value only when a restart needs it.
        if self.disks != earlier and not (self.disks[0] or "").startswith('save "in state '):
            pairs.append(self.disks)
        return next(((old, new) for old, new in pairs if not old or not new or _meaning(old) != _meaning(new)), None)
