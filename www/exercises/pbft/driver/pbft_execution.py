"""Executes the requests of `PBFTNode`: each adds its letters to a text. Digests are given as text."""

from .pbft_messages import fields_of, text_of


class Execution:
    def __init__(self, driver):
        self.driver = driver
        self.text = ""
        # The answer to each client, and the client of each executed number.
        self.answers, self.numbers = {}, {}
        # For `read_committed`: the items that it knows, the digest of each number, and the senders of each commit.
        self.known_items, self.committed, self.senders = set(), {}, {}

    def execute(self, number, digest):
        self._note("execute", number, digest)
        self._apply(number, digest)

    def _note(self, kind, number, digest):
        self.driver.note(kind, number=number, digest=digest, request=self.driver.requests.get(digest))

    def _apply(self, number, digest):
        """A request with two numbers takes effect only under the first. An unknown digest is an empty request."""
        request = self.driver.requests.get(digest)
        client = request and request["client"]
        is_repeated = client in self.answers and self.numbers.get(number) != client
        self.numbers[number] = None if is_repeated else client
        if request and not is_repeated:
            self.text = self.answers[client] = self.text + request["op"]["write"]
            self.driver.finish(client, self.text)

    def read_committed(self, message):
        """For a class that does not call the supplied `_execute`, this executes the items of `committed` in order."""
        senders = self.senders.setdefault((message["type"], str(message["number"]), message["digest"]), set())
        senders.add(message["from"])
        items = getattr(self.driver.object, "committed", ())
        for item in [item for item in items if repr(item) not in self.known_items]:
            self.known_items.add(repr(item))
            number, digest = self._slot_of(item, message, len(senders) > 2 * self.driver.faulty)
            self._note("commit", number, digest)
            self.committed.setdefault(number, digest)
        while len(self.numbers) + 1 in self.committed:
            self._apply(len(self.numbers) + 1, self.committed[len(self.numbers) + 1])

    def _slot_of(self, item, message, has_quorum):
        """An item is a sequence number, or a tuple such as (view, sequence) or (view, sequence, digest)."""
        parts = item if isinstance(item, tuple) else (item,)
        number = next((part for part in reversed(parts) if type(part) is int), message["number"])
        digests = [part for part in parts if type(part) is not int]
        if not digests and not (has_quorum and number == message["number"]):
            proposals = getattr(self.driver.object, "pre_prepare_log", {})
            proposal = fields_of(proposals.get(item) or proposals.get((message["view"], number)))
            digests = [proposal["digest"]] if "digest" in proposal else []
        return number, text_of(digests[0]) if digests else message["digest"]
