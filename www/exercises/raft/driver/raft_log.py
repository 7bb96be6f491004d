"""Reads the log of a `RaftNode`, and the requests in it."""

from itertools import compress, count
from operator import attrgetter, ne

from ..variables import is_own
from .wire import fields_of

_pair_of = attrgetter("term", "command")
# A design may wrap a command, or put several into one entry. Requests are found within so many containers.
_WRAPPERS_MAX = 3


def requests_in(command, depth=_WRAPPERS_MAX):
    """Lists the clients' requests in a command. An entry that the learner's leader adds by itself has none."""
    if type(command) is dict and "client" in command and "op" in command:
        return [command]
    if is_own(type(command)) and not isinstance(command, tuple):
        command = fields_of(command)
    items = command.values() if type(command) is dict else command if isinstance(command, (list, tuple)) else ()
    return [request for item in items for request in requests_in(item, depth - 1)] if depth else []


class Log:
    def __init__(self):
        # The term and the command of each entry. An entry of term 0 only stands for the start of the log, and is left out.
        self.entries = None
        # If the log begins with a later index, its first entry stands for so many entries. Those have its term and no command.
        self.discarded = 0
        self._pairs = None

    def follow(self, log):
        """Returns how many entries have stayed, or None if nothing has changed. Raises an error if `log` is no log."""
        try:
            pairs = list(map(_pair_of, log))
        except AttributeError:
            pairs = [(it["term"], it["command"]) if type(it) is dict else _pair_of(it) for it in log]
        first = (log[0].get("index") if type(log[0]) is dict else getattr(log[0], "index", 0)) if pairs else 0
        discarded = first if type(first) is int and first > 1 else 0
        if pairs == self._pairs and discarded == self.discarded:
            return None
        old, self._pairs, self.discarded = self.entries, pairs, discarded
        has_marker = pairs and (discarded or pairs[0][0] == 0)
        self.entries = [(pairs[0][0], None)] * discarded + pairs[1:] if has_marker else pairs
        if old is None or old == self.entries:
            return None if old is not None else 0
        return next(compress(count(), map(ne, old, self.entries)), min(len(old), len(self.entries)))
