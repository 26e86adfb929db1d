#!/usr/bin/env bash
# Checks all shell scripts, Python, JavaScript and workflows.
. assets/scripts/common.sh

linters=$PWD/.build/linters
PATH=$linters/bin:$PATH
if ! { has shellcheck && has ruff && has oxlint && has actionlint; }; then
    has micromamba || fail "linters are missing: install shellcheck, ruff, oxlint and actionlint, or micromamba, which fetches them"
    echo "fetching the linters into .build/linters ..."
    micromamba create -q -y -p "$linters" -c conda-forge shellcheck=0.11.0 ruff=0.16.9 oxlint=1.2.0 actionlint=1.7.12
fi

find Sources Tests assets -name '*.sh' -exec shellcheck --external-sources .ci/run {} +
ruff check --quiet --no-cache --select E4,E7,E9,F Sources Tests assets
# A page's scripts are joined into one, so a name that a file doesn't use may be for another file.
oxlint --deny-warnings --allow no-unused-vars Sources
oxlint --deny-warnings Tests
actionlint .github/workflows/*.yml
