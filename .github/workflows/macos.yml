# Builds on a Mac and runs the quick tests. Start it by hand: the code for macOS was written without one.
name: macos
on: workflow_dispatch
jobs:
  check:
    runs-on: macos-26
    steps:
      - uses: actions/checkout@v7
      - run: make check
