"""Reads, digests and signs the messages of `PBFTNode`. A message is an object or a dict."""

import enum
import functools
import hashlib
import re

from ..api import json_writer
from ..variables import is_own
from . import wire

PHASES = ("pre_prepare", "prepare", "commit")
_PLAIN = {str, int, float, bool, type(None)}
_write_sorted = json_writer((", ", ": "), sort_keys=True)


def fields_of(message):
    if isinstance(message, dict):
        return message
    if type(message) in _PLAIN:
        return {}
    if hasattr(message, "_asdict"):
        return message._asdict()
    return wire.fields_of(message) if is_own(type(message)) else {}


def type_of(message):
    """The type in the form "view_change". Without the field `type`, the name of the class gives it."""
    kind = fields_of(message).get("type")
    if kind is None and not isinstance(message, dict) and fields_of(message):
        kind = type(message).__name__.removesuffix("Message")
    kind = kind._name_ if isinstance(kind, enum.Enum) else kind
    return _snake_case(kind) if type(kind) is str else None


@functools.lru_cache(maxsize=100)
def _snake_case(name):
    return re.sub(r"(?<=[a-z])(?=[A-Z])|[- ]", "_", name).lower()


def _canonical(value):
    """JSON that is the same for a value and its copy on another node."""
    if type(value) in _PLAIN:
        return value
    if isinstance(value, enum.Enum):
        return _canonical(value._value_)
    if isinstance(value, (list, tuple)):
        return [item if type(item) in _PLAIN else _canonical(item) for item in value]
    if isinstance(value, (str, int, float)):
        return value
    if isinstance(value, (set, frozenset)):
        return sorted(map(text_of, value))
    if isinstance(value, dict) or is_own(type(value)):
        return {
            key if type(key) is str else text_of(key): item if type(item) in _PLAIN else _canonical(item)
            for key, item in fields_of(value).items()
        }
    return wire.encode(value)


def text_of(value):
    return _write_sorted(_canonical(value))


@functools.lru_cache(maxsize=256)
def _hash(text):
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def digest_of(value):
    return _hash(text_of(value))


def signature_of(signer, value):
    """A simulated signature. One on a message covers all its fields except `signature`."""
    fields = fields_of(value)
    if "signature" in fields:
        value = dict(fields)
        del value["signature"]
    return digest_of([signer, value])


def blank_signature(signer, value):
    """A liar can sign anything in its own name. So this signature fits any value, whichever one the class checks."""
    return digest_of(signer)[:8] + digest_of(value)[:8]


def is_signed(signer, value, signature):
    return _is_blank(signer, signature) or signature == signature_of(signer, value)


def _is_blank(signer, signature):
    return type(signature) is type(signer) is str and signature[:8] == _hash(f'"{signer}"')[:8]


# The order in which `has_signature` tries the three forms. A class keeps to one, so the last that fitted comes first.
_forms = [0, 1, 2]


def has_signature(message):
    """Whether the node that a message names has signed the whole message, its four main fields, or its digest."""
    fields = fields_of(message)
    main = [fields.get(name) for name in ("type", "view", "sequence", "digest")]
    signer, signature = fields.get("node_id"), fields.get("signature")
    if _is_blank(signer, signature):
        return True
    for place, form in enumerate(_forms):
        if signature == signature_of(signer, (message, main[-1], main)[form]):
            _forms.insert(0, _forms.pop(place))
            return True
    return False
