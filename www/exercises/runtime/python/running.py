"""The node whose code is running. All nodes share one interpreter, and take turns."""

import sys

# The file names under which the learner's code and the hidden code are compiled.
OWN_FILE = "node.py"
LIBRARY_FILE = "library.py"

node = None
# The error that has stopped the current input. It counts even if the code catches it.
stopped = None
# While a walk follows a step: its `walk.Tracer`.
tracer = None


class NodeError(Exception):
    """A wrong use of the API. Its text is shown without the name of a class."""

    def __init__(self, text, line=None):
        super().__init__(text)
        self.line = line


def current():
    # Python may finalize the objects of one node at any time. Their code must not act for another node.
    if node is None:
        raise NodeError("no node is running")
    return node


def stop(error):
    """Raises an error that fails the node, or else the earlier one that has done so."""
    global stopped
    stopped = stopped or error
    raise stopped


def own_line():
    """Returns the innermost line of the learner's code that is running, or 0."""
    frame = sys._getframe(1)
    while frame and frame.f_code.co_filename != OWN_FILE:
        frame = frame.f_back
    return frame.f_lineno if frame else 0
