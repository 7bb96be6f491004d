"""Describes a node's inputs and commands in words, with values as Python writes them."""

import json

from .compare import PACKED

# The timer of the event loop. The learner's code does not set it by name.
_LOOP = "asyncio"
_COLLECTIONS = {"tuple": "({})", "set": "{{{}}}", "frozenset": "frozenset({{{}}})", "deque": "deque([{}])"}
_MAPPINGS = ("dict", "defaultdict", "Counter", "OrderedDict")


def is_routine(command):
    """Whether a command is Synod's own work, or a print, which the replay shows as it happens."""
    verb, _, rest = command.partition(" ")
    return verb in ("log", "defer") or (verb in ("timer", "stop") and rest.split(" ")[-1] == _LOOP)


class Words:
    def __init__(self, is_class):
        # Only the messages of a class hold calls, results and objects (classes/peers.py and classes/wire.py).
        self.is_class = is_class

    def input(self, step):
        kind, who = step["kind"], step["who"]
        if kind == "timer":
            return "a sleep or a timeout ends" if who == _LOOP else f"the timer {who} fires"
        value = json.loads(step["text"])
        if kind == "start":
            return "the node starts" if value is None else f"the node restarts with {self.value(value)}"
        if kind == "request":
            return f"client {who} asks {self.value(value)}"
        verb, content = self.message(value)
        return f"node {who} {verb} {content}"

    def command(self, command):
        verb, _, rest = command.partition(" ")
        first, _, last = rest.partition(" ")
        if verb in ("send", "broadcast"):
            to, text = (f"node {first}", last) if verb == "send" else ("all nodes", rest)
            verb, content = self.message(json.loads(text))
            return f"{verb} {'' if verb == 'calls' else 'to '}{to}: {content}"
        if verb == "reply":
            return f"answers client {first}: {self.value(json.loads(last))}"
        if verb == "save":
            return f"saves {self.value(json.loads(rest))}"
        if verb == "timer":
            return f"waits {first} ms for a sleep or a timeout" if last == _LOOP else f"sets the timer {last} to {first} ms"
        if verb == "stop":
            return "waits for no sleep or timeout" if rest == _LOOP else f"stops the timer {rest}"
        return command

    def message(self, message):
        """Returns a verb and its object."""
        fields = message if self.is_class and isinstance(message, dict) else {}
        if "answer" in fields:
            return "returns", self.value(fields["answer"]["result"])
        if "call" not in fields:
            return "sends", self.value(message)
        call = fields["call"]
        return "calls", f"{call['method']}({self.arguments(call['args'], call.get('keywords', {}))})"

    def arguments(self, items, keywords):
        return ", ".join([*map(self.value, items), *(f"{name}={self.value(item)}" for name, item in keywords.items())])

    def value(self, value):
        if isinstance(value, list):
            return f"[{self.arguments(value, {})}]"
        if not isinstance(value, dict):
            return "<a copy of an object>" if isinstance(value, str) and PACKED.fullmatch(value) else repr(value)
        return self.typed(value) if self.is_class and "$" in value else self.mapping(value.items())

    def mapping(self, pairs):
        return "{" + ", ".join(f"{self.value(key)}: {self.value(item)}" for key, item in pairs) + "}"

    def typed(self, value):
        kind, fields = value["$"], {name: item for name, item in value.items() if name != "$"}
        items = fields.get("items")
        if kind in _MAPPINGS and isinstance(items, list):
            return self.mapping(items)
        if kind in _COLLECTIONS and isinstance(items, list):
            inner = self.arguments(items, {}) + "," * (kind == "tuple" and len(items) == 1)
            return _COLLECTIONS[kind].format(inner) if items else f"{kind}()"
        if kind in ("int", "float") and "text" in fields:
            return fields["text"]
        # A member of an enum has only its name.
        if list(fields) == ["name"] and str(fields["name"]).isupper():
            return f"{kind}.{fields['name']}"
        return f"{kind}({self.arguments([], fields)})"
