"""The base of the drivers whose objects catch up by exchanging copies of themselves."""

import contextlib

from .. import api, variables, watch
from .driver import Driver
from .packing import pack, unpack

# The time between two exchanges with a random node, in milliseconds.
_SYNC_MS = 100
# The rules need whole values, and a conflict of conflicts is nested more deeply than the stage shows.
_EXTRA_DEPTH = 50


def plain(value):
    return variables.plain(value, -_EXTRA_DEPTH)


class ReplicaDriver(Driver):
    """The whole object survives a restart. After each change, the rules get a note with what it shows."""

    CALLS_PEERS = False

    def __init__(self, node):
        super().__init__(node)
        # Counts the object's changes. By this number, the rules know which changes a message carries.
        self.serial = 0
        # The answers to clients, because a client may repeat its request.
        self.answers = {}
        # The compiled code, in which packing.py finds lambdas, and the object as it packs it.
        self.code = self.packed = None
        self.has_changed = True
        # What `until_change` has computed.
        self._known = {}
        # The rule that an error in the running method breaks.
        self.rule = None

    # What a subclass defines.

    def execute(self, op):
        """Returns the answer to a request."""
        raise NotImplementedError

    def absorb(self, other, message):
        """Gives the object another node's copy."""
        raise NotImplementedError

    def summary(self):
        """The readable fields of a copy, in a message or on the disk."""
        raise NotImplementedError

    def shown(self):
        """What clients would get from the object, as the fields of a note."""
        raise NotImplementedError

    # What a subclass can use.

    def change(self, method, *args, rule=None):
        self.serial += 1
        self.has_changed, self.packed, self.rule = True, None, rule
        self._known.clear()
        result = self.method(method)(*args)
        self.rule = None
        return result

    def until_change(self, compute):
        """Calls a method of the driver, unless the object is as it was at the last call."""
        if compute not in self._known:
            self._known[compute] = compute()
        return self._known[compute]

    def object_text(self):
        if self.packed is None:
            self._called = "__init__"
            self.packed = pack(self.object)
        return self.packed

    @contextlib.contextmanager
    def unnoticed(self):
        """Runs the learner's code for Synod's own purpose, without its output and without marking its lines."""
        reached, self.node.is_muted = dict(watch.reached), True
        try:
            yield
        finally:
            self.node.is_muted = False
            watch.reached.clear()
            watch.reached.update(reached)

    # What the core calls.

    def prepare(self, text):
        compiled = super().prepare(text)
        self.code = compiled.code
        return compiled

    def create(self, cls):
        return cls(self.name)

    def started(self):
        if self.peer_names:
            api.set_timer("sync", _SYNC_MS)

    def on_timer(self, name):
        self._send_copy(self.number_of(self.peer_names[int(api.random() * len(self.peer_names))]), "sync")
        self.started()

    def on_request(self, client, op):
        if type(op) is dict and "sync" in op:
            self._send_copy(op["sync"], "sync")
            return self.reply(client, "sent")
        if client not in self.answers:
            self.answers[client] = self.execute(op)
            self.has_changed = True
        self.reply(client, self.answers[client])

    def on_other_message(self, sender, message):
        if sender != self.node.number:
            self.absorb(unpack(message["copy"]), message)
            if message["type"] == "sync":
                self._send_copy(sender, "sync_reply")

    def _send_copy(self, to, kind):
        summary = self.until_change(self.summary)
        self.send(to, {"type": kind, **summary, "serial": self.serial, "copy": self.object_text()})

    def observe(self):
        if self.has_changed:
            self.note("shown", **self.shown())
        self.has_changed = False

    def durable(self):
        """With the summary, the stage can draw a crashed node."""
        summary = self.until_change(self.summary)
        return {"serial": self.serial, "answers": dict(self.answers), "copy": self.object_text(), **summary}

    def restore(self, saved):
        self.serial, self.answers = saved["serial"], dict(saved["answers"])
        self.object = self.node.namespaces[0]["self"] = unpack(saved["copy"])

    def explain(self, text, line):
        text, line = super().explain(text, line)
        if self.rule and not text.endswith("still empty"):
            text = f"{text.removesuffix('.')}{'' if text[-1] == '?' else '.'} Broken rule: {self.rule}"
        return text, line
