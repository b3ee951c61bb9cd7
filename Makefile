# make help prints the description above each target. Tools are pinned in go.mod and run with `go tool`.
SHELL := /bin/bash
GO    ?= go
DATA  ?= data
SEEDS ?= 1000
SEQUENCES ?= 200
CHAOS ?= 300
KILLS ?= 20
BENCH ?= --duration 15s
PREFIX ?= /usr/local

# All targets compile with the same flags, and so share the build cache, which -trimpath extends to all checkouts.
# Debug information would take a quarter of the compiler's time. For a debugger, use go build ./cmd/ticketing.
export GOFLAGS := $(shell $(GO) env GOFLAGS 2>/dev/null) -trimpath -gcflags=all=-dwarf=false
# Like the packaged binary, everything is built without cgo, unless the race detector needs it.
export CGO_ENABLED = 0

# These linker flags set the version. If the script cannot determine it, the binary is built without them.
STAMP = $$(./deploy/packaging/version.sh ldflags)

.PHONY: run cluster demo bench bench-peers
.PHONY: help build install deps tools seaweedfs fuzz screenshots package release wordpress

### Building and running

## build: build bin/ticketing
build:
	@test -e bin/ticketing || echo "The first build takes several minutes. Later builds reuse its work."
	GOGC=400 $(GO) build -ldflags="-s -w $(STAMP)" -o bin/ticketing ./cmd/ticketing

## help: list the targets
help:
	@awk '/^### / { printf "%s%s\n", groups++ ? "\n" : "", substr($$0, 5) } \
		/^## / { colon = index($$0, ":"); printf "  %-19s%s\n", substr($$0, 4, colon - 4), substr($$0, colon + 1) }' \
		$(MAKEFILE_LIST)

## install: build the binary, and copy it to /usr/local/bin, or to the bin directory of PREFIX=…
# Under sudo, Go is often not on the PATH and its caches are empty, so the binary that make build has left is used.
install: $(if $(and $(SUDO_USER),$(wildcard bin/ticketing)),,build)
	@mkdir -p "$(DESTDIR)$(PREFIX)/bin" 2>/dev/null && test -w "$(DESTDIR)$(PREFIX)/bin" || { \
		echo 'Cannot write to $(DESTDIR)$(PREFIX)/bin. Run "sudo make install" or "make install PREFIX=$$HOME/.local".' >&2; \
		exit 1; }
	install -m 0755 bin/ticketing "$(DESTDIR)$(PREFIX)/bin/ticketing"

## run: start a development server on http://127.0.0.1:8080
run: build
	TICKETING_OPERATOR_EMAIL=$${TICKETING_OPERATOR_EMAIL:-operator@example.org} \
	TICKETING_OPERATOR_PASSWORD=$${TICKETING_OPERATOR_PASSWORD:-correct-horse-battery} \
	./bin/ticketing serve --dev --data $(DATA)

## cluster: run three nodes on this machine until Ctrl-C, with data and keys in cluster-data
cluster: build
	@./examples/cluster/run.sh

## model-server: start the example of a custom model endpoint on http://127.0.0.1:8090; needs Python 3.15
.PHONY: model-server
model-server:
	@python3 examples/model-server/server.py

## demo: run sample comments, which the spam rule was trained on, through the default rules
demo: build
	./bin/ticketing demo

## deps: install the tools of all linters and tests, including SeaweedFS and llama.cpp, which need micromamba
deps: tools seaweedfs
	@./.ci/llama/install

tools:
	@./.ci/deps

seaweedfs:
	@./.ci/seaweedfs/install

## package: build a .deb and a .tar.gz in dist; ARCH=arm64 or ARCH=amd64 selects another architecture
package:
	./deploy/packaging/build.sh dist

## release: build the packages, the container image, the WordPress plugin, the clients, SBOMs and checksums in dist
release:
	./deploy/packaging/release.sh dist

## wordpress: build the WordPress plugin, dist/ticketing-moderation.zip
wordpress:
	mkdir -p dist && $(GO) run -ldflags="$(STAMP)" ./integrations/wordpress/buildzip > dist/ticketing-moderation.zip

### Tests and benchmarks

# These packages drive real processes, browsers and proxies. The race detector does not see into those.
PROCESSES := ticketing/test/cluster ticketing/test/contract
# The slowest packages start first, so that none of them runs alone at the end.
SLOW      := ticketing/node ticketing/cmd/ticketing ticketing/gateway ticketing/plugins/meter ticketing/runtime/replica \
             $(addprefix ticketing/test/server/,accounts forum rules review integrations) \
             ticketing/test/model ticketing/plugins/host ticketing/test/soak
# ./... leaves out this package, which is in a module of its own.
GOFUN     := github.com/asynkron/gofun/set
UNIT       = $(SLOW) $(GOFUN) $$($(GO) list ./... | grep -vFx $(PROCESSES:%=-e %))
# The race detector makes a test three to ten times slower. The gate uses it for the packages whose goroutines share
# state (RACE_PACKAGES). Of the packages that start whole gateways and nodes (RACE_SERVERS), it runs the most
# concurrent tests (RACE_SERVER_TESTS). make race uses it for all packages.
RACE_PACKAGES      = ./runtime/... ./actors/... ./plugins/host ./gateway/edge ./gateway/account ./client \
                     ./internal/delivery/mail ./internal/delivery/webhook ./internal/models/modelclient \
                     ./internal/raid $(filter-out $(RACE_SERVERS),$(RACE_BELOW_NODE))
RACE_BELOW_NODE   := $(patsubst %/,./%,$(sort $(dir $(wildcard node/*/*_test.go))))
RACE_SERVERS      := ./node ./node/rollout ./gateway
RACE_SERVER_TESTS := Stream TestEvent StalledReader WebhooksArrive CanaryIsGivenUp BacktestCancelled StopFlushes \
                     TripRestores
any      = "$$(echo '$(1)' | tr ' ' '|')"
# wazero's compiler shares no state with our code, so it is not instrumented.
WAZEVO  := github.com/tetratelabs/wazero/internal/engine/wazevo
# With cgo, Pebble would compile a C library for zstd. The tag selects the Go one, which the packaged binary uses too.
RACE    := -race -tags pebblegozstd $(foreach p,frontend ssa backend/...,-gcflags=$(WAZEVO)/$(p)=-race=false)
RACE    += -toolexec '"$(CURDIR)/.ci/race-toolexec"' '-gcflags=github.com/cockroachdb/pebble/v2=-dwarf=false -no-iterator-stacks'
# .ci/run replaces go test with a wrapper that records durations.
GOTEST  ?= $(GO) test
# Compiling is half of a short run, so the compiler collects garbage as rarely as in make build. CI does not use cached
# test results.
TEST     = $(GOTEST) -vet=off -timeout 30m -toolexec 'env GOGC=400' $(if $(CI),-count=1)
# Some packages mostly wait for timers, so one more runs than there are cores.
JOBS    ?= $(shell echo $$(($$(getconf _NPROCESSORS_ONLN) + 1)))
# This program divides the tests between make verify, make test and make test-rest.
QUICK    = $(GO) run ./test/quick -integration '$(PROCESSES)' -first '$(SLOW) $(GOFUN)'
PARTS   := test-processes test-race
TESTS   := test test-rest test-quick-start test-full test-integration test-peers test-compose test-lag race \
           faults chaos soak mutants test-release $(PARTS)
.PHONY: $(TESTS)

$(TESTS): export GORACE = atexit_sleep_ms=0
# Tests collect garbage as rarely as the server does.
$(TESTS): export GOGC = 220

## test: test the core packages, the packages that you changed, and one story per feature; needs only Go
test test-rest: export TICKETING_BINARY = $(CURDIR)/bin/ticketing
test: build
	@$(QUICK) test $(TEST) -p $(JOBS) -short

## test-rest: run the unit and in-process tests that make verify and make test leave out, with -short; needs only Go
test-rest: build
	@$(QUICK) rest $(TEST) -p $(JOBS) -short

## test-quick-start: follow the README's quick start in Chromium
test-quick-start: deps-chromium
	$(TEST) -count=1 -run '^TestManualPicturesOfQuickStart$$' ./test/contract

## test-full: run all unit and in-process tests in full; skips those whose tools make deps has not installed
test-full:
	$(TEST) -p $(JOBS) $(UNIT)

## test-integration: run the tests with real processes, browsers and proxies, the race detector, and arm64 emulation
test-integration: tools seaweedfs
	@$(MAKE) --no-print-directory --keep-going -j2 test-processes race-build; processes=$$?; \
		$(MAKE) --no-print-directory --keep-going -j2 test-arm64 test-race && exit $$processes

test-processes:
	$(TEST) -p 1 -parallel 3 $(PROCESSES)

# The process tests mostly wait, which leaves CPU time to compile for the race detector.
.PHONY: race-build
race-build:
	CGO_ENABLED=1 nice -n 19 $(GO) list $(RACE) -export -test $(RACE_PACKAGES) $(RACE_SERVERS) >/dev/null

# This tests the arm64 assembly under emulation, with and without the dot product extension.
.PHONY: test-arm64 test-arm64-package
test-arm64:
	GOARCH=arm64 $(GO) test -vet=off -c -o bin/encoder-arm64.test ./internal/models/localmodel/encoder
	qemu-aarch64 -cpu cortex-a72 bin/encoder-arm64.test -kernel multiplyNEON
	qemu-aarch64 -cpu neoverse-n1 bin/encoder-arm64.test -kernel multiplyDot
	GOARCH=arm64 $(GO) test -vet=asmdecl -exec qemu-aarch64 ./plugins/host/memimage

## test-arm64-package: build the arm64 package, and run its demo under emulation
test-arm64-package: tools
	rm -rf bin/arm64 && mkdir -p bin/arm64 && ARCH=arm64 ./deploy/packaging/build.sh bin/arm64
	dpkg-deb --extract bin/arm64/*_arm64.deb bin/arm64
	qemu-aarch64 bin/arm64/usr/bin/ticketing demo

test-race:
	CGO_ENABLED=1 $(TEST) $(RACE) -p 1 -short $(RACE_PACKAGES)
	CGO_ENABLED=1 $(TEST) $(RACE) -p 1 -run $(call any,$(RACE_SERVER_TESTS)) $(RACE_SERVERS)

## test-peers: install WordPress, Synapse and OpenAI's libraries, and test the adapters and clients against them
test-peers: tools
	for install in .ci/peers/*/install; do $$install || exit; done
	$(TEST) -p 1 -tags peers ./test/peers/...

## test-compose: build the container image, and run the cluster of compose.yaml; needs a Docker engine on this machine
test-compose:
	$(TEST) -count=1 -tags docker -run 'TestCompose$$' ./deploy/packaging

## test-release: build the release of HEAD from a clone and from a source archive, and compare and inspect its files
test-release:
	$(TEST) -count=1 -timeout 60m -tags chaos -run 'TestRelease$$' ./deploy/packaging

## race: run the tests of make test-full with the race detector, except those that cannot run with it
race:
	CGO_ENABLED=1 $(TEST) $(RACE) -timeout 90m $(UNIT)

## screenshots: save every page, light and dark, narrow and wide, in docs/images; git tracks those that the docs use
screenshots: tools build
	$(GO) test -count=1 -run 'TestEveryPageIsAccessible|TestManualPictures|TestBloggersFirstWeek|TestRuleBuilderInBrowser' ./test/contract -args -images $(CURDIR)/docs/images

## bench: run the benchmarks and the load generator
bench: build
	$(GO) test -run '^$$' -bench . -benchmem ./runtime/... ./plugins/... ./gateway/... ./actors/...
	./bin/ticketing bench $(BENCH)

## bench-peers: compare our plugin host with Extism, OPA and plain Go, and the plugin languages with each other; ROUNDS=10
bench-peers: tools
	$(GO) -C bench/peers test ./...
	cd bench/peers && $$($(GO) -C ../.. tool -n staticcheck) ./...
	./bench/peers/bench.sh

## chaos: run make faults, then randomized kills, power losses and placement plans with SEEDS seeds
chaos: tools build faults
	CHAOS_SEEDS=$(SEEDS) CHAOS_SECONDS=$(CHAOS) CHAOS_ROUNDS=$(KILLS) $(TEST) -tags chaos,netns -timeout 0 \
		-run 'Chaos|Crash|PowerLoss|Kill' -v ./bench ./runtime/... ./actors/control/... ./node/... ./test/...
	$(TEST) -timeout 0 -run TestSequences ./test/model -rapid.seed 1 -rapid.checks $(SEQUENCES) -sample 8

## faults: run the process tests at full size, and the installation tests under systemd and Podman; needs root
faults: tools seaweedfs
	./.ci/installation/install
	$(TEST) -tags chaos -timeout 90m -p 1 -parallel 3 $(PROCESSES)
	$(TEST) -tags chaos -timeout 90m -count=1 ./test/installation

## soak: simulate two years of a quiet site on one node, and three months on three; needs Linux on amd64
soak:
	@test "$$($(GO) env GOOS)/$$($(GO) env GOARCH)" = linux/amd64 || { echo "make soak needs Linux on amd64"; exit 1; }
	$(TEST) -count=1 -timeout 3h -v -run 'TestTwoYears|TestThreeNodes' ./test/soak -long

## test-lag: run the tests of whole servers while events arrive late, to find races between services
test-lag: tools seaweedfs
	GOFLAGS='$(GOFLAGS) -tags=chaos_lag' $(TEST) -count=1 -p 1 -parallel 4 ./node/... ./cmd/ticketing $(PROCESSES)

## mutants: run the mutation tests: each breaks an invariant, and a test must fail; MUTANTS=… selects some
mutants:
	$(GO) run ./test/mutation $(MUTANTS)
ifndef MUTANTS
	$(TEST) -tags mutants -run TestCheckersTurnRed ./test/simulation
endif

## fuzz: run every fuzz target for 30 s
fuzz:
	@for p in $$($(GO) list ./...); do for f in $$($(GO) test -list '^Fuzz' $$p | grep '^Fuzz'); do \
	echo "$$p $$f"; $(GO) test -run '^$$' -fuzz "^$$f$$" -fuzztime 30s -fuzzminimizetime 100x $$p || exit 1; done; done

include .ci/checks.mk
include plugins/trainer/training.mk
