"""Stands for the package `cryptography`. It has hashes and HMAC, which the standard library computes."""

import hashlib
import hmac
from types import ModuleType

from ..modules import freeze


class InvalidSignature(Exception):
    __module__ = "cryptography.exceptions"


class AlreadyFinalized(Exception):
    __module__ = "cryptography.exceptions"


class HashAlgorithm:
    name = ""


def _algorithm(name):
    sample = hashlib.new(name.lower())
    fields = {"name": name.lower(), "digest_size": sample.digest_size, "block_size": sample.block_size}
    return type(name, (HashAlgorithm,), fields)


def _name_of(algorithm):
    if not isinstance(algorithm, HashAlgorithm):
        raise TypeError("the algorithm must be an object such as hashes.SHA256()")
    return algorithm.name


class Hash:
    def __init__(self, algorithm, backend=None):
        self.algorithm, self._state = algorithm, hashlib.new(_name_of(algorithm))

    def _open_state(self):
        if self._state is None:
            raise AlreadyFinalized("finalize() or verify() has been called already")
        return self._state

    def update(self, data):
        self._open_state().update(data)

    def copy(self):
        other = object.__new__(type(self))
        other.algorithm, other._state = self.algorithm, self._open_state().copy()
        return other

    def finalize(self):
        state, self._state = self._open_state(), None
        return state.digest()


class HMAC(Hash):
    def __init__(self, key, algorithm, backend=None):
        self.algorithm, self._state = algorithm, hmac.new(key, digestmod=_name_of(algorithm))

    def verify(self, signature):
        if not hmac.compare_digest(self.finalize(), signature):
            raise InvalidSignature("the signature does not match")


_ALGORITHMS = [_algorithm(name) for name in "MD5 SHA1 SHA224 SHA256 SHA384 SHA512 SHA3_256 SHA3_512".split()]
# A package comes before its modules.
_CONTENTS = {
    "cryptography": {},
    "cryptography.exceptions": {"InvalidSignature": InvalidSignature, "AlreadyFinalized": AlreadyFinalized},
    "cryptography.hazmat": {},
    "cryptography.hazmat.backends": {"default_backend": lambda: None},
    "cryptography.hazmat.primitives": {},
    "cryptography.hazmat.primitives.constant_time": {"bytes_eq": hmac.compare_digest},
    "cryptography.hazmat.primitives.hashes": {each.__name__: each for each in (Hash, HashAlgorithm, *_ALGORITHMS)},
    "cryptography.hazmat.primitives.hmac": {"HMAC": HMAC},
}

for _class in (InvalidSignature, AlreadyFinalized, HMAC, *_ALGORITHMS):
    freeze(_class)


def new_modules():
    """Returns a node's own copies of the modules, by their full names."""
    modules = {}
    for name, contents in _CONTENTS.items():
        modules[name] = ModuleType(name)
        vars(modules[name]).update(contents)
        package, _, last = name.rpartition(".")
        if package:
            setattr(modules[package], last, modules[name])
    return modules
