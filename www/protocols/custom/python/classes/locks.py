"""Drives `DistributedLockManager`. Clients call `acquire` and `release` on the node whose Raft is the leader."""

import functools
import inspect
import re

from .. import api, variables
from ..watch import fail
from . import wire
from .driver import Driver
from .growth import GrowthLines
from .locks_raft import ELECTION, LogEntry, NodeState, RaftNode, Replica

# The fields that survive a restart if the learner's code has its own Raft.
_RAFT_FIELDS = ("current_term", "voted_for", "log")
_NEVER_MS = 1e9


class LockInfo:
    """A lock that is held. It takes any further fields."""

    def __init__(self, holder, count=1, expires_at=None, **fields):
        vars(self).update(holder=holder, count=count, expires_at=expires_at, **fields)

    def __repr__(self):
        return f"LockInfo({', '.join(f'{name}={value!r}' for name, value in vars(self).items())})"


class LocksDriver(Driver):
    CLASS = "DistributedLockManager"
    EXERCISES = ("acquire", "release", "_grant_lock", "_detect_deadlock", "_take", "_give_back")
    WATCHED = ("lock_queues",)

    def __init__(self, node):
        super().__init__(node)
        self.lines = GrowthLines(self)
        self.replica = Replica(self)
        # The answer to each request, so that a retry has no effect. It is empty while the call runs.
        self.answers = {}
        # Whether `_detect_deadlock` has found a cycle since the last call began; None if it has not run.
        self.found_cycle = None

    @property
    def raft(self):
        return self.field("raft")

    @property
    def has_own_raft(self):
        return not isinstance(self.raft, RaftNode)

    def names(self):
        return {"LockInfo": LockInfo, "RaftNode": RaftNode, "NodeState": NodeState, "LogEntry": LogEntry}

    def create(self, cls):
        if inspect.isfunction(detect := vars(cls).get("_detect_deadlock")) and not inspect.iscoroutinefunction(detect):

            @functools.wraps(detect)
            def observed(*args, **keywords):
                found = detect(*args, **keywords)
                self.found_cycle = bool(found)
                return found

            cls._detect_deadlock = observed
        return cls(self.name, list(self.peer_names))

    def started(self):
        if self.has_own_raft:
            self._run_own_raft()
        else:
            self.replica.wait()
        if hasattr(self.object, "run"):
            self.run("run")

    def _run_own_raft(self):
        """The lock manager may call `run` too. A check fires the timer to choose the leader."""
        raft = self.raft
        task = self.loop.create_task(raft.run())

        async def join():
            await task

        raft.run = join
        api.set_timer(ELECTION, _NEVER_MS)

    def target_of(self, method):
        is_raft_method = self.has_own_raft and not hasattr(self.object, method) and hasattr(self.raft, method)
        return self.raft if is_raft_method else self.object

    def durable(self):
        if not self.has_own_raft:
            return self.replica.durable()
        return {name: wire.encode(getattr(self.raft, name)) for name in _RAFT_FIELDS}

    def restore(self, saved):
        if not self.has_own_raft:
            return self.replica.restore(saved)
        for name, value in saved.items():
            setattr(self.raft, name, self.decode(value))

    def on_other_message(self, sender, message):
        self.replica.on_message(sender, message)

    def on_timer(self, name):
        if not self.has_own_raft:
            return self.replica.on_timer(name)
        api.set_timer(ELECTION, _NEVER_MS)
        if not self._leads() and hasattr(self.raft, "start_election"):
            self.run("start_election")

    def _leads(self):
        return variables.plain(self.raft.state) == "leader"

    def _is_current(self):
        """A leader knows all committed commands once it has committed an entry of its own term."""
        raft, replica = self.raft, self.replica
        if not self.has_own_raft:
            return replica.term_at(replica.commit) == replica.term
        return 0 < raft.commit_index <= len(raft.log) and raft.log[raft.commit_index - 1].term == raft.current_term

    def on_request(self, client, op):
        leader = self.raft.leader_id
        if client in self.answers:
            for answer in self.answers[client]:
                self.reply(client, answer)
        elif not self._leads() or not (self.has_own_raft or self._is_current()):
            self.reply(client, {"ask": self.number_of(leader) if leader in self.peer_names else None})
        elif op == "holders":
            self._report_holders(client)
        elif type(op) is dict and "by" in op and ("acquire" in op or "release" in op):
            self.answers[client] = []
            self.loop.create_task(self._call(client, op))
        else:
            self.reply(client, {"error": 'a request is "holders", or has "by" and "acquire" or "release"'})

    def _report_holders(self, client):
        locks = self.field("locks")
        holders = {lock: self._holder_of(info) for lock, info in locks.items() if info is not None}
        holders = {str(lock): variables.plain(holder) for lock, holder in holders.items() if holder is not None}
        if self._is_current():
            self.note("holders", holders=holders, term=self.raft.current_term)
        self.reply(client, holders)

    def _holder_of(self, info):
        fields = info if isinstance(info, dict) else {"holder": info.holder} if hasattr(info, "holder") else {}
        if "holder" not in fields:
            fail(f"Synod reads self.locks[lock_id].holder, but a lock is {info!r}", self.line_of("__init__"))
        return fields["holder"]

    async def _call(self, client, op):
        term, kind = self.raft.current_term, "acquire" if "acquire" in op else "release"
        self.found_cycle = None
        self.note("call", client=client, op=op, term=term)
        if kind == "release" and not hasattr(self.object, kind):
            fail(f"{self.CLASS} needs a method release(self, client_id, lock_id)", self.line_of(self.CLASS))
        result = await self._result_of(kind, op["by"], op[kind], *([op["timeout"]] if "timeout" in op else []))
        answer = None if result is None and kind == "release" else bool(result)
        # The class may have given up on a command that the next leader commits.
        is_known = bool(answer) or (self._leads() and self.raft.current_term == term)
        self.note("return", client=client, result=answer, is_known=is_known, found_cycle=self.found_cycle)
        self.answers[client] = [answer if is_known else {"error": "the leader has changed"}]
        self.reply(client, self.answers[client][0], self.lines.ran.get(kind))

    async def _result_of(self, kind, *args):
        """An exception of the learner's own class refuses the request, and so do two built-in ones."""
        try:
            result = self.method(kind)(*args)
            return await result if inspect.isawaitable(result) else result
        except Exception as error:
            if type(error).__module__ != "node" and not isinstance(error, (PermissionError, TimeoutError)):
                raise
            api.log(f"{kind} raised {type(error).__name__}")
            return False

    def explain(self, text, line):
        if re.search(r"'RaftNode' object has no attribute", text) and "RaftNode" in self._supplied:
            offer = "The supplied Raft has replicate_command(command), on_commit and is_leader()"
            text = f"{text.partition('. Did you')[0]}. {offer}"
        return super().explain(text, line)

    def variables(self):
        if self.object is None:
            return {}
        shown = {name: value for name, value in super().variables().items() if name != "raft"}
        return {"role": variables.plain(self.raft.state), "term": self.raft.current_term, **shown}


DRIVER = LocksDriver
