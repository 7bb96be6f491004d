"""Takes the calls of python/api.py, as commands.js does in Synod: with the same random numbers and signatures."""

import json
import math
import re
from decimal import Decimal

_MASK = 2**32 - 1
_COMMANDS_MAX = 1000
_TEXT_MAX = 4_000_000
_DIGEST_SIGNER = -1
_ADDRESS = re.compile(r" at 0x[0-9a-fA-F]{4,}(?=[>,;])")


def _number_text(number):
    """Writes a number as JavaScript does."""
    if not math.isfinite(number):
        raise ValueError(number)
    exact = Decimal(repr(float(number))).normalize()
    if number == 0:
        return "0"
    return format(exact, "f" if -7 < exact.adjusted() < 21 else "e")


def _units(text):
    data = text.encode("utf-16-be", "surrogatepass")
    return [data[at] << 8 | data[at + 1] for at in range(0, len(data), 2)]


def _index_first(key):
    return int(key) if re.fullmatch(r"0|[1-9][0-9]*", key) and int(key) < _MASK else _MASK


def json_text(value, is_sorted=False):
    """Writes a value as `JSON.stringify` does."""
    if isinstance(value, dict):
        keys = sorted(sorted(value, key=_units) if is_sorted else value, key=_index_first)
        return "{" + ",".join(f"{json_text(key)}:{json_text(value[key], is_sorted)}" for key in keys) + "}"
    if isinstance(value, list):
        return "[" + ",".join(json_text(item, is_sorted) for item in value) + "]"
    return _number_text(value) if type(value) in (int, float) else json.dumps(value, ensure_ascii=False)


def signature_of(text, signer=None):
    signer = _DIGEST_SIGNER if signer is None else signer
    a, b = (0x811C9DC5 ^ signer) & _MASK, (0x1B873593 + signer * 7919) & _MASK
    for unit in _units(text):
        a = (a ^ unit) * 0x01000193 & _MASK
        b = (b ^ a ^ b >> 15) * 0x85EBCA6B & _MASK
    return f"{signer}:{a ^ b >> 13:x}{b:x}"


class _Refused(Exception):
    pass


def _require(condition, problem):
    if not condition:
        raise _Refused(problem)


def _normalized(call, text, is_sorted=False):
    try:
        text = json_text(json.loads(_ADDRESS.sub("", text)), is_sorted)
    except (ValueError, OverflowError):
        raise _Refused(f"{call} needs a value that can be written as JSON") from None
    _require(len(text) <= _TEXT_MAX, f"{call} was given {len(text)} characters of JSON; the limit is {_TEXT_MAX}")
    return text


class Bridge:
    def __init__(self, start, on_print):
        """`start` is the data that the node starts with. `on_print` gets each text that the node logs."""
        self.me, self.count, self.on_print = start["node"], start["nodes"], on_print
        self.seed = [part & _MASK for part in start["seed"]]
        # The commands of this step, as the simulator would get them, and the messages to the node itself.
        self.lines, self.own = [], []
        # The last value that this step has saved.
        self.saved = None

    def random(self):
        a, b = self.seed
        b ^= a
        self.seed = ((a << 26 | a >> 6) ^ b ^ b << 9) & _MASK, (b << 13 | b >> 19) & _MASK
        return (a * 0x9E3779BB & _MASK) / 2**32

    def signature(self, call, signer, text):
        try:
            return signature_of(_normalized(call, text, True), signer)
        except _Refused as error:
            return str(error)

    def issue(self, call, line, first, second):
        """Returns the text of an error, or an empty text."""
        try:
            getattr(self, f"_{call}")(first, second)
            return ""
        except _Refused as error:
            return str(error)

    def note(self, text):
        """Only the rules read a driver's notes."""

    def isLate(self):
        """A debugger may pause a step for any time."""
        return False

    def take_commands(self):
        commands = self.lines + [f"save {self.saved}"] * (self.saved is not None)
        self.lines, self.saved = [], None
        return commands

    def _add(self, line):
        _require(len(self.lines) < _COMMANDS_MAX, f"a handler may send, log and set timers at most {_COMMANDS_MAX} times")
        self.lines.append(line)

    def _log(self, text, _):
        self._add(f"log {json.dumps(text)}")
        self.on_print(text)

    def _send(self, to, text):
        text = _normalized("send", text)
        _require(type(to) is not bool and to in range(self.count), f"send needs the number of a node, not {to!r}")
        if to == self.me:
            self.own.append(text)
        else:
            self._add(f"send {int(to)} {text}")

    def _broadcast(self, text, _):
        text = _normalized("broadcast", text)
        self.own.append(text)
        self._add(f"broadcast {text}")

    def _set_timer(self, name, ms):
        _require(type(name) is str and re.fullmatch(r"[\w -]{1,24}", name, re.ASCII), f"{name!r} is no name for a timer")
        if ms is None:
            return self._add(f"stop {name}")
        _require(type(ms) in (int, float) and 0 <= ms <= 1e9, f"a timer needs a number of milliseconds, not {ms!r}")
        self._add(f"timer {_number_text(max(0.1, math.floor(ms * 1000 + 0.5) / 1000))} {name}")

    def _save(self, text, _):
        self.saved = _normalized("save", text)

    def _reply(self, client, text):
        text = _normalized("reply", text)
        is_client = type(client) is str and re.fullmatch(r"c\d+#\d+", client)
        _require(is_client, f"reply needs the client from on_request, not {client!r}")
        self._add(f"reply {client} {text}")
