#!/usr/bin/env bash
# Gradescope runs this once, when it builds the image. It installs Node unless the image has one that is new enough.
# `synod grade --autograder FILE` writes the zip that has this script and the grader.
set -euo pipefail

source="${AUTOGRADER:-/autograder}/source"
releases="${NODE_RELEASES:-https://nodejs.org/dist/latest-v26.x}"
PATH="$source/node/bin:$PATH"

has_node() {
  node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null
}

# The Node of Ubuntu 22.04's apt is too old.
install_node() {
  if ! command -v curl >/dev/null; then
    apt-get update
    apt-get install --yes curl ca-certificates
  fi
  local processor line archive
  processor=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
  line=$(curl --fail --silent --show-error --location "$releases/SHASUMS256.txt" | grep -- "-linux-$processor\.tar\.gz$")
  archive=${line##* }
  mkdir -p "$source/node"
  cd "$source/node"
  curl --fail --silent --show-error --location --remote-name "$releases/$archive"
  sha256sum --check <<<"$line"
  tar --extract --gzip --no-same-owner --strip-components=1 --file "$archive"
  rm "$archive"
  hash -r
  # Node links with this library, which a small image lacks.
  if ! has_node; then
    apt-get update
    apt-get install --yes libatomic1
  fi
}

has_node || install_node
if ! has_node; then
  echo "Synod needs Node 26 or later, and it does not run on this image. Choose Ubuntu 22.04 or later." >&2
  exit 1
fi

# A broken grader fails the build, and not the first submission.
node "$source/synod/www/package/synod.js" grade --help >/dev/null
echo "Synod's grader is ready, on Node $(node --version)."
