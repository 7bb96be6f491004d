#!/usr/bin/env bash
# ./build.sh help lists what it can do. The work is done by tools/cli.js, which needs Node; this script checks for it.
set -eu
cd "$(dirname "$0")"

node=$(node --version 2>/dev/null || echo none)
if ! [[ $node =~ ^v([0-9]+)\. ]] || ((BASH_REMATCH[1] < 26)); then
  echo "build.sh: Node 26 or later is needed; found: $node. Install it (https://nodejs.org), then run this again." >&2
  exit 1
fi
command -v npm >/dev/null || { echo "build.sh: npm is missing. It comes with Node (https://nodejs.org)." >&2; exit 1; }

exec node tools/cli.js "$@"
