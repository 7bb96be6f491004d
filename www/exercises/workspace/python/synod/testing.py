"""Turns the checks of an exercise into tests for pytest."""

import functools
import json
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from .plain import grader


def _ask(file: Path, *options: str) -> Any:
    """Runs the grader on a file, and returns its checks. If it cannot grade the file, returns the cause as text."""
    try:
        command = [*grader.command(), "grade", str(file), "--for-tests", *options]
    except grader.NoGrader as error:
        return str(error)
    ended = subprocess.run(command, capture_output=True, encoding="utf-8", errors="replace")
    try:
        return [check for work in json.loads(ended.stdout) for check in work["checks"]]
    except ValueError:
        return ended.stderr.strip() or f"The grader ended with exit code {ended.returncode}."


def checks_of(file: str, exercise: str) -> Callable[..., None]:
    """Returns a test with one case for each check of an exercise. `file` is relative to the folder of `synod init`."""
    path = grader.FOLDER / file
    listed = _ask(path, "--exercise", exercise, "--list")

    @functools.cache
    def verdicts(session: Any) -> Any:
        # One run of the grader serves all cases that pytest has selected.
        names = [item.callspec.params["check"] for item in session.items if getattr(item, "function", None) is test]
        chosen = [f"--check={name}" for name in names] if len(names) < len(listed) else []
        return _ask(path, "--exercise", exercise, *chosen)

    @pytest.mark.parametrize("check", ["can be graded"] if isinstance(listed, str) else [it["name"] for it in listed])
    def test(check: str, request: Any) -> None:
        if not path.exists():
            pytest.fail(f"There is no file {file}. If you do not need it, remove its line from the tests.", pytrace=False)
        found = listed if isinstance(listed, str) else verdicts(request.session)
        if isinstance(found, str):
            pytest.fail(found, pytrace=False)
        verdict = next(it for it in found if it["name"] == check)
        if verdict["result"] == "not run":
            pytest.skip(verdict.get("report") or "This deep check runs once the quick checks pass.")
        if verdict["result"] == "fails" and verdict["extra"]:
            pytest.xfail(verdict["report"])
        if verdict["result"] == "fails":
            pytest.fail(verdict["report"], pytrace=False)

    return test
