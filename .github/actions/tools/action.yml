name: Tools
description: Installs Rust and Node in fixed versions. With a cache, a job also reuses the work of its earlier runs.

inputs:
  cache:
    description: The name of the cache. Without one, the job builds everything.
    default: ""

runs:
  using: composite
  steps:
    # The lints deny warnings, so a new Clippy could fail them. The workflow's containers name this version too.
    - run: |
        rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt --no-self-update
        rustup default "$RUST"
      shell: bash
      env:
        RUST: 1.100.1
    - uses: actions/setup-node@v6.4.0
      with:
        node-version: 26.15.1
        package-manager-cache: false
    # In a container the checkout belongs to another user, and the build and the tests call git.
    - run: git config --global --add safe.directory '*'
      shell: bash
    - if: inputs.cache != ''
      uses: actions/cache@v5.0.5
      with:
        # In Rust's containers, Cargo's home is in /usr/local.
        path: |
          ~/.cache/synod
          ~/.cargo/registry
          /usr/local/cargo/registry
          ~/.npm
          target
        # GitHub never updates the cache of an existing key.
        key: ${{ inputs.cache }}-${{ hashFiles('.github/actions/tools/action.yml') }}-${{ github.sha }}
        restore-keys: ${{ inputs.cache }}-${{ hashFiles('.github/actions/tools/action.yml') }}-
