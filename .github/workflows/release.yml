# A tag named like the version makes a release: the page, all tests, then the packages. CONTRIBUTING.md says how to
# switch the web site on.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  page:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    steps:
      - uses: actions/checkout@v4
      - run: apt-get update && apt-get install -y make
      - run: make page
      - uses: actions/upload-artifact@v4
        with:
          name: page
          path: raft-tui.html
  release:
    needs: page
    permissions:
      contents: write
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container: swift:6.3-bookworm
    env:
      PAGE_IS_BUILT: 1
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: page
      - run: apt-get update && apt-get install -y make
      - run: make test-release
      - run: make dist
      - run: cp raft-tui.html .build/dist
        if: matrix.runner == 'ubuntu-24.04'
      - uses: softprops/action-gh-release@v2
        with:
          files: .build/dist/*
  site:
    needs: release
    if: vars.PUBLISH_PAGE == 'true'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: page
          path: site
      - run: cp site/raft-tui.html site/index.html
      - uses: actions/upload-pages-artifact@v3
        with:
          path: site
      - uses: actions/deploy-pages@v4
