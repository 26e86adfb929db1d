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
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y make
      - run: make page
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: raft-tui.html
  packages:
    needs: page
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    container: swift:6.3-bookworm
    env:
      PAGE_IS_BUILT: 1
      RAFT_TUI_STRICT: 1
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: page
      - run: apt-get update && apt-get install -y make
      # Steps run as root, and git and Go distrust a checkout of the runner's user.
      - run: chown -R "$(id -u)" .
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: make test-release
      - run: make dist
      - run: apt-get install -y --no-install-recommends lintian && lintian --fail-on error .build/dist/*.deb
      - run: mv .build/dist packages
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.runner }}
          path: packages
          if-no-files-found: error
  publish:
    needs: packages
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: files
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" files/* --repo "$GITHUB_REPOSITORY" --verify-tag --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
  site:
    needs: publish
    if: vars.PUBLISH_PAGE == 'true'
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: site
      - run: cp site/raft-tui.html site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - uses: actions/deploy-pages@v5
