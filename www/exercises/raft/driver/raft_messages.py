"""Gives the calls between Raft nodes the fields that the stage shows. It has to guess the learner's keys."""

import functools
import re

from ..variables import is_own
from .wire import fields_of


def _keys_like(pattern):
    """Returns a function that tells whether a key fits."""
    return functools.lru_cache(maxsize=500)(lambda key: bool(re.fullmatch(pattern, str(key), re.IGNORECASE)))


_TERM = _keys_like(r"(leader|current|candidate|my|sender)?_?term")
_PREVIOUS = _keys_like(r"prev.*(index|idx)")
_COMMIT = _keys_like(r".*commit.*")
_GRANTED = _keys_like(r".*grant.*")
_SUCCESS = _keys_like(r"success|ok|accepted")


def _fields(value):
    return value if type(value) is dict else fields_of(value) if is_own(type(value)) else {}


def _find(value, fits, kind):
    """The first field of a dict or an object that has such a name and type, or None."""
    for key, item in _fields(value).items():
        if type(item) is kind and fits(key):
            return item
    return None


def call(method, args, role, term, entries):
    """Returns the fields, and whether the request itself names their term. The last three values are the caller's."""
    request = next(filter(_fields, args), None)
    named = _find(request, _TERM, int)
    words = " ".join([method, *[each for each in args if type(each) is str]]).lower()
    return _describe(words, request, role, term if named is None else named, entries), named is not None


def _describe(words, request, role, term, entries):
    """Returns None for a call that is neither an append nor a request for a vote."""
    if "append" not in words:
        if re.search("pre.?vote", words) or ("vote" not in words and role != "candidate"):
            return None
        return {"type": "vote", "term": term, "last_index": len(entries), "last_term": entries[-1][0] if entries else 0}
    previous, commit = _find(request, _PREVIOUS, int), _find(request, _COMMIT, int)
    sent = next((item for item in _fields(request).values() if type(item) is list), None)
    if previous is None or sent is None:
        return {"type": "append", "term": term}
    shown = [{"term": each} for each, _ in entries[previous:][: len(sent)]]
    return {"type": "append", "term": term, "prev_index": previous, "entries": shown, "commit": commit}


def reply(request, result, term):
    """`granted` and `ok` are None if the result does not show them."""
    if request["type"] == "vote" and "term" in request:
        granted = result if type(result) is bool else _find(result, _GRANTED, bool)
        return {"type": "vote_reply", "term": term, "granted": granted}
    if request["type"] != "append" or "term" not in request:
        return None
    ok = _find(result, _SUCCESS, bool)
    match = {"match": request["prev_index"] + len(request["entries"])} if ok and "entries" in request else {}
    return {"type": "append_reply", "term": term, "ok": ok, **match, "asked": request["term"]}
