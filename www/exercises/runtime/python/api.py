"""The calls that a node's code can make. Each goes to the node's bridge (python.js), which returns errors as text."""

import functools
import json
import sys
from collections import deque

from . import running
from .running import NodeError, current, own_line


def _convert(value):
    if isinstance(value, deque):
        return list(value)
    if "uuid" in sys.modules and isinstance(value, sys.modules["uuid"].UUID):
        return str(value)
    raise TypeError


def json_writer(separators=(",", ":"), sort_keys=False):
    """Returns a function like `json.dumps`. That one makes a new encoder for each call, which takes half of its time."""
    visiting, quote = {}, json.encoder.encode_basestring_ascii
    parts_of = json.encoder.c_make_encoder(visiting, _convert, quote, None, *separators[::-1], sort_keys, False, True)

    def write(value):
        try:
            return "".join(parts_of(value, 0))
        except BaseException:
            visiting.clear()
            raise

    return write


write_json = json_writer()
# Takes a text and a position. Returns the value there, and its end.
scan_json = json.JSONDecoder().scan_once
_SIMPLE = {int, float, str, bool, type(None)}


def to_json(value):
    """Returns JSON, or else an empty text, which the bridge refuses with advice."""
    try:
        return write_json(value)
    except (TypeError, ValueError):
        return ""


def _simple(value):
    """Returns a value that reaches JavaScript as a copy."""
    if type(value) in _SIMPLE:
        return value
    return json.loads(write_json(value)) if isinstance(value, (int, float, str)) else repr(value)


def issue_at(line, command, first, second=None):
    """Without a line, the command belongs to the learner's line that is running."""
    node = running.node or current()
    if line is None:
        line = own_line() if node.traced else 0
    error = None if node.is_muted else node.issue(command, line, first, second)
    if error:
        raise NodeError(error)
    if running.tracer:
        running.tracer.issue(command, first, second)


@functools.lru_cache(maxsize=256)
def _signature_of(call, signer, text):
    """All nodes verify the same signatures."""
    return current().bridge.signature(call, signer, text)


def _signature(call, signer, value):
    signature = _signature_of(call, signer, to_json(value))
    if signature.startswith(call):
        raise NodeError(signature)
    return signature


def send(node, message):
    issue_at(None, "send", _simple(node), to_json(message))


def broadcast(message):
    issue_at(None, "broadcast", to_json(message))


def set_timer(name, ms=None):
    issue_at(None, "set_timer", _simple(name), _simple(ms))


def save(value):
    issue_at(None, "save", to_json(value))


def reply(client, result=None):
    issue_at(None, "reply", _simple(client), to_json(result))


def log(*values, sep=" ", end="", file=None, flush=False):
    if file is None or isinstance(file, LogStream):
        issue_at(None, "log", (" " if sep is None else sep).join(map(str, values)))
    else:
        print(*values, sep=sep, end=end or "\n", file=file)


def sign(value):
    return _signature("sign", current().number, value)


def verify(node, value, signature):
    return signature == _signature("verify", int(node), value)


def digest(value):
    return _signature("digest", None, value)


def time():
    return (running.node or current()).now


def random():
    return (running.node or current()).random()


class LogStream:
    """Stands for `sys.stdout` and `sys.stderr`. Each complete line goes to the node's log."""

    __slots__ = ()

    def write(self, text):
        node = current()
        *lines, node.unlogged = (node.unlogged + text).split("\n")
        for line in lines:
            log(line)
        return len(text)

    def flush(self):
        pass


CALLS = {
    call.__name__: call
    for call in (send, broadcast, set_timer, save, reply, log, sign, verify, digest, time, random)
}
