"""`python3 -m synod run FILE` runs a file with the names that Synod supplies. The npm package takes all other commands."""

import os
import runpy
import subprocess
import sys

from .plain import grader


def _run(file=None, *arguments):
    if file is None or not os.path.isfile(file):
        print(f"There is no file “{file}”." if file else "Usage: python3 -m synod run FILE", file=sys.stderr)
        sys.exit(2)
    if file.lower().endswith(".js"):
        print("This command runs only Python. To check JavaScript, write “grade” for “run”.", file=sys.stderr)
        sys.exit(2)
    from . import supply  # it loads the runtime, which the other commands do not need

    supply()
    sys.argv = [file, *arguments]
    sys.path.insert(0, os.path.dirname(os.path.abspath(file)))
    return runpy.run_path(file, run_name="__main__")


def _pass_on(arguments):
    try:
        command = [*grader.command(), *(arguments or ["--help"])]
    except grader.NoGrader as error:
        print(error, file=sys.stderr)
        sys.exit(2)
    if os.name == "posix":
        os.execv(command[0], command)
    try:
        sys.exit(subprocess.call(command))
    except KeyboardInterrupt:
        sys.exit(130)


if sys.argv[1:2] == ["run"]:
    # With `python3 -i`, the prompt then has the file's names.
    globals().update({name: value for name, value in _run(*sys.argv[2:]).items() if not name.startswith("__")})
else:
    _pass_on(sys.argv[1:])
