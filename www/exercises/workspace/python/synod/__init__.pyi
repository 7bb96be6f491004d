"""The names that Synod supplies to your code. In plain Python they work too, but without a network or faults."""

import enum
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

# For a class.

def call_peer(peer: str, method: str, /, *args: Any, **keywords: Any) -> Any:
    """Calls a method of a node's object with copies of the arguments, and returns a copy of its result.

    Returns None if no reply comes within 70 ms. In an `async def`, write `await call_peer(…)`.
    In a PBFTNode it only sends, and returns None at once.
    """

class VectorClock:
    node_id: str
    clock: dict[str, int]
    """A counter for each node. A missing counter is 0."""
    def __init__(self, node_id: str, clock: Mapping[str, int] | Iterable[tuple[str, int]] = ()) -> None: ...
    def increment(self, node_id: str | None = None) -> VectorClock:
        """Adds 1 to a node's counter; by default, to that of the clock's own node."""
    def merge(self, other: VectorClock) -> VectorClock:
        """Takes the greater counter for each node."""
    def update_from(self, other: VectorClock) -> VectorClock:
        """The same as `merge`."""
    def copy(self) -> VectorClock: ...
    def compare(self, other: VectorClock) -> Literal["happens-before", "happens-after", "equal", "concurrent"]: ...

@dataclass
class VersionedValue:
    value: Any
    clock: VectorClock
    node_id: str

class PBFTBase:
    """Declares the methods that Synod gives a PBFTNode. Your own definitions win."""
    def _broadcast(self, message: Any) -> None:
        """Calls handle_TYPE(message) on all nodes. The sender gets all but its own pre-prepare."""
    def _compute_digest(self, operation: Any) -> str:
        """Returns a short text that is the same for equal values."""
    def _sign(self, value: Any, *more: Any) -> str:
        """Returns this node's signature. One on a message covers all fields except `signature`."""
    def _verify(self, node_id: str, value: Any, signature: str) -> bool:
        """Returns whether that node has signed the value."""
    def _verify_signature(self, message: Any) -> bool:
        """Returns whether `message.node_id` has signed the message."""
    def _execute(self, sequence: int, digest: str) -> None:
        """Executes a request, and answers its client."""

class LockInfo:
    """A lock that is held. It takes any further fields."""
    holder: Any
    count: int
    expires_at: float | None
    def __init__(self, holder: Any, count: int = 1, expires_at: float | None = None, **fields: Any) -> None: ...
    def __getattr__(self, name: str) -> Any: ...
    def __setattr__(self, name: str, value: Any) -> None: ...

class NodeState(enum.Enum):
    FOLLOWER = 1
    CANDIDATE = 2
    LEADER = 3

@dataclass
class LogEntry:
    term: int
    index: int
    command: Any

class RaftNode:
    """A working Raft for the lock manager. To use your own, write `from raft import RaftNode`."""
    node_id: str
    peers: list[str]
    on_commit: Callable[[Any], Any] | None
    """Gets each committed command, in order, on every node. After a restart, it gets all of them again."""
    def __init__(self, node_id: str, peers: list[str], on_commit: Callable[[Any], Any] | None = None) -> None: ...
    @property
    def state(self) -> NodeState: ...
    @property
    def leader_id(self) -> str | None: ...
    @property
    def current_term(self) -> int: ...
    @property
    def commit_index(self) -> int: ...
    @property
    def log(self) -> list[LogEntry]:
        """A new leader adds an entry whose command is None."""
    def is_leader(self) -> bool: ...
    async def replicate_command(self, command: Any) -> bool:
        """Returns True once `on_commit` has had the command on this node, and False if the log has lost it."""
    async def run(self) -> None:
        """The node runs without this call."""

# For handlers.

me: int
"""This node's number."""
nodes: list[int]
"""The numbers of all nodes."""

def send(node: int, message: Any) -> None:
    """Sends any JSON value. A message to this node arrives as soon as the handler ends."""

def broadcast(message: Any) -> None:
    """Sends to all nodes, this one too."""

def set_timer(name: str, ms: float | None = None) -> None:
    """Sets or resets a timer, which calls `on_timer(name)`. Without `ms`, cancels it."""

def save(value: Any) -> None:
    """Replaces the value on the node's disk. After a crash, `on_start(saved)` gets it."""

def reply(client: str, result: Any = None) -> None:
    """Answers a request. {"ask": 2} sends the client to node 2, and {"error": "…"} refuses."""

def log(*values: Any) -> None:
    """Shows a line in the run, as `print` does."""

def time() -> float:
    """Returns this node's clock, in milliseconds."""

def random() -> float:
    """Returns a number from 0 to 1."""

def sign(value: Any) -> str:
    """Returns this node's simulated signature."""

def verify(node: int, value: Any, signature: str) -> bool:
    """Returns whether that node has signed the value."""

def digest(value: Any) -> str:
    """Returns a hash that is the same for equal values."""

# For the lock manager's handlers. They come from its hidden Raft, which runs after your file's imports.

LATER: str
"""What `execute` returns if the client has to wait."""

def answer(client: str, result: Any) -> None:
    """Answers a client that waits."""

# Only for plain Python.

issued: list[tuple[Any, ...]]
"""What handlers have sent, set, saved and replied, such as ("send", 1, {"type": "ping"})."""

def supply() -> None:
    """Lets code use the supplied names and methods without importing them, as it can in Synod. Call it before you import that code."""
