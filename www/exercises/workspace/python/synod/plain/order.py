"""Gives sets the order that they have in Synod, whose Python is a 32-bit build with a fixed hash seed.

The hashes follow CPython's pyhash.c and tupleobject.c, and the table follows its setobject.c. A set does not tell in which
order it got its items. So items that collide in the table are taken to have come in sorted order.
"""

import ast
import enum
import math
import operator
import struct
import sys

# The builtin through which the code passes each value that it iterates over.
IN_ORDER = "__in_order__"
_MASK = 2**32 - 1
_MODULUS = 2**31 - 1
_NONE = 0xFCA86420
_PRIME_1, _PRIME_2, _PRIME_5 = 2654435761, 2246822519, 374761393
_SMALL_TABLE, _LINEAR_PROBES = 8, 9
# Functions that iterate over all their arguments, over their only one, and over their first. rounds.py adds `__counted__` to each loop.
_TAKE_MANY = {"enumerate", "filter", "map", "zip"}
_TAKE_ONE = {"__counted__", "deque", "extend", "iter", "join", "list", "max", "min", "sorted", "tuple"}
_TAKE_FIRST = {"fromkeys", "sample"}


def _fnv(data):
    if not data:
        return 0
    whole = (len(data) - 1) // 4 * 4
    blocks = [int.from_bytes(data[at : at + 4], "little") for at in range(0, whole, 4)]
    result = data[0] << 7
    for part in (*blocks, *data[whole:]):
        result = (1000003 * result ^ part) & _MASK
    return result ^ len(data)


def _of_text(text):
    widest = max(map(ord, text), default=0)
    encoding = "latin-1" if widest < 2**8 else "utf-16-le" if widest < 2**16 else "utf-32-le"
    return _fnv(text.encode(encoding, "surrogatepass"))


def _of_number(number):
    numerator, denominator = abs(number).as_integer_ratio()
    result = numerator * pow(denominator, -1, _MODULUS) % _MODULUS
    return -result if number < 0 else result


def _of_tuple(items):
    result = _PRIME_5
    for item in items:
        result = (result + hash_of(item) * _PRIME_2) & _MASK
        result = (result << 13 | result >> 19) * _PRIME_1 & _MASK
    return result + (len(items) ^ _PRIME_5 ^ 3527539)


_HASHES = {
    str.__hash__: _of_text,
    bytes.__hash__: _fnv,
    int.__hash__: _of_number,
    float.__hash__: lambda number: _of_number(number) if math.isfinite(number) else hash(number),
    tuple.__hash__: _of_tuple,
    enum.Enum.__hash__: lambda member: _of_text(member.name),
}


def hash_of(value):
    """Returns what `hash` returns in Synod."""
    result = (_NONE if value is None else _HASHES.get(type(value).__hash__, hash)(value)) & _MASK
    result -= result >> 31 << 32
    return -2 if result == -1 else result


def _slots_for(code, size):
    slot = perturb = code & _MASK
    while True:
        slot %= size
        yield from range(slot, slot + 1 + (_LINEAR_PROBES if slot + _LINEAR_PROBES < size else 0))
        perturb >>= 5
        slot = slot * 5 + 1 + perturb


def in_order(value):
    """Returns an iterator for a set. Any other value stays as it is."""
    if type(value) not in (set, frozenset) or all(hash_of(item) == hash(item) for item in value):
        return value
    # A table has the same number of slots in each build. A slot holds a pointer and a hash.
    size = (sys.getsizeof(value) - sys.getsizeof(set())) // struct.calcsize("Pn") or _SMALL_TABLE
    table = {}
    for item in sorted(value, key=lambda item: repr(item) if type(item) in (str, tuple) else ""):
        table[next(slot for slot in _slots_for(hash_of(item), size) if slot not in table)] = item
    # The set's own iterator still raises an error if the code changes the set meanwhile.
    return map(operator.itemgetter(1), zip(value, [table[slot] for slot in sorted(table)]))


def _ordered(expression):
    if isinstance(expression, ast.Starred):
        return expression
    name = ast.copy_location(ast.Name(IN_ORDER, ast.Load()), expression)
    return ast.copy_location(ast.Call(name, [expression], []), expression)


def order_sets(tree):
    """Makes the code pass what it iterates over through `in_order`."""
    parts = list(ast.walk(tree))
    own = {part.name for part in parts if isinstance(part, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef))}
    for part in parts:
        if isinstance(part, ast.Starred) and isinstance(part.ctx, ast.Load):
            part.value = _ordered(part.value)
        elif isinstance(part, ast.Call) and part.args:
            name = getattr(part.func, "id", None) or getattr(part.func, "attr", None)
            if name in own:
                continue
            if name in _TAKE_MANY or (name in _TAKE_ONE and len(part.args) == 1):
                part.args = [_ordered(argument) for argument in part.args]
            elif name in _TAKE_FIRST:
                part.args[0] = _ordered(part.args[0])
