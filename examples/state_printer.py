"""Prints the states of a Raft for `synod check`. Copy this file beside your Raft; it needs no changes.

1. At each start of a node, make a new printer: `self.printer = StatePrinter()`

2. Call it after each message and each timer, under the node's lock. If your handlers send at once, call it before each
   send too. Use your own names.

    self.printer.print(
        node=self.id, nodes=len(self.cluster), term=self.term, role=self.role, vote=self.voted_for,
        commit=self.commit_index, log=[(entry.term, entry.command) for entry in self.log],
    )

3. Run: python3 my_tests.py 2>&1 | tee out.log | synod check
   If the output has several tests, pass `run` too, with the name of each test.

Indexes count from 1, so 0 means none. `log` has no placeholder. If you take snapshots, add `snapshot`, the last index in
it; `log` then starts behind it. Other fields, such as `applied` and `group`, are printed as they are.
If a node's threads or timers outlive its crash, call `self.printer.stop()` at the crash.
"""

import dataclasses
import dis
import enum
import functools
import json
import os
import re
import sys
import threading
import time
import zlib
from types import CodeType, FrameType

# A pipe on Linux keeps a write of this size in one piece, even if other processes write at the same time.
LINE_BYTES_MAX = 4096
COMMAND_BYTES_MAX = 60
AT_BYTES_MAX = 100
ROLES = ("follower", "candidate", "leader", "precandidate", "learner", "down")
WRAPPERS = re.compile(r"_*((print|dump|trace|debug|log_state).*|send|reply|broadcast|wrapper|wrapped|a?exit__)|<lambda>")

_output = threading.RLock()


class StatePrinter:
    def __init__(self) -> None:
        self._boot = os.urandom(6).hex()
        self._is_stopped = False
        # What the lines have shown so far.
        self._fields: dict = {}
        self._log: list = []

    def stop(self) -> None:
        with _output:
            self._is_stopped = True

    def print(self, *, node: object, role: object, log: list, snapshot: int = 0, **others: object) -> None:
        """Prints a line if the state has changed. `log` has a pair (term, command) for each entry."""
        fields = {"node": _name(node), "role": _role(role), **{key: _name(value) for key, value in others.items()}}
        if snapshot:
            fields["snapshot"] = snapshot
        # We keep a copy, because the caller's lists change. Synod does not read the log of a node that is down.
        log = [] if fields["role"] == "down" else list(map(tuple, log))
        with _output:
            compacted = snapshot - self._fields.get("snapshot", 0)
            shown = self._log[compacted:] if compacted >= 0 else []
            kept = _count_same(shown, log)
            if self._is_stopped or fields == self._fields and kept == len(shown) == len(log):
                return
            self._fields, self._log = fields, log

            state = {**fields, "boot": self._boot, "ms": round(time.time() * 1000, 3)}
            if kept:
                state["from"] = snapshot + kept + 1
            state["log"] = [term for term, _ in log[kept:]]
            # Each entry gets its term. The room that is left goes to `at`, and then to the newest commands.
            at = _place(sys._getframe(1))
            if at and len(',"at":' + _json(at)) <= min(AT_BYTES_MAX, LINE_BYTES_MAX - len(_json(state) + "\n")):
                state["at"] = at
            _add_commands(state["log"], log[kept:], LINE_BYTES_MAX - len(_json(state) + "\n"))
            sys.stderr.write(_json(state) + "\n")
            sys.stderr.flush()


def _json(value: object, **options: object) -> str:
    return json.dumps(value, separators=(",", ":"), **options)


def _place(frame: FrameType) -> str:
    """The field `at`, such as "on_append raft.py:150", or "" if we cannot tell. It says where the state is printed.

    We pass over the method that holds the call of `print`, context managers, and helpers such as `send`. If a timer or
    an event loop of Python's library has called them, no function of the protocol is running.
    """
    if _only_reads(frame.f_code):
        frame = frame.f_back
    while frame:
        code, caller = frame.f_code, frame.f_back
        if not (WRAPPERS.fullmatch(code.co_name) or _is_contextlib(frame) or _is_contextlib(caller)):
            if code.co_filename.startswith(os.path.dirname(os.__file__)) and "-packages" not in code.co_filename:
                return ""
            return f"{code.co_name} {os.path.basename(code.co_filename)}:{frame.f_lineno}"
        frame = caller
    return ""


@functools.cache
def _only_reads(code: CodeType) -> bool:
    """Whether a method gets no message and assigns to no attribute."""
    steps = {step.opname for step in dis.get_instructions(code)}
    return code.co_argcount == 1 and "STORE_ATTR" not in steps


def _is_contextlib(frame: "FrameType | None") -> bool:
    return frame is not None and frame.f_globals.get("__name__") == "contextlib"


def _name(value: object) -> object:
    """A node may be named by an enum, an address or a UUID. An address that came as JSON is a list, and no tuple."""
    if isinstance(value, enum.Enum):
        return _name(value.value)
    if isinstance(value, (list, tuple)):
        return ":".join(str(_name(part)) for part in value)
    return value if value is None or isinstance(value, (int, str)) else str(value)


def _role(role: object) -> object:
    """An enum may have the role in its name or in its value."""
    words = (str(word).lower().replace("_", "") for word in (getattr(role, "name", ""), _name(role)))
    return next((word for word in words if word in ROLES), _name(role))


def _count_same(old: list, new: list) -> int:
    """Looks at all entries, because a bug can change one in the middle and leave the end as it is."""
    count = min(len(old), len(new))
    if old[:count] == new[:count]:
        return count
    return next(i for i in range(count) if old[i] != new[i])


def _add_commands(items: list, entries: list, room: int) -> None:
    """Turns terms into [term, command]. If that takes more bytes than `room`, the oldest entries keep only their term."""
    for i in reversed(range(len(items))):
        command = _short(entries[i][1])
        if command is not None:
            room -= len(_json(command)) + len("[,]")
            if room < 0:
                return
            items[i] = [items[i], command]


def _short(command: object) -> object:
    """Short JSON that is the same on each node, or None if JSON cannot hold the command.

    A long command becomes its start and a checksum. So we first undo what a message can change: the order and the type
    of keys, and 1.0 for 1.
    """
    try:
        value = json.loads(_json(command, default=_plain, allow_nan=False), parse_float=_number)
        text = _json(value, sort_keys=True, ensure_ascii=False).encode()
    except (TypeError, ValueError, RecursionError):
        return None
    if len(text) <= COMMAND_BYTES_MAX:
        return value
    start = text.removeprefix(b'"')[: COMMAND_BYTES_MAX // 2].decode(errors="ignore")
    return f"{start}...{zlib.crc32(text):08x}"


def _number(text: str) -> float:
    number = float(text)
    return int(number) if number.is_integer() else number


def _plain(value: object) -> object:
    """Other objects are left out. Their `repr` can have an address, which differs from node to node."""
    if isinstance(value, enum.Enum):
        return value.value
    if isinstance(value, (bytes, bytearray)):
        return value.decode(errors="backslashreplace")
    return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
