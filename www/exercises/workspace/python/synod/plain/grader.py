"""Finds the grader, which is in Synod's npm package. It never asks a registry, where the name may be somebody else's."""

import json
import os
import shutil
from pathlib import Path

# The folder that `synod init` has written.
FOLDER = Path(__file__).resolve().parents[2]
_PROGRAM = Path("www", "package", "synod.js")


class NoGrader(Exception):
    pass


def _remembered():
    """`synod init` notes where it is, and which Node runs it."""
    try:
        found = json.loads((FOLDER / ".synod" / "grader.json").read_text("utf-8"))
        return Path(found["package"]), found["node"]
    except (OSError, ValueError, LookupError, TypeError):
        return None, None


def _packages(remembered):
    if os.environ.get("SYNOD_PACKAGE"):
        return [Path(os.environ["SYNOD_PACKAGE"])]
    installed = [folder / "node_modules" / "synod" for folder in (FOLDER, *FOLDER.parents)]
    # The native program has the same name. Only a link that npm has made leads into the package.
    linked = [Path(os.path.realpath(os.path.join(folder, "synod"))).parent.parent.parent for folder in os.get_exec_path()]
    return [installed[0], *([remembered] if remembered else []), *installed[1:], *linked]


def command():
    """Returns the arguments that start the npm package's program."""
    package, node = _remembered()
    program = next((each / _PROGRAM for each in _packages(package) if os.path.isfile(each / _PROGRAM)), None)
    if not program:
        raise NoGrader(
            f"Synod's npm package was not found. Install its file in {FOLDER}, as in `npm install ./synod-*.tgz`,"
            " or set SYNOD_PACKAGE to the package's folder."
        )
    node = (node and shutil.which(node)) or shutil.which("node")
    if not node:
        raise NoGrader("The grader needs Node 26 or later, and there is no `node` in PATH.")
    return [node, str(program)]
