"""Replays the inputs of one node of a failing run, which `synod grade` has recorded, on the files as they are now."""

import argparse
import bdb
import contextlib
import io
import json
import linecache
import os
import re
import sys
import tokenize
import traceback
from pathlib import Path

from . import compare, host
from .debuggers import Debuggers, OwnCodeDebugger
from .words import Words, is_routine

# That of the recordings: www/exercises/workspace/recording.js.
_FORMAT = 1
# The replay describes so many steps before and after the one that matters.
_SHOWN_AROUND = 8
_LINE_MAX = 160


def _say(text, most=None):
    text = re.sub(r"[\x00-\x08\x0a-\x1f\x7f-\x9f]", lambda found: ascii(found[0])[1:-1], text)
    print(text if most is None or len(text) <= most else f"{text[: most - 1]}…", flush=True)


def _arguments(folder):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("run", nargs="?", help="a failure, such as raft/one-vote; by default, the first of the latest grading")
    parser.add_argument("--pdb", action="store_true", help="stops at your first line in the failing step")
    parser.add_argument("--node", type=int, help="replays this node instead")
    parser.add_argument("--step", type=int, help="lets debuggers stop from this step on")
    parser.add_argument("--all", action="store_true", help="describes every step, without shortening it")
    arguments = parser.parse_args()
    known = sorted(path.relative_to(folder).as_posix()[: -len(".json")] for path in folder.glob("*/*.json"))
    with contextlib.suppress(OSError):
        arguments.run = arguments.run or (folder / "first.txt").read_text("utf-8")
    if arguments.run not in known:
        parser.error(f"name one of the failures: {', '.join(known)}" if known else "no check has failed in the latest grading")
    try:
        recording = json.loads((folder / f"{arguments.run}.json").read_text("utf-8"))
    except ValueError:
        recording = None
    if not isinstance(recording, dict) or recording.get("format") != _FORMAT:
        parser.error("this recording is damaged, or from another version of Synod; grade the file again")
    if arguments.node is None:
        arguments.node = recording["node"]
    steps = recording["steps"].get(str(arguments.node))
    if not steps:
        parser.error(f"your code ran on the nodes {', '.join(recording['steps'])}")
    if arguments.step is not None and not 1 <= arguments.step <= len(steps):
        parser.error(f"node {arguments.node} has the steps 1 to {len(steps)}")
    recording["step"] = recording["step"] if arguments.node == recording["node"] else len(steps)
    arguments.step = arguments.step or recording["step"]
    return arguments, recording, steps


def _read(path, recorded):
    """Returns a file's text. If Python cannot read the file, the recorded text takes its place."""
    try:
        data = path.read_bytes()
        return re.sub(r"\r\n?", "\n", data.decode("utf-16" if data[:2] in (b"\xff\xfe", b"\xfe\xff") else _encoding(data)))
    except (OSError, SyntaxError, UnicodeError):
        _say(f"Python cannot read {path}, so the replay runs the recorded code.")
        return recorded


def _encoding(data):
    return tokenize.detect_encoding(io.BytesIO(data).readline)[0]


def _current_work(folder, work):
    """Returns the work with its files as they are now, each file's first line and path, and whether a file has changed."""
    texts, files, has_changed = [], [], False
    for piece in work["pieces"]:
        text = piece["text"]
        if "path" in piece:
            path = Path(os.path.abspath(folder.parent / piece["path"]))
            name = str(path) if piece["is_file"] else f"{path} (code {len(files) + 1})"
            files.append((sum(each.count("\n") + 1 for each in texts) + 1, name))
            if piece["is_file"]:
                text = _read(path, text)
            else:  # a notebook has no lines that a debugger could show
                linecache.cache[name] = (len(text), None, text.splitlines(True), name)
            has_changed |= text != piece["text"]
        texts.append(text)
    return {**work, "code": "\n".join(texts)}, files, has_changed


def _own_traceback(error):
    """Returns the traceback with only the learner's frames, or None."""
    entries, entry = [], error and error.__traceback__
    while entry:
        entries += [entry] * (entry.tb_frame.f_globals.get("__name__") == "node")
        entry = entry.tb_next
    for entry, following in zip(entries, [*entries[1:], None]):
        entry.tb_next = following
    return entries[0] if entries else None


class Replay:
    def __init__(self, arguments, recording, steps, work, has_changed):
        self.arguments, self.recording, self.steps, self.work = arguments, recording, steps, work
        self.has_changed = has_changed
        self.debuggers = Debuggers()
        self.life = None
        self.comparison = compare.Comparison()
        self.words = Words(is_class=bool(work["driver"]))
        self.departures = 0
        # The heading of this step, until it is printed.
        self.heading = None

    def run(self):
        first = self.arguments.step
        with self.debuggers.off():
            is_alive = all(self.take(number, first) for number in range(1, first))
        if self.debuggers.passed:
            _say(f"breakpoint() was passed {self.debuggers.passed} times in earlier steps. With --step 1 it stops there too.")
        return is_alive and all(self.take(number, first) for number in range(first, len(self.steps) + 1))

    def show_heading(self):
        if self.heading:
            _say(*self.heading)
        self.heading = None

    def on_print(self, text):
        if not text.startswith("Synod supplies "):
            self.show_heading()
            _say(f"    prints {text}")

    def take(self, number, first):
        """Returns whether the node can go on."""
        step, most = self.steps[number - 1], None if number == first or self.arguments.all else _LINE_MAX
        is_shown = self.arguments.all or abs(number - first) <= _SHOWN_AROUND or self.debuggers.is_in_use
        self.heading = f"Step {number}, at {step['now']:.1f} ms: {self.words.input(step)}", most
        if is_shown:
            self.show_heading()
        if step["kind"] == "start":
            self.life = host.Life(self.work, step["start"], self.on_print)
        if self.arguments.pdb and number == first:
            self.start_pdb()
        commands, error = self.life.take(step)
        if number == len(self.steps) or error:
            self.debuggers.detach()
        if error and isinstance(host.Life.error, (bdb.BdbQuit, KeyboardInterrupt, SystemExit)) and not step.get("error"):
            sys.exit(130)
        for command in commands if is_shown else ():
            if not is_routine(command):
                _say(f"    {self.words.command(command)}", most)
        self.check(step, commands, error)
        if error and (number == len(self.steps) or not step.get("error")):
            self.show_error(error)
            return False
        return True

    def start_pdb(self):
        # After an edit, the recorded line may be another one.
        line = not self.has_changed and self.recording["line"]
        place = host.place_of(line) if line else None
        if place:
            _say(f"There is a breakpoint at {os.path.relpath(place[0])}:{place[1]}, where the check has failed.")
        self.debuggers.stop_at_next_line(place)

    def check(self, step, commands, error):
        difference = self.comparison.first_difference(step["commands"], commands)
        if bool(error) != ("error" in step):
            difference = (None, f"fails: {error}") if error else (f"fails: {step['error']}", None)
        self.departures += bool(difference)
        if difference and self.departures == 1:
            self.show_heading()
            _say("    Here the replay departs from the recording.")
            texts = [self.words.command(command or "nothing more") for command in difference]
            # The words leave out some fields of a message.
            recorded, replayed = difference if texts[0] == texts[1] else texts
            _say(f"      in Synod: {recorded}", 1000)
            _say(f"      here:     {replayed}", 1000)

    def show_error(self, text):
        error, entry = host.Life.error, _own_traceback(host.Life.error)
        self.show_heading()
        if isinstance(error, SyntaxError) and error.lineno and not entry:
            path, line = host.place_of(error.lineno)
            return _say(f"{os.path.relpath(path)}:{line}: {text}, in Python {sys.version.split()[0]}")
        if entry:
            print("Traceback (most recent call last):\n", *traceback.format_tb(entry), sep="", end="")
        _say(text)
        if entry and self.arguments.pdb:
            _say("The node has failed. Its variables are as the error left them.")
            debugger = OwnCodeDebugger()
            debugger.reset()
            debugger.interaction(None, entry)


def main(folder):
    """`folder` holds the recordings. The exit code is 1 if the replay departs from its recording."""
    sys.stdout.reconfigure(errors="backslashreplace")
    arguments, recording, steps = _arguments(Path(folder))
    work, files, has_changed = _current_work(Path(folder), recording["work"])
    host.install(files)
    _say(f"{recording['check']}: {recording['failure']}")
    is_exact = arguments.node == recording["node"] and recording["is_exact"]
    role = "is the failing one" if is_exact else "may help to explain the failure"
    _say(f"Replaying the {len(steps)} steps of node {arguments.node} up to the failure. Step {recording['step']} {role}.")
    replay = Replay(arguments, recording, steps, work, has_changed)
    replay.run()
    if not replay.departures:
        return _say("The node has done the same as in Synod.")
    cause = (
        "Your code has changed since; grade it again for a new run."
        if has_changed
        else f"Python {sys.version.split()[0]} may lack something that Synod's Python has, or order sets or tasks in another way."
    )
    _say(f"The replay has departed from the recording in {replay.departures} of {len(steps)} steps. {cause}")
    sys.exit(1)
