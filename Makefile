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

# LEAVE_OUT names slow toolchain checks that do not run: php-types, engine, model-server or arm64. .ci/run sets it.
left_out = $(filter $(1),$(LEAVE_OUT))

# These linker flags set the version. If the script cannot determine it, the binary is built without them.
STAMP = $$(./deploy/packaging/version.sh ldflags)

.PHONY: run cluster demo check lint-api vulncheck bench bench-peers
.PHONY: help rules build install deps fuzz compare-release screenshots package release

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

## deps: install what the linters and integration tests need
deps:
	@./.ci/deps

## package: build a .deb and a .tar.gz in dist; ARCH=arm64 or ARCH=amd64 selects another architecture
package:
	./deploy/packaging/build.sh dist

## release: build the packages, the container image, the WordPress plugin, the clients, SBOMs and checksums in dist
release:
	./deploy/packaging/release.sh dist

### Linters and generated files

# The linters also check files behind these build tags.
TAGS := integration,chaos,netns,released,mutants,peers,docker

## check: run the linters and type checkers of all languages, and fail if a generated file is out of date
check: export GOGC = 400
check: deps
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); echo "run gofmt"; exit 1; }
	$(GO) vet -tags $(TAGS) ./... $(GOFUN)
	GOARCH=arm64 $(GO) vet ./internal/models/localmodel/encoder
	$(GO) tool staticcheck -tags $(TAGS) ./... $(GOFUN)
	shellcheck $$(git grep -lE '^#!.*[/ ](ba)?sh$$')
	.ci/eslint/node_modules/.bin/eslint --config .ci/eslint/eslint.config.js .
	node gateway/editor/codemirror/build.mjs --check
	node gateway/widget/build.mjs --check
	.ci/eslint/node_modules/.bin/tsc -p .ci/eslint
	.ci/eslint/node_modules/.bin/tsc -p gateway/widget
	.ci/lint-sdks
	.ci/eslint/node_modules/.bin/tsc -p plugins/javascript

## components: format the .templ files, and regenerate their Go code
.PHONY: components check-components
components:
	$(GO) tool templ fmt gateway
	$(GO) tool templ generate -path gateway

## check-components: fail if a .templ file is not formatted or its Go code is out of date, as make check does
check: check-components
check-components:
	@for file in $$(git ls-files '*.templ'); do \
		$(GO) tool templ fmt -stdin-filepath $$file < $$file | diff -u $$file - || { echo "run make components"; exit 1; }; \
	done
	$(GO) tool templ generate -check -path gateway

## check-workflows: run actionlint on the GitHub workflows, as make check does
.PHONY: check-workflows
check: check-workflows
check-workflows:
	$(GO) tool -modfile=.ci/actionlint.mod actionlint .github/workflows/*.yml

## check-python: run Ruff and mypy, as make check does
PYTHON_SOURCES := examples/discourse/*.py examples/model-server/*.py .ci/llama/*.py plugins/trainer/corpus/*.py \
                  plugins/trainer/encoder/*.py plugins/trainer/ngrams/*.py plugins/trainer/scorecard/*.py \
                  internal/images/imaging/testdata/*.py
.PHONY: check-python
check: check-python
check-python: deps
	.ci/python/env/bin/ruff check --no-cache --config .ci/python/pyproject.toml $(PYTHON_SOURCES)
	.ci/python/env/bin/ruff format --no-cache --check --config .ci/python/pyproject.toml $(PYTHON_SOURCES)
	.ci/python/env/bin/mypy --config-file .ci/python/pyproject.toml $(PYTHON_SOURCES)

## check-c: fail on compiler warnings and clang-tidy findings outside .ci/c/exempt.txt, as make check does
.PHONY: check-c
check: check-c
check-c: deps
	.ci/c/lint

## check-css: run Stylelint on the style sheets outside .ci/css/exempt.txt, as make check does
.PHONY: check-css
check: check-css
check-css: deps
	.ci/css/lint

## clients: regenerate the types of the Python and TypeScript clients from the OpenAPI description
GENERATE_CLIENTS := set -o pipefail; $(GO) run ./cmd/ticketing openapi | node client/generate.mjs
.PHONY: clients check-clients
clients: deps
	$(GENERATE_CLIENTS)

## check-clients: lint and type-check the clients, and fail if their types are out of date, as make check does
CLIENT_PYTHON = $$(git ls-files 'client/python/*.py' 'test/peers/*.py' ':!*/types.py')
check: check-clients
check-clients: deps
	$(GENERATE_CLIENTS) --check
	.ci/eslint/node_modules/.bin/tsc -p client/typescript
	.ci/python/env/bin/ruff check --no-cache --config .ci/python/pyproject.toml $(CLIENT_PYTHON)
	.ci/python/env/bin/ruff format --no-cache --check --config .ci/python/pyproject.toml $(CLIENT_PYTHON)
	.ci/python/env/bin/mypy --config-file .ci/python/pyproject.toml client/python/ticketing_client

## wordpress: build the WordPress plugin, dist/ticketing-moderation.zip
.PHONY: wordpress check-php
wordpress:
	mkdir -p dist && $(GO) run -ldflags="$(STAMP)" ./integrations/wordpress/buildzip > dist/ticketing-moderation.zip

## check-php: run PHP_CodeSniffer and Mago's type check, as make check does; the first run compiles Mago
check: check-php
check-php: deps
	.ci/php/lint
	$(if $(call left_out,php-types),,.ci/php/check-types)

## lint-api: lint the OpenAPI description with Redocly; needs Node.js
lint-api: build
	./bin/ticketing openapi > bin/openapi.json
	REDOCLY_TELEMETRY=off npx --yes @redocly/cli@2.77.0 lint --config .ci/redocly.yaml bin/openapi.json

## vulncheck: report known vulnerabilities in the code that the binary uses; downloads Go's vulnerability database
vulncheck:
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./cmd/ticketing

## rules: rebuild the committed Wasm modules from their C sources, with the pinned clang version
rules: deps
	$(GO) run ./plugins/buildwasm

## engine: rebuild the committed JavaScript engine from the pinned QuickJS release; needs cargo to download it
.PHONY: engine
engine: deps
	$(GO) run ./plugins/buildwasm engine

### Tests and benchmarks

# These packages drive real processes, browsers and proxies. The race detector does not see into those.
PROCESSES := ticketing/test/cluster ticketing/test/contract
# These packages need root or a C compiler for WebAssembly.
TOOLED    := ticketing/deploy/packaging ticketing/plugins/buildwasm
# In all other packages, a test that needs more than Go is in a file with the build tag "integration".
TAGGED     = $$(git grep -l '^//go:build.*integration' -- '*_test.go')
# The slowest packages start first, so that none of them runs alone at the end.
SLOW      := ticketing/node ticketing/cmd/ticketing ticketing/gateway ticketing/plugins/meter ticketing/runtime/replica \
             $(addprefix ticketing/test/server/,accounts forum rules review integrations) \
             ticketing/test/model ticketing/plugins/host ticketing/test/soak
# ./... leaves out this package, which is in a module of its own.
GOFUN     := github.com/asynkron/gofun/set
UNIT       = $(SLOW) $(GOFUN) $$($(GO) list ./... | grep -vFx $(PROCESSES:%=-e %) $(TOOLED:%=-e %))
# The race detector makes a test three to ten times slower. CI uses it for the packages whose goroutines share state
# (RACE_PACKAGES), except their exhaustive tests (RACE_SKIP). Of the packages that start whole gateways and nodes
# (RACE_SERVERS), it runs the most concurrent tests (RACE_SERVER_TESTS). make race uses it for all packages.
RACE_PACKAGES      = ./runtime/... ./actors/... ./plugins/host ./gateway/edge ./gateway/account ./client \
                     ./internal/delivery/mail ./internal/delivery/webhook ./internal/models/modelclient \
                     ./internal/raid $(filter-out $(RACE_SERVERS),$(RACE_BELOW_NODE))
RACE_BELOW_NODE   := $(patsubst %/,./%,$(sort $(dir $(wildcard node/*/*_test.go))))
RACE_SKIP         := PowerLoss Crash$$ TestRebuild$$ PlacementChaos JoinMovesFew SendTables BadPieces TestSplit$$ \
                     EndedRowsGo SentState LogStoreModel CompactInTurn Suggestions StatsAreExact WhatIsRare \
                     EncodersWrite PurgeOfLargeDatabase TestErrorRates TestSampleComments \
                     (Backtests|Stats|Notices|Limits)AreBounded (History|Spool|Queue|Cache|Timeline|Memory)IsBounded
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
PARTS   := test-processes test-tools test-race
TESTS   := test test-short test-full test-integration test-peers test-compose test-lag race faults chaos soak \
           mutants test-release $(PARTS)
.PHONY: $(TESTS)

$(TESTS): export GORACE = atexit_sleep_ms=0
# Tests collect garbage as rarely as the server does.
$(TESTS): export GOGC = 220

## test: test the core packages, the packages that you changed, and one story per feature; needs only Go
test: export TICKETING_BINARY = $(CURDIR)/bin/ticketing
test: build
	@$(GO) run ./test/quick -integration '$(PROCESSES) $(TOOLED)' $(TEST) -p $(JOBS) -short

## test-short: run all unit and in-process tests, with samples of the exhaustive ones
test-short:
	$(TEST) -p $(JOBS) -short $(UNIT)

## test-full: run the unit and in-process tests in full
test-full:
	$(TEST) -p $(JOBS) $(UNIT)

## test-integration: install the tools, then run the tests with processes, browsers, proxies and the race detector
test-integration: deps
	@$(MAKE) --no-print-directory -j2 test-processes race-build
	@$(MAKE) --no-print-directory -j2 test-tools test-race

.PHONY: seaweedfs
test-processes test-tools faults: seaweedfs
seaweedfs:
	./.ci/seaweedfs/install

test-processes:
	$(TEST) -p 1 -parallel 3 $(PROCESSES)

# The process tests mostly wait, which leaves CPU time to compile for the race detector.
.PHONY: race-build
race-build:
	CGO_ENABLED=1 nice -n 19 $(GO) list $(RACE) -export -test $(RACE_PACKAGES) $(RACE_SERVERS) >/dev/null

## test-arm64: test the arm64 assembly under emulation, with and without the dot product extension
.PHONY: test-arm64 test-arm64-package
test-arm64:
	GOARCH=arm64 $(GO) test -vet=off -c -o bin/encoder-arm64.test ./internal/models/localmodel/encoder
	qemu-aarch64 -cpu cortex-a72 bin/encoder-arm64.test -kernel multiplyNEON
	qemu-aarch64 -cpu neoverse-n1 bin/encoder-arm64.test -kernel multiplyDot
	GOARCH=arm64 $(GO) test -vet=asmdecl -exec qemu-aarch64 ./plugins/host/memimage

## test-arm64-package: build the arm64 package, and run its demo under emulation
test-arm64-package: deps
	rm -rf bin/arm64 && mkdir -p bin/arm64 && ARCH=arm64 ./deploy/packaging/build.sh bin/arm64
	dpkg-deb --extract bin/arm64/*_arm64.deb bin/arm64
	qemu-aarch64 bin/arm64/usr/bin/ticketing demo

test-tools: $(if $(call left_out,arm64),,test-arm64)
	$(if $(call left_out,model-server),,./.ci/llama/install)
	$(TEST) $(if $(call left_out,engine),-skip TestEngineMatchesItsSource) $(TOOLED)
	$(TEST) -tags integration -run "^($$(sed -nE 's/^func (Test\w+).*/\1/p' $(TAGGED) | paste -sd '|'))$$" \
		$(if $(call left_out,model-server),-skip TestChatWithLlamaServer) $$(dirname $(TAGGED) | sort -u | sed 's|^|./|')

test-race:
	CGO_ENABLED=1 $(TEST) $(RACE) -p 1 -short -skip $(call any,$(RACE_SKIP)) $(RACE_PACKAGES)
	CGO_ENABLED=1 $(TEST) $(RACE) -p 1 -run $(call any,$(RACE_SERVER_TESTS)) $(RACE_SERVERS)

## test-peers: install WordPress, Synapse and OpenAI's libraries, and test the adapters and clients against them
test-peers: deps
	for install in .ci/peers/*/install; do $$install || exit; done
	$(TEST) -p 1 -tags peers ./test/peers/...

## test-compose: build the container image, and run the cluster of compose.yaml; needs a Docker engine on this machine
test-compose:
	$(TEST) -count=1 -tags docker -run 'TestCompose$$' ./deploy/packaging

## test-release: build the release of HEAD from a clone and from a source archive, and compare and inspect its files
test-release:
	$(TEST) -count=1 -timeout 60m -tags chaos -run 'TestRelease$$' ./deploy/packaging

## race: run the tests of make test-full with the race detector, except the files tagged !race
race:
	CGO_ENABLED=1 $(TEST) $(RACE) -timeout 90m $(UNIT)

## screenshots: save every page, light and dark, narrow and wide, in docs/images; git tracks those that the docs use
screenshots: deps build
	$(GO) test -count=1 -run 'TestEveryPageIsAccessible|TestManualPictures|TestBloggersFirstWeek|TestRuleBuilderInBrowser' ./test/contract -args -images $(CURDIR)/docs/images

## bench: run the benchmarks and the load generator
bench: build
	$(GO) test -run '^$$' -bench . -benchmem ./runtime/... ./plugins/... ./gateway/... ./actors/...
	./bin/ticketing bench $(BENCH)

## bench-peers: compare our plugin host with Extism, OPA and plain Go, and the plugin languages with each other; ROUNDS=10
bench-peers: deps
	$(GO) -C bench/peers test ./...
	cd bench/peers && $$($(GO) -C ../.. tool -n staticcheck) ./...
	./bench/peers/bench.sh

## compare-release: send the same requests to this build and to RELEASED=path/to/ticketing, and print the differences
compare-release:
	$(TEST) -count=1 -tags released -run TestSameAnswers -v ./test/contract -args -released "$(abspath $(RELEASED))"

## chaos: run make faults, then randomized kills, power losses and placement plans with SEEDS seeds
chaos: deps build faults
	CHAOS_SEEDS=$(SEEDS) CHAOS_SECONDS=$(CHAOS) CHAOS_ROUNDS=$(KILLS) $(TEST) -tags chaos,netns -timeout 0 \
		-run 'Chaos|Crash|PowerLoss|Kill' -v ./bench ./runtime/... ./actors/control/... ./node/... ./test/...
	$(TEST) -timeout 0 -run TestSequences ./test/model -rapid.seed 1 -rapid.checks $(SEQUENCES) -sample 8

## faults: run the process tests at full size, and the installation tests under systemd and Podman; needs root
faults: deps
	./.ci/installation/install
	$(TEST) -tags chaos -timeout 90m -p 1 -parallel 3 $(PROCESSES)
	$(TEST) -tags chaos -timeout 90m -count=1 ./test/installation

## soak: simulate two years of a quiet site on one node, and three months on three; needs Linux on amd64
soak:
	@test "$$($(GO) env GOOS)/$$($(GO) env GOARCH)" = linux/amd64 || { echo "make soak needs Linux on amd64"; exit 1; }
	$(TEST) -count=1 -timeout 3h -v -run 'TestTwoYears|TestThreeNodes' ./test/soak -long

## test-lag: run the tests of whole servers while events arrive late, to find races between services
test-lag: deps seaweedfs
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

include plugins/trainer/training.mk
