# Tests each change, runs the long tests each week, publishes the page from main, and attaches the release files to a tag such as v0.1.0.
# docs/CONTRIBUTING.md lists the settings that the repository needs.
name: CI

on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    # The tests install Debian's browsers. Ubuntu offers them only as snaps.
    container: rust:1-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: rustup component add clippy rustfmt
      - name: Download the public test data
        run: node tools/public-data.js
      - run: bash .ci/run

  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    container: rust:1-bookworm
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      # The checkout belongs to another user than the container's, and the tests of the packages call git.
      - run: git config --global --add safe.directory '*'
      - name: Download the public test data
        run: node tools/public-data.js
      - run: ./build.sh test long

  page:
    if: github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: write
      id-token: write
    concurrency: page
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: ./build.sh single
      - if: vars.SYNOD_RELAY != ''
        run: node www/package/synod.js set-relay dist "$RELAY"
        env:
          RELAY: ${{ vars.SYNOD_RELAY }}
      - uses: actions/upload-pages-artifact@v3
        with:
          path: dist
      - id: publish
        uses: actions/deploy-pages@v4

  files:
    if: startsWith(github.ref, 'refs/tags/')
    needs: test
    strategy:
      matrix:
        include:
          # The crates, the npm package and the page are the same on each system, so only Linux uploads them.
          - { system: ubuntu-latest, files: "release/synod-*" }
          - { system: macos-latest, files: "release/synod-*-darwin.tar.gz" }
    runs-on: ${{ matrix.system }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: ./build.sh release
      - uses: actions/upload-artifact@v4
        with:
          name: release-${{ matrix.system }}
          path: ${{ matrix.files }}
          if-no-files-found: error

  release:
    needs: files
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: release-*
          merge-multiple: true
      - run: sha256sum synod-* >SHA256SUMS
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes synod-* SHA256SUMS
