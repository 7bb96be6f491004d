# Tests each change, runs the long tests and those on macOS each week, publishes the page from main, and attaches the release files to a tag such as v0.1.6.
# docs/guides/deploy.md lists the settings that the repository needs.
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

# A new push ends the earlier run of its pull request.
concurrency:
  group: ${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    # The tests install Debian's browsers. Ubuntu offers them only as snaps.
    container: rust:1.100.1-bookworm
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6.0.2
      - uses: ./.github/actions/tools
        with:
          cache: test
      - name: Download the public test data
        run: node tools/public-data.js
      - run: bash .ci/run all

  # No other job waits for this one.
  macos:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: macos-15
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6.0.2
      - uses: ./.github/actions/tools
      - name: Download the public test data
        run: node tools/public-data.js
      - run: ./build.sh test lint

  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    container: rust:1.100.1-bookworm
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part:
          [
            checker,
            cli,
            commit,
            course,
            editor,
            exercises,
            grader,
            harness,
            hunt,
            kv,
            locks,
            paxos,
            pbft,
            playground,
            positions,
            project,
            raft,
            relay,
            released,
            runtime,
            sequence,
            simulator,
            site,
            tools,
            work,
            workbench,
          ]
    steps:
      - uses: actions/checkout@v6.0.2
      - uses: ./.github/actions/tools
      - name: Download the public test data
        run: node tools/public-data.js
      - run: ./build.sh test long ${{ matrix.part }}
      - if: matrix.part == 'project'
        run: ./build.sh test packages library postgres nginx

  page:
    if: github.ref == 'refs/heads/main' && vars.SYNOD_PAGES == 'true'
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: write
      id-token: write
    concurrency: page
    environment:
      name: github-pages
      url: ${{ steps.publish.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6.0.2
      - uses: ./.github/actions/tools
        with:
          cache: page
      - run: ./build.sh single
      - if: vars.SYNOD_RELAY != ''
        run: node www/package/synod.js set-relay dist "$RELAY"
        env:
          RELAY: ${{ vars.SYNOD_RELAY }}
      - uses: actions/upload-pages-artifact@v5.0.0
        with:
          path: dist
      - id: publish
        uses: actions/deploy-pages@v5.0.0

  files:
    if: startsWith(github.ref, 'refs/tags/')
    needs: test
    strategy:
      matrix:
        include:
          # A Linux program can need the glibc that it was linked with, so these two use the oldest Debian that Rust has images for.
          # The crates, the npm package and the page are the same on each system, so only the first uploads them.
          - { system: ubuntu-24.04, container: "rust:1.100.1-bookworm", files: "release/synod-*" }
          - system: ubuntu-24.04-arm
            container: "rust:1.100.1-bookworm"
            files: "release/synod-*-linux-gnu.tar.gz"
          - { system: macos-15, container: "", files: "release/synod-*-darwin.tar.gz" }
    runs-on: ${{ matrix.system }}
    container: ${{ matrix.container }}
    steps:
      - uses: actions/checkout@v6.0.2
      - uses: ./.github/actions/tools
      - run: ./build.sh release
        env:
          SYNOD_GLIBC_MAX: "2.34"
      - uses: actions/upload-artifact@v7.0.1
        with:
          name: release-${{ matrix.system }}
          path: ${{ matrix.files }}
          if-no-files-found: error

  release:
    needs: files
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8.0.1
        with:
          pattern: release-*
          merge-multiple: true
      - run: sha256sum synod-* >SHA256SUMS
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes synod-* SHA256SUMS
