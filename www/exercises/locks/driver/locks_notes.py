"""What the rules of a lock manager learn about a node: its Raft, its calls, and the holders of its locks."""

import re
from collections import deque

from .. import api, variables
from .growth import GrowthLines
from .locks_own import field_of
from .wire import fields_of

_words_in = re.compile(r"[^\W_]+").findall


def holders_in(locks):
    holders = ((lock, field_of(info, "holder")) for lock, info in locks.items())
    return {str(lock): who if type(who) is str else variables.plain(who) for lock, who in holders if who is not None}


def _holders_of(manager):
    locks = getattr(manager, "locks", None)
    return holders_in(locks) if hasattr(locks, "items") else {}


def _texts_in(waiter):
    """One of them names the waiter's client, whatever form a waiter has."""
    parts = waiter if isinstance(waiter, (tuple, list, dict)) else fields_of(waiter) or [waiter]
    return [part for part in (parts.values() if isinstance(parts, dict) else parts) if type(part) is str]


class HolderLines(GrowthLines):
    """Also finds the line that last took a lock from its holder."""

    holders = {}

    def compare_fields(self):
        super().compare_fields()
        locks = getattr(self.driver.object, "__dict__", {}).get("locks")
        # This runs none of the learner's methods.
        infos = dict.items(locks) if isinstance(locks, dict) else ()
        holders = {lock: getattr(info, "__dict__", info) for lock, info in infos}
        holders = {lock: info.get("holder") for lock, info in holders.items() if type(info) is dict}
        if self.last and any(holders.get(lock) is not holder for lock, holder in self.holders.items() if holder):
            self.ran["self.locks"] = self.last
        self.holders = holders


class Notes:
    def __init__(self, driver):
        self.driver = driver
        # What the last notes have shown.
        self.state = self.holders = None
        self.length = 0
        # For each open call, the words that name its client and its lock.
        self.calls = {}

    def update(self):
        driver = self.driver
        replica, is_own = driver.replica, driver.has_own_raft
        leads = replica.leads
        if not (leads or is_own or self.holders is not None):
            return
        term, commit, length = replica.term, replica.commit, replica.length
        log = replica.log_changes() if is_own else {}
        if log or (leads, term, commit, length) != self.state:
            self.state = leads, term, commit, length
            facts = {"serves": driver.serves(), "is_current": driver.is_current()} if leads else {}
            driver.note("raft", leads=leads, term=term, commit=commit, length=length, is_own=is_own, **facts, **log)
        for index in range(self.length + 1, length + 1) if leads and self.calls else ():
            words = set(_words_in(api.write_json(replica.command_at(index))))
            if named := [client for client, wanted in self.calls.items() if wanted <= words]:
                driver.note("entry", index=index, term=term, clients=named)
        self.length = length
        holders = _holders_of(driver.object) if leads else None
        if leads and holders != self.holders:
            driver.note("locks", holders=holders, term=term)
        self.holders = holders

    def begin(self, client, op, names):
        self.update()
        self.calls[client] = set(_words_in(api.write_json(names)))
        self.driver.note("call", client=client, op=op, term=self.driver.replica.term)

    def end(self, client, **facts):
        self.update()
        del self.calls[client]
        self.driver.note("return", client=client, **facts)

    def report(self):
        """The queues tell the adversary whether it must wait for a deadlock's end. No rule reads them."""
        self.update()
        queues = getattr(self.driver.object, "lock_queues", None)
        queues = queues.items() if isinstance(queues, dict) else ()
        waiters = [
            [str(lock), _texts_in(waiter)]
            for lock, queue in queues
            if isinstance(queue, (list, deque, dict))
            for waiter in queue
        ]
        self.driver.note("holders", term=self.driver.replica.term, waiters=waiters)
