"""Reads, digests and signs the messages of `PBFTNode`. A message is an object or a dict."""

import enum
import hashlib
import json
import re

from ..variables import is_own
from . import wire

PHASES = ("pre_prepare", "prepare", "commit")


def fields_of(message):
    if isinstance(message, dict):
        return message
    if hasattr(message, "_asdict"):
        return message._asdict()
    return wire.fields_of(message) if is_own(type(message)) else {}


def type_of(message):
    """The type in the form "view_change". Without the field `type`, the name of the class gives it."""
    kind = fields_of(message).get("type")
    if kind is None and not isinstance(message, dict) and fields_of(message):
        kind = type(message).__name__.removesuffix("Message")
    kind = kind.name if isinstance(kind, enum.Enum) else kind
    return re.sub(r"(?<=[a-z])(?=[A-Z])|[- ]", "_", kind).lower() if type(kind) is str else None


def _canonical(value):
    """JSON that is the same for a value and its copy on another node."""
    if isinstance(value, enum.Enum):
        return _canonical(value.value)
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, (list, tuple)):
        return [_canonical(item) for item in value]
    if isinstance(value, (set, frozenset)):
        return sorted(map(text_of, value))
    if isinstance(value, dict) or is_own(type(value)):
        return {key if type(key) is str else text_of(key): _canonical(item) for key, item in fields_of(value).items()}
    return wire.encode(value)


def text_of(value):
    return json.dumps(_canonical(value), sort_keys=True)


def digest_of(value):
    return hashlib.sha256(text_of(value).encode()).hexdigest()[:16]


def signature_of(signer, value):
    """A simulated signature. One on a message covers all its fields except `signature`."""
    if "signature" in fields_of(value):
        value = {name: item for name, item in fields_of(value).items() if name != "signature"}
    return digest_of([signer, value])


def has_signature(message):
    """Whether the node that a message names has signed the whole message, its four main fields, or its digest."""
    fields = fields_of(message)
    main = [fields.get(name) for name in ("type", "view", "sequence", "digest")]
    signer, signature = fields.get("node_id"), fields.get("signature")
    return any(signature == signature_of(signer, value) for value in (message, main[-1], main))
