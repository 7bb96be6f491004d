"""Copies a whole object through a text.

wire.py writes values as readable JSON. A replica needs more: two of its fields may share an object, a tree may point to
its parents, and a field may hold a method or a `defaultdict` with a lambda.
"""

import _pickle as pickle  # `pickle` would also compile a second implementation, which delays the first verdict
import binascii
import io
import itertools
import threading
from types import CellType, FunctionType

from .. import modules, watch
from ..running import OWN_FILE, current
from ..stored import TextUUID
from . import flat
from .wire import NotData

# Begins the data of an object that flat.py has packed. No pickle begins like this.
_FLAT = b"flat"
_LOCKS = {type(make()): make for make in (threading.Lock, threading.RLock)}


def _codes():
    return list(watch.code_objects(current().driver.code))


def _function(index, defaults, captured):
    cells = tuple(map(CellType, captured))
    code = _codes()[index]
    return FunctionType(code, current().work.namespace_at(code.co_firstlineno), None, defaults, cells)


def _logger(name):
    return modules.import_module("logging").getLogger(name)


class _Packer(pickle.Pickler):
    def reducer_override(self, value):
        kind = type(value)
        if kind.__module__ == "node":
            return NotImplemented
        if kind is FunctionType and value.__code__.co_filename == OWN_FILE and "<" in value.__qualname__:
            captured = [cell.cell_contents for cell in value.__closure__ or ()]
            return _function, (_codes().index(value.__code__), value.__defaults__, captured)
        if kind is itertools.count:
            return kind, tuple(map(int, repr(value).removeprefix("count(").removesuffix(")").split(",")))
        if kind is TextUUID:
            return kind, (str(value),)
        if kind in _LOCKS:
            return _LOCKS[kind], ()
        if kind.__module__ == "logging" and hasattr(value, "getChild"):
            return _logger, (value.name,)
        return NotImplemented


class _FlatPacker(_Packer):
    places = {}

    def persistent_id(self, value):
        return self.places.get(id(value))


def _pickled(value):
    data = io.BytesIO()
    try:
        _Packer(data).dump(value)
    except RecursionError:
        data = io.BytesIO()
        data.write(_FLAT)
        flat.dump(value, _FlatPacker(data))
    return data.getvalue()


def pack(value):
    try:
        data = _pickled(value)
    except (pickle.PicklingError, TypeError, ValueError) as error:
        reason = str(error).replace("pickle", "copy")
        raise NotData(f"Synod copies this {type(value).__name__} to other nodes, so it can hold only data: {reason}") from None
    return binascii.b2a_base64(data, newline=False).decode()


def unpack(text):
    data = binascii.a2b_base64(text)
    return flat.load(io.BytesIO(data[len(_FLAT) :])) if data.startswith(_FLAT) else pickle.loads(data)
