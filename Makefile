# What each target does stands above it. Tools are pinned in go.mod and run with `go tool`.
SHELL := /bin/bash
GO    ?= go
DATA  ?= data
SEEDS ?= 1000
CHAOS ?= 300
BENCH ?= --duration 15s

# Without paths in it, what was compiled and checked in one checkout serves every other.
export GOFLAGS := $(shell $(GO) env GOFLAGS) -trimpath

.PHONY: run cluster demo test check lint-api vulncheck bench bench-peers chaos faults rules toxicity build deps fuzz mutants same screenshots package

## build: the one binary, in bin/
build:
	$(GO) build -o bin/ticketing ./cmd/ticketing

## run: the main job, embedded: a server on http://127.0.0.1:8080
run: build
	TICKETING_OPERATOR_EMAIL=$${TICKETING_OPERATOR_EMAIL:-operator@example.org} \
	TICKETING_OPERATOR_PASSWORD=$${TICKETING_OPERATOR_PASSWORD:-correct-horse-battery} \
	./bin/ticketing serve --dev --data $(DATA)

## cluster: three nodes on this machine, until Ctrl-C; data and keys in cluster-data
cluster: build
	@./examples/cluster/run.sh

## demo: the real comments through the rules, with precision and recall
demo: build
	./bin/ticketing demo

## deps: what the tests need besides Go
deps:
	@./.ci/deps

## package: a .deb and a .tar.gz for this machine's architecture, in dist
package:
	mkdir -p dist && ./deploy/packaging/build.sh dist

# Tests that only other targets run are checked, too.
TAGS := chaos,netns,released,mutants

## check: format, vet, static analysis, linters of scripts
check: deps
	@test -z "$$(gofmt -l $$(git ls-files '*.go'))" || { gofmt -l $$(git ls-files '*.go'); echo "run gofmt"; exit 1; }
	$(GO) vet -tags $(TAGS) ./...
	$(GO) tool staticcheck -tags $(TAGS) ./...
	shellcheck $$(git grep -lE '^#!.*[/ ](ba)?sh$$')
	.ci/eslint/node_modules/.bin/eslint --config .ci/eslint/eslint.config.js .

## lint-api: the description of the API against an OpenAPI linter; needs Node.js (the rules that need none run with the tests)
lint-api: build
	./bin/ticketing openapi > bin/openapi.json
	REDOCLY_TELEMETRY=off npx --yes @redocly/cli@2.77.0 lint --config .ci/redocly.yaml bin/openapi.json

## vulncheck: report known vulnerabilities in the code that the binary uses; downloads Go's vulnerability database
vulncheck:
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./cmd/ticketing

## rules: rebuild the committed modules in C, with the compiler that they are of
rules: deps
	$(GO) run ./plugins/buildwasm

## toxicity: learn the model of the rule toxicity anew, DATA=… holds train.csv.gz and perspective-scores.csv; some three minutes. CROSS=1 counts
## false alarms about people anew before, which takes eight minutes more
toxicity:
	$(GO) run ./plugins/trainer/toxicity $(if $(CROSS),-cross) $(DATA) plugins/rules/toxicity

# Tests of clusters and kills: they drive processes, which the race detector does not watch.
ALONE   := ticketing/test/cluster ticketing/test/contract
# The packages whose tests take longest begin first, so that none of them is left alone at the end.
LONG    := ticketing/node ticketing/cmd/ticketing ticketing/gateway ticketing/deploy/packaging ticketing/plugins/meter \
           ticketing/runtime/replica ticketing/plugins/host
OTHERS   = $(LONG) $$($(GO) list ./... | grep -vFx $(ALONE:%=-e %))
# The race detector makes a test three to ten times as dear. make test lets it watch the packages whose goroutines share
# state, but for tests that are mostly bulk, and some tests of whole gateways and nodes. make race watches all.
SHARING := ./runtime/... ./actors/... ./plugins/host ./gateway/edge ./client
BULK    := PowerLoss Crash TestRebuild$$ PlacementChaos JoinMovesFew SendTables BadPieces TestSplit$$ EndedRowsGo \
           SentState LogStoreModel CompactInTurn Suggestions Bounded$$ StatsAreExact WhatIsRare EncodersWrite
WHOLE   := ./node ./node/rollout ./gateway
BUSY    := Stream TestEvent StalledReader WebhooksArrive CanaryIsGivenUp BacktestCancelled StopFlushes TripRestores
any      = "$$(echo '$(1)' | tr ' ' '|')"
# The race detector does not watch how wazero turns a module into machine code, which shares nothing with us.
WAZEVO  := github.com/tetratelabs/wazero/internal/engine/wazevo
RACE    := -race $(foreach p,frontend ssa backend/...,-gcflags=$(WAZEVO)/$(p)=-race=false)
# The integration server takes no result of an earlier run.
TEST     = $(GO) test -vet=off -timeout 30m $(if $(CI),-count=1)
PARTS   := test-processes test-meanwhile test-plain test-race
.PHONY: race $(PARTS)

test race faults $(PARTS): export GORACE = atexit_sleep_ms=0
# What is packaged is built without cgo, which the race detector needs; so every library is compiled twice and not three times.
test race faults $(PARTS): export CGO_ENABLED = 0
# What only debuggers read takes a quarter of the compiler's time.
test race faults $(PARTS): export GOFLAGS := $(GOFLAGS) -gcflags=ticketing/...=-dwarf=false
# Tests and checkers collect garbage as seldom as the server does.
test race faults $(PARTS): export GOGC = 220

## test: the checks and the tests, two parts at a time
test:
	@$(MAKE) --no-print-directory -j2 deps build
	@$(MAKE) --no-print-directory -j2 test-processes test-meanwhile
	@$(MAKE) --no-print-directory -j2 test-plain test-race

test-processes:
	$(TEST) -p 1 -parallel 3 $(ALONE)

# What has no clock to keep gets the processors while those wait: the checks, and compiling the other tests.
test-meanwhile:
	nice -n 19 $(MAKE) check
	nice -n 19 $(GO) list -export -test $(OTHERS) >/dev/null
	CGO_ENABLED=1 nice -n 19 $(GO) list $(RACE) -export -test $(SHARING) $(WHOLE) >/dev/null

test-plain:
	$(TEST) $(OTHERS)

test-race:
	CGO_ENABLED=1 $(TEST) $(RACE) -p 1 -short -skip $(call any,$(BULK)) $(SHARING)
	CGO_ENABLED=1 $(TEST) $(RACE) -p 1 -run $(call any,$(BUSY)) $(WHOLE)

## race: all other packages than those of test-processes, whole, with the race detector
race: deps
	CGO_ENABLED=1 $(TEST) $(RACE) $(OTHERS)

## screenshots: pictures of every page, light and dark, narrow and wide, in docs/images, of which git keeps those that the docs show
screenshots: deps build
	$(GO) test -count=1 -run TestEveryPageIsAccessible ./test/contract -args -images $(CURDIR)/docs/images

## bench: speed, in one run on this machine
bench: build
	$(GO) test -run '^$$' -bench . -benchmem ./runtime/... ./plugins/... ./gateway/... ./actors/...
	./bin/ticketing bench $(BENCH)

## bench-peers: our rule host beside Extism, OPA and plain Go, the same rule in one run, as medians and ratios; ROUNDS=10
bench-peers:
	$(GO) -C bench/peers test ./...
	cd bench/peers && $$($(GO) -C ../.. tool -n staticcheck) ./...
	./bench/peers/bench.sh

## same: asks another binary and this one for everything that there is, and prints where the answers differ; RELEASED=path/of/ticketing
same:
	$(GO) test -count=1 -tags released -timeout 30m -run TestSameAnswers -v ./test/contract -args -released "$(abspath $(RELEASED))"

## chaos: kills, power losses and plans of placement, SEEDS of them
chaos: deps build faults
	CHAOS_SEEDS=$(SEEDS) CHAOS_SECONDS=$(CHAOS) CHAOS_ROUNDS=20 $(GO) test -tags chaos,netns -timeout 0 -run 'Chaos|Crash|PowerLoss|Kill' -v ./runtime/... ./actors/control/... ./internal/...

## faults: every test of processes at its full size, also those that make test leaves out; make chaos begins with it
faults: deps
	$(TEST) -tags chaos -p 1 -parallel 3 $(ALONE)

## mutants: break every invariant on purpose; a test must turn red each time
mutants:
	$(GO) run ./test/mutation
	$(GO) test -tags mutants -timeout 20m -run TestCheckersTurnRed ./test/simulation

## fuzz: every parser of foreign bytes, 30 s each
fuzz:
	@for p in $$($(GO) list ./...); do for f in $$($(GO) test -list '^Fuzz' $$p | grep '^Fuzz'); do \
	echo "$$p $$f"; $(GO) test -run '^$$' -fuzz "^$$f$$" -fuzztime 30s -fuzzminimizetime 100x $$p || exit 1; done; done
