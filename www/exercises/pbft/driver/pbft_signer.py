"""Signs a changed message in a liar's own name, however the learner's class makes its signatures."""

import contextlib
import copy
import sys

from .pbft_messages import blank_signature, fields_of


class Signer:
    def __init__(self, driver, rehearse):
        """`rehearse` returns a rehearsal with a new object of the liar."""
        self.driver, self.rehearse = driver, rehearse

    def sign(self, message, method, rehashes=False):
        """Returns the signed message. With `rehashes`, its field `digest` may be a hash of its other fields."""
        driver, old = self.driver, fields_of(message).get("signature")
        is_supplied = driver.supplies("_sign") and type(old) is str and len(old) == len(blank_signature("", ""))
        if is_supplied:
            message = _with(message, "signature", blank_signature(driver.name, message))
        if rehashes:
            message = _with_expected(message, "digest", self._handling(message, method, trusts=not is_supplied))
        if is_supplied or old is None:
            return message
        verify = driver.object._verify_signature
        if "_verify_signature" in driver.added_methods:
            return _with_expected(message, "signature", self._handling(message, method, trusts=False))
        with contextlib.suppress(Exception):
            signed = _with(message, "signature", driver.object._sign(message))
            if verify(signed):
                return signed
        return _with_expected(message, "signature", lambda: verify(message))

    def _handling(self, message, method, trusts):
        """Returns a function that gives the message to a new object."""
        name, rehearsal = self.driver.name, self.rehearse(trusts)
        if method in ("handle_pre_prepare", "handle_prepare", "handle_commit"):
            rehearsal.set(name, view=fields_of(message).get("view"))
        return lambda: rehearsal.call(name, method, message)


def _with_expected(message, field, check):
    """A check that refuses a hash has just computed the right one. So the field gets the last such value."""
    old = fields_of(message).get(field)
    if type(old) not in (str, bytes):
        return message
    fitting = [it for it in _hashes_in(check) if type(it) is type(old) and len(it) == len(old)]
    return _with(message, field, fitting[-1]) if fitting and old not in fitting else message


def _hashes_in(check):
    """The texts and bytes that functions return during a check, except those that only copy a message."""
    found = []

    def watch(frame, event, value):
        if event == "c_return" and value.__name__ in ("digest", "hexdigest") and hasattr(value.__self__, "digest_size"):
            value = value()
        elif event != "return" or frame.f_globals.get("__name__", "").endswith((".wire", ".variables")):
            return
        if type(value) is bytes:
            found.extend([value, value.hex(), value.decode("latin-1")])
        elif type(value) is str:
            found.append(value)

    sys.setprofile(watch)
    try:
        with contextlib.suppress(Exception):
            check()
    finally:
        sys.setprofile(None)
    return found


def _with(message, field, value):
    if isinstance(message, dict):
        return {**message, field: value}
    if isinstance(message, tuple):
        return message._replace(**{field: value})
    changed = copy.copy(message)
    object.__setattr__(changed, field, value)  # a frozen dataclass refuses setattr
    return changed
