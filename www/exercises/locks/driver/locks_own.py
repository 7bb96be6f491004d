"""Runs the learner's own `RaftNode` below a lock manager. It adds `on_commit` and `is_leader` if the class lacks them."""

import dis
import functools
import inspect
import itertools
import sys
from types import FunctionType

from .. import api
from ..coverage import code_objects
from ..watch import fail
from . import wire
from .locks_raft import ELECTION

_DURABLE = ("current_term", "voted_for", "log")
_NEEDED = (*_DURABLE, "state", "commit_index", "run")
_NEVER_MS = 1e9
# Marks the manager's commands, because a Raft may add entries of its own.
_MANAGER = "lock manager"


def field_of(value, name):
    """Reads a dict or an object. Returns None if it has no such field."""
    return value.get(name) if isinstance(value, dict) else getattr(value, name, None)


def _code_of(cls):
    methods = [each for base in cls.__mro__ for each in vars(base).values() if isinstance(each, FunctionType)]
    return [part for method in methods for part in code_objects(inspect.unwrap(method).__code__)]


@functools.lru_cache(maxsize=50)
def _reads_on_commit(code):
    parts = [part for part in code_objects(code) if "on_commit" in part.co_names + part.co_consts]
    steps = [step for part in parts for step in dis.get_instructions(part)]
    return any(step.argval == "on_commit" and step.opname.startswith("LOAD") for step in steps)


class OwnRaft:
    def __init__(self, driver, code):
        """`code` is that of all the learner's files."""
        self.driver, self.raft = driver, driver.raft
        raft = self.raft
        for name in _NEEDED:
            if not hasattr(raft, name):
                fail(f"Synod uses self.raft.{name}, so your RaftNode needs it", driver.line_of("__init__"))
        # A log may begin with a placeholder, and `commit_index` with -1.
        self.placeholders, self.first_commit = len(raft.log), raft.commit_index
        follows_log = any("commit_index" in part.co_names for part in _code_of(type(driver.object)))
        self.delivers = not follows_log and not _reads_on_commit(code)
        self.delivered = 0
        # How often `replicate_command` has given up on a command that was not committed.
        self.failures = 0
        # The term and the timeout that a forced election has replaced.
        self.forced = None
        self.seen, self.saved = [], None
        self.numbers = itertools.count()

    def start(self):
        """The lock manager may call `run` too. A check fires the timer to choose the first leader."""
        raft = self.raft
        task = self.driver.loop.create_task(raft.run())

        async def join():
            await task

        raft.run = join
        if not hasattr(raft, "is_leader"):
            raft.is_leader = lambda: self.leads
        if inspect.iscoroutinefunction(getattr(raft, "replicate_command", None)):
            self._watch_replication()
        api.set_timer(ELECTION, _NEVER_MS)

    def _watch_replication(self):
        replicate, own_code = self.raft.replicate_command, _code_of(type(self.raft))

        async def watched(args, keywords):
            index = self.length + 1
            result = await replicate(*args, **keywords)
            self.failures += not result and self.commit < index
            self.deliver()
            return result

        def replicate_command(*args, **keywords):
            if args and self._on_commit and sys._getframe(1).f_code not in own_code:
                # The commands of the Raft exercise have this form too.
                name = f"{self.driver.name} {self.driver.node.now} {next(self.numbers)}"
                args = ({"client": name, "op": {_MANAGER: args[0]}}, *args[1:])
            return watched(args, keywords)

        self.raft.replicate_command = replicate_command

    @property
    def _on_commit(self):
        """The manager's function, if nothing else calls it."""
        return getattr(self.raft, "on_commit", None) if self.delivers else None

    def deliver(self):
        """Passes the newly committed commands to `on_commit`. Returns whether there were any."""
        on_commit, before = self._on_commit, self.delivered
        while on_commit and self.delivered < min(self.commit, self.length):
            self.delivered += 1
            op = field_of(field_of(self.entry(self.delivered), "command"), "op")
            if isinstance(op, dict) and _MANAGER in op:
                self.driver.drive(functools.partial(on_commit, self.driver.copy(op[_MANAGER])), lambda result: None)
        return self.delivered > before

    @property
    def leads(self):
        state = self.raft.state
        return str(getattr(state, "name", state)).lower() == "leader"

    @property
    def term(self):
        return self.raft.current_term

    @property
    def commit(self):
        return self.raft.commit_index - self.first_commit

    @property
    def is_compacted(self):
        first = field_of(self.raft.log[0], "index") if self.raft.log else None
        return type(first) is int and first > 1

    @property
    def length(self):
        log = self.raft.log
        return field_of(log[-1], "index") if self.is_compacted else len(log) - self.placeholders

    def entry(self, index):
        """Entries count from 1. Returns None for one that the log lacks."""
        behind, log = self.length - index, self.raft.log
        return log[-1 - behind] if index > 0 and 0 <= behind < len(log) else None

    def term_at(self, index):
        return field_of(self.entry(index), "term")

    def command_at(self, index):
        entry = self.entry(index)
        return wire.encode(field_of(entry, "command") or entry)

    def log_changes(self):
        """Returns how many entries have stayed since the last call, and a name for each further one. Or nothing."""
        log, seen = self.raft.log, self.seen

        def has_stayed(at):
            return log[at] is seen[at][0] and field_of(log[at], "term") == seen[at][1]

        kept = min(len(log), len(seen))
        while kept and not has_stayed(kept - 1):
            kept -= 1
        if kept == len(log) == len(seen) or self.is_compacted:
            return {}
        seen[kept:] = [(entry, field_of(entry, "term")) for entry in log[kept:]]
        kept = max(kept, self.placeholders)
        added = [[term, field_of(entry, "index")] for entry, term in seen[kept:]]
        return {"kept": kept - self.placeholders, "log": wire.encode(added)}

    def durable(self):
        raft = self.raft
        state = raft.current_term, raft.voted_for, list(raft.log), self.term_at(self.length)
        if state == self.saved:
            return None
        self.saved = state
        return {name: wire.encode(getattr(raft, name)) for name in _DURABLE}

    def restore(self, saved):
        for name, value in saved.items():
            setattr(self.raft, name, self.driver.decode(value))

    def on_timer(self, name):
        api.set_timer(ELECTION, _NEVER_MS)
        start = getattr(self.raft, "start_election", None)
        parameters = inspect.signature(start).parameters.values() if start else ()
        if not start or any(each.default is each.empty for each in parameters):
            self.campaign()
        elif not self.leads:
            self.driver.run("start_election")

    def campaign(self):
        """Lets the election timeout pass, as the Raft exercise does. A Raft without that field waits for its own."""
        timeout = getattr(self.raft, "election_timeout", None)
        if not self.leads and "election_timeout" in vars(self.raft) and type(timeout) in (int, float) and timeout:
            self.forced, self.raft.election_timeout = (self.term, timeout), 0

    def end_step(self):
        """A Raft that draws its timeout only once gets it back."""
        if self.forced and self.term != self.forced[0]:
            self.raft.election_timeout = self.raft.election_timeout or self.forced[1]
            self.forced = None
        while self.deliver():
            self.driver.loop.settle()
