"""`asyncio` in virtual time. Each node has an event loop, which runs after each input until all its tasks wait."""

import asyncio
import heapq
import itertools
from contextvars import copy_context

from . import api, rounds
from .errors import describe
from .running import NodeError, current

# The node's timer that wakes the loop.
TIMER = "asyncio"
_TIMER_MS_MAX = 1e9
# The simulator counts microseconds.
_RESOLUTION = 1e-6


class _Numbered:
    """Sets of tasks and futures have the same order in each run."""

    def __hash__(self):
        return self._number


class Future(_Numbered, asyncio.Future):
    def __init__(self, *, loop=None):
        self._number = next(current().loop.numbers)
        super().__init__(loop=loop)


class Task(_Numbered, asyncio.Task):
    def __init__(self, coroutine, *, loop=None, name=None, **options):
        loop = loop or current().loop
        self._number = next(loop.numbers)
        self._creator = asyncio.current_task(loop)
        super().__init__(coroutine, loop=loop, name=name or f"Task-{self._number}", **options)
        loop.tasks.add(self)
        self.add_done_callback(loop.note_done)


class TimerHandle(asyncio.TimerHandle):
    """A callback that waits for its turn or its time. It leaves out asyncio's debugging, which takes most of the time."""

    __slots__ = ()
    _source_traceback = _repr = None

    def __init__(self, loop, when, callback, args, context):
        self._loop, self._when, self._cancelled = loop, when, False
        self._callback, self._args = callback, args
        self._context = copy_context() if context is None else context

    def cancel(self):
        self._cancelled = True
        self._callback = self._args = None


class Loop(asyncio.BaseEventLoop):
    # Each new future asks for this. `bool()` gives False without running Python code.
    get_debug = bool

    def __init__(self):
        super().__init__()
        self.numbers = itertools.count(1)
        # Python holds tasks weakly. This set keeps their ends independent of the garbage collector.
        self.tasks = set()
        # The tasks that have raised an error, and whether the log shows it.
        self.failed = {}
        self.callback_error = None
        # The kinds of errors that fail the node even if other code awaits the task.
        self.fatal_errors = ()
        # A heap of (time, number, handle). Timers with the same time fire in the order of their creation.
        self.timers = []
        # The time for which the node's timer is set.
        self.wake_at = None

    def time(self):
        return current().now / 1000

    def is_running(self):
        return True

    def close(self):
        """The loop lives as long as its node."""

    def __del__(self):
        pass

    def create_future(self):
        return Future(loop=self)

    def private_future(self):
        """Returns a future that gets into no set. Tasks wait faster for one of this exact class."""
        next(self.numbers)
        return asyncio.Future(loop=self)

    def create_task(self, coro, **options):
        return Task(coro, loop=self, **options)

    def call_soon(self, callback, *args, context=None):
        handle = TimerHandle(self, 0, callback, args, context)
        self._ready.append(handle)
        return handle

    def call_at(self, when, callback, *args, context=None):
        handle = TimerHandle(self, when, callback, args, context)
        heapq.heappush(self.timers, (when, next(self.numbers), handle))
        return handle

    def call_soon_threadsafe(self, callback, *args, context=None):
        return self.call_soon(callback, *args, context=context)

    def run_in_executor(self, executor, func, *args):
        raise NodeError("a node has no threads; call the function directly")

    def run_until_complete(self, future):
        if asyncio.current_task(self) is None:
            task = asyncio.ensure_future(future, loop=self)
            self.run_ready()
            if task.done():
                return task.result()
        raise NodeError("a node cannot block; use await in an async handler, or asyncio.create_task")

    def call_exception_handler(self, context):
        """These reports come from the garbage collector, whose timing must not change a run."""

    def note_done(self, task):
        self.tasks.discard(task)
        if isinstance(task._exception, self.fatal_errors):
            raise task._exception
        if task._log_traceback:
            self.failed[task] = False

    def run_ready(self):
        ready, timers, now, count = self._ready, self.timers, self.time() + _RESOLUTION, 0
        while True:
            while timers and timers[0][0] <= now:
                ready.append(heapq.heappop(timers)[2])
            if not ready:
                return
            while ready:
                count += 1
                if count % rounds.BATCH == 0:
                    rounds.end_batch(count)
                handle = ready.popleft()
                try:
                    if not handle._cancelled:
                        handle._context.run(handle._callback, *handle._args)
                except BaseException as error:
                    self.callback_error = self.callback_error or error
                    raise

    def settle(self):
        """Runs until all tasks wait. Then sets the node's timer for the first one that sleeps."""
        timers = self.timers
        if self._ready or timers:
            self.run_ready()
        if self.callback_error:
            raise self.callback_error
        if self.failed:
            self._raise_unhandled()
        while timers and timers[0][2]._cancelled:
            heapq.heappop(timers)
        when = timers[0][0] if timers else None
        if when != self.wake_at:
            self.wake_at = when
            api.issue_at(0, "set_timer", TIMER, None if when is None else self._ms_until(when))

    def _ms_until(self, when):
        return float(min((when - self.time()) * 1000, _TIMER_MS_MAX))

    def _raise_unhandled(self):
        """An error that nobody has asked for fails the node. While the task's creator runs, it may still ask."""
        for task, is_logged in list(self.failed.items()):
            if not task._log_traceback:
                del self.failed[task]
            elif task._creator is None or task._creator.done():
                raise task.exception()
            elif not is_logged:
                self.failed[task] = True
                text, line = describe(task._exception)
                api.log(f"a task failed{f' on line {line}' if line else ''}: {text}")


async def sleep(delay, result=None):
    if delay <= 0 or delay != delay:
        return await asyncio.tasks.sleep(delay, result)
    loop = current().loop
    future = loop.private_future()
    handle = loop.call_at(loop.time() + delay, asyncio.futures._set_result_unless_cancelled, future, result)
    try:
        return await future
    finally:
        handle._cancelled = True


asyncio.tasks._GatheringFuture.__hash__ = lambda self: hash(tuple(self._children))

# What differs in a node's copy of the module. Pyodide has its own `sleep` and `run`, which use the browser's loop.
REPLACED = {
    "Future": Future,
    "Task": Task,
    "sleep": sleep,
    "run": lambda main, **options: current().loop.run_until_complete(main),
    "new_event_loop": lambda: current().loop,
    "set_event_loop": lambda loop: None,
}
