# `make help` lists the targets. The longer recipes are in assets/scripts.

export SWIFT ?= swift
# Where make install puts the program.
PREFIX := /usr/local
ZSH := zsh/site-functions
# The command that installs packages as root.
export ROOT := sudo
# Further options for all nodes, as in make cluster OPTIONS=--breakable.
export OPTIONS :=
# The directory of those nodes, their secret, and their numbers and addresses.
export RUN := .run
export SECRET := $(RUN)/secret
export IDS := 1 2 3
export URLS := http://127.0.0.1:9001,http://127.0.0.1:9002,http://127.0.0.1:9003
# The module whose tests make check runs, and a part of their names or sentences.
# A $ in them is text.
override MODULE := $(value MODULE)
override FILTER := $(value FILTER)
export MODULE FILTER

SCRIPTS := assets/scripts
BINARY := .build/release/raft-tui
# For targets that also work with an older build.
BUILT := $(if $(wildcard $(BINARY)),,build)
# The clock of nodes that run another program. Only Linux has it.
NODE_CLOCK := $(if $(filter Linux,$(shell uname)),.build/libraft-tui-clock.so)
# A release builds its page once, and tests that one on each kind of machine.
TESTED_PAGE := $(if $(PAGE_IS_BUILT),,page)
# Spaces are escaped, because quotes would keep the shell from expanding a ~.
PLACE = $(subst $() ,\ ,$(DESTDIR)$(PREFIX))

# The compiler uses all cores by itself, and package managers run only one at a time.
.NOTPARALLEL:
.PHONY: $(shell grep -o '^[a-z-]*:' Makefile | tr -d :)

help: ## list the targets
	@awk -F ':.*## ' '/^[a-z%-]+:.*## / { printf "make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

try: ## open the dashboard after a shorter build, without the optimizer
	@$(SCRIPTS)/build.sh try

run: build ## build and open the dashboard
	@$(BINARY)

build: $(BINARY) $(NODE_CLOCK) ## build the program, .build/release/raft-tui

# The folders count too, because a deleted file changes only the time of its folder.
$(BINARY): Package.swift $(shell find Sources -not -path 'Sources/Products/WebPage*')
	@$(SCRIPTS)/setup.sh program
	@$(SCRIPTS)/build.sh program

$(NODE_CLOCK): $(wildcard Sources/System/CNodeClock/preload*) Sources/System/CNodeClock/include/NodeClock.h
	@$(SCRIPTS)/build.sh clock

page: setup-page ## write raft-tui.html, the dashboard for any browser
	@$(SCRIPTS)/build.sh page

cluster: setup-demo build ## start three nodes in the background, with HTTP on ports 9001 to 9003; undo faults
status: $(BUILT) ## show the state of the three nodes
logs: ## show the logs of the three nodes, and follow them in a terminal
stop: ## stop the nodes of make cluster; their data stays in .run
cluster status logs stop:
	@$(SCRIPTS)/cluster.sh $@

node-%: setup-node build ## run node-1, node-2 or node-3 in the foreground
	@$(SCRIPTS)/cluster.sh node $*

demo: cluster ## write and read keys on three nodes, and kill their leader
	@Tests/Clusters/StandaloneNode/EndToEnd/demo.sh

check: setup-test ## run the quick tests in a debug build, or those of MODULE=KeyValue; FILTER=word also finds long ones
test: setup-test ## run the quick tests of every layer, in the build of make try

build-tests: setup-test build
	@$(SCRIPTS)/build.sh tests

test-more: setup-more build-tests $(TESTED_PAGE) ## run all tests whole and optimized, also the long ones and those of the page
test-long: setup-long build-tests ## run what test-more runs, except the tests of the page
test-mac: setup-mac build-tests ## check on Linux that the code compiles with Apple's C headers
test-page: setup-page-tests build $(TESTED_PAGE) ## test raft-tui.html in node, Chromium and WebKit
goldens: build-tests ## update the expected screens, and the tables and output in the manual: check the difference
check test test-more test-long test-mac test-page goldens:
	@Tests/Tools/parts.sh $@

test-release: ## run the linters and all tests, with more seeds and lessons
	@THOROUGH=1 $(MAKE) --no-print-directory lint test test-more

install: $(BUILT) $(NODE_CLOCK) ## install the program, its manual page and completions, below PREFIX=/usr/local
uninstall: ## remove what make install has installed
install uninstall:
	@$(SCRIPTS)/install.sh $@ $(PLACE) $(ZSH)

dist: setup-dist $(NODE_CLOCK) ## make a .tar.gz and a .deb in .build/dist, for machines without Swift
	@$(SCRIPTS)/dist.sh

format: ## format the Swift code
	@$(SWIFT) format --in-place --recursive Sources Tests Package.swift

check-format: ## check the format of the Swift code
	@$(SWIFT) format lint --recursive --strict Sources Tests Package.swift

lint: check-format ## also check shell scripts, Python, JavaScript and workflows
	@$(SCRIPTS)/lint.sh

bench: setup-test build ## measure the start, a failover, writes, what the dashboard costs, and the audit
	@Tests/Benchmarks/all.sh

bench-peers: setup-peers $(if $(RAFT_TUI),,build) ## compare writes with libraft and etcd
	@python3 -B Tests/Benchmarks/peers.py

simulate: build ## run 10,000 simulated clusters with faults
	@$(BINARY) simulate --seeds 1...10000

screenshots: setup-pictures build page ## update the README's pictures
	@Tests/Tools/Screenshots/take.sh
	@node Tests/Tools/Screenshots/browser.mjs
	@node Tests/Tools/Screenshots/phones.mjs

clean: ## delete all build output
	@rm -rf .build .build-* raft-tui.html

# These install what is missing. They come first among prerequisites, so that one call installs everything.
setup: setup-program
setup-test: setup-test-tools $(NODE_CLOCK)
	@:
setup-%:
	@$(SCRIPTS)/setup.sh $*
