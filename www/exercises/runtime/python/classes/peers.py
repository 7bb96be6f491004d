"""`call_peer`, the way in which a class reaches other nodes."""

import itertools

from . import wire

# A call returns None if its reply takes longer than this, in milliseconds.
TIMEOUT_MS = 70


class Peers:
    def __init__(self, driver):
        self.driver = driver
        # Counting from the time of the start keeps a reply from matching a call after a restart.
        self.numbers = itertools.count(round(driver.node.now * 1000))
        # For each open call, the function that takes its result, and its timer.
        self.open = {}

    def call_peer(self, peer, method, /, *args, **keywords):
        """Calls a method of another node's object with copies of the arguments, and returns a copy of its result."""
        driver = self.driver
        to = driver.number_of(peer)
        driver.method(method)
        call = {"method": method, "args": wire.encode(list(args))}
        if keywords:
            call["keywords"] = wire.encode(keywords)
        if driver.ONE_WAY:
            return driver.send(to, {**driver.describe_call(method, args), "call": call})
        if not driver.blocking:
            return self._await(to, call, args)
        if to == driver.node.number:
            return driver.copy(self._bind(call)())
        return driver.blocking.wait((to, call), lambda take: self._begin(to, call, args, take))

    async def _await(self, to, call, args):
        future = self.driver.loop.private_future()
        self._begin(to, call, args, lambda result: future.done() or future.set_result(result()))
        return await future

    def _begin(self, to, call, args, take):
        driver, number = self.driver, next(self.numbers)
        loop = driver.loop
        self.open[number] = take, loop.call_at(loop.time() + TIMEOUT_MS / 1000, self._end, number, None)
        driver.send(to, {**driver.describe_call(call["method"], args), "call": {"number": number, **call}})

    def _end(self, number, result):
        if number in self.open:
            take, timer = self.open.pop(number)
            timer.cancel()
            take(lambda: self.driver.decode(result))

    def _bind(self, call):
        driver = self.driver
        args, keywords = driver.decode(call["args"]), driver.decode(call["keywords"]) if "keywords" in call else {}
        return lambda: driver.method(call["method"])(*args, **keywords)

    def receive(self, sender, message):
        """Takes a call or a reply. Returns False for any other message."""
        if "answer" in message:
            self._end(message["answer"]["number"], message["answer"]["result"])
        elif "call" in message:
            self._serve(sender, message)
        else:
            return False
        return True

    def _serve(self, sender, message):
        driver, call = self.driver, message["call"]

        def answer(result):
            if "number" in call:
                shown = driver.answer(sender, message, result)
                answer = {"number": call["number"], "result": wire.encode(result)}
                driver.send(sender, {**shown, "answer": answer}, driver.lines.ran.get(call["method"]))

        driver.drive(lambda: self._bind(call)(), answer)
