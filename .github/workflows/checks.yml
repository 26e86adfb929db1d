# Runs the linters and all tests on Linux, and builds and starts the program on a Mac.
name: checks
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: true
jobs:
  linux:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # The exam's sandbox needs namespaces of its own.
      options: --privileged
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y make
      # Steps run as root, and git and Go distrust a checkout of the runner's user.
      - run: chown -R "$(id -u)" .
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run
  macos:
    runs-on: macos-26
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: make build
      - name: Start real nodes, and read what was written
        run: printf 'set x 1\nget x\nexpect result = ok 1\n' | .build/release/raft-tui --plain --strict
      - run: make test
