# These targets format, generate and lint. The Makefile includes this file, so paths are relative to the root of the
# repository. Each part is a target of its own, so that one failure does not hide another.

### Formatters, generated files and linters

# LEAVE_OUT names parts that do not run. By default, these are the parts whose files are those of the last release.
LEAVE_OUT ?= $(shell .ci/unchanged-checks)
# $(call parts,PREFIX,NAMES) runs the targets PREFIX-NAME, and continues after a failure.
parts = $(MAKE) --no-print-directory --keep-going $(addprefix $(1)-,$(filter-out $(LEAVE_OUT),$(2)))

# Files that are not committed yet count, too.
files = $$(git grep --untracked -l '' -- $(1))

# vet and staticcheck also check the files behind these build tags.
TAGS           := chaos,netns,released,mutants,peers,docker
PYTHON_BIN     := .ci/python/env/bin
RUFF           := --no-cache --config .ci/python/pyproject.toml
PYTHON_SOURCES := examples/discourse/*.py examples/model-server/*.py .ci/llama/*.py plugins/trainer/corpus/*.py \
                  plugins/trainer/encoder/*.py plugins/trainer/ngrams/*.py plugins/trainer/scorecard/*.py \
                  internal/images/imaging/testdata/*.py
PYTHON_ALL      = $(PYTHON_SOURCES) $(call files,'client/python/*.py' 'test/peers/*.py' ':!*/types.py')
NODE_BIN       := .ci/eslint/node_modules/.bin
GENERATE_CLIENTS := set -o pipefail; $(GO) run ./cmd/ticketing openapi | node client/generate.mjs

.PHONY: fix verify check clients rules engine lint-api vulncheck
fix verify check: export GOGC = 400

deps-%:
	@.ci/deps $*

## fix: run every formatter and generator
fix:
	+@$(call parts,fix,generated other-languages)
	@echo "Read the diff before you commit it. A changed encoding or access table can be a fault."

fix-generated:
	+@$(call parts,fix,templ bundles lists abi clients gofmt)

# The generators write some of these files, so this target decides afterward which have changed.
fix-other-languages:
	+@$(call parts,fix,css python sdks php modules engine)

fix-templ:
	$(GO) tool templ fmt gateway
	$(GO) tool templ generate -path gateway

fix-bundles: deps-generators
	node gateway/editor/codemirror/build.mjs
	node gateway/widget/build.mjs

fix-lists:
	@$(QUICK) fix $(TEST) -p $(JOBS)

fix-abi:
	page=$$($(GO) run ./plugins/abi/gendoc) && echo "$$page" > docs/reference/plugin-abi.md

fix-clients clients: deps-generators
	$(GENERATE_CLIENTS)

fix-gofmt:
	@gofmt -l -w $(call files,'*.go')

fix-css: deps-css
	.ci/css/lint --fix

fix-python: deps-python
	$(PYTHON_BIN)/ruff check $(RUFF) --fix-only $(PYTHON_ALL)
	$(PYTHON_BIN)/ruff format $(RUFF) $(PYTHON_ALL)

fix-sdks: export PATH := $(CURDIR)/.ci/rust/bin:$(PATH)
fix-sdks: deps-sdks
	rustfmt --config-path .ci/rust $(call files,'*.rs')
	rustfmt --edition 2021 plugins/authoring/templates/rust/src/lib.rs.txt

# PHP_CodeSniffer 3 exits with 1 if it has fixed everything.
fix-php: deps-php
	phpcbf -q --standard=.ci/php/phpcs.xml $(call files,'*.php') || [ $$? = 1 ]

fix-modules rules: deps-c
	$(GO) run ./plugins/buildwasm

fix-engine engine: deps-c
	$(GO) run ./plugins/buildwasm engine

## verify: run gofmt, go vet, and every check of a list or a generated file; starts no server or browser
verify:
	+@$(call parts,verify,gofmt lists vet vet-arm64 templ-format templ editor widget clients modules engine)

verify-gofmt:
	@! gofmt -l $(call files,'*.go') 2>&1 | sed 's/\.go$$/& is not formatted; run make fix/' | grep .

verify-lists:
	@$(QUICK) verify $(TEST) -p $(JOBS)

verify-vet:
	$(GO) vet -tags $(TAGS) ./... $(GOFUN)

verify-vet-arm64:
	GOARCH=arm64 $(GO) vet ./internal/models/localmodel/encoder

verify-templ-format:
	@status=0; for file in $(call files,'*.templ'); do \
		$(GO) tool templ fmt -stdin-filepath $$file < $$file | diff -u $$file - || status=1; \
	done; exit $$status

verify-templ:
	$(GO) tool templ generate -check -path gateway

verify-editor: deps-generators
	node gateway/editor/codemirror/build.mjs --check

verify-widget: deps-generators
	node gateway/widget/build.mjs --check

verify-clients: deps-generators
	$(GENERATE_CLIENTS) --check

verify-modules: deps-c
	$(TEST) -run TestModulesMatchTheirSources ./plugins/buildwasm

verify-engine: deps-c
	$(TEST) -run TestEngineMatchesItsSource ./plugins/buildwasm

## check: run staticcheck, and the linters and type checkers of the other languages that differ from the last release
check:
	+@$(call parts,check,shell workflows javascript css python c sdks php go)

check-go:
	$(GO) tool staticcheck -tags $(TAGS) ./... $(GOFUN)

check-shell: deps-shell
	shellcheck $$(git grep --untracked -lE '^#!.*[/ ](ba)?sh$$')

check-workflows: deps-shell
	$(GO) tool -modfile=.ci/actionlint.mod actionlint .github/workflows/*.yml

check-javascript: deps-javascript
	$(NODE_BIN)/eslint --config .ci/eslint/eslint.config.js .
	$(NODE_BIN)/tsc -p .ci/eslint
	$(NODE_BIN)/tsc -p gateway/widget
	$(NODE_BIN)/tsc -p plugins/javascript
	$(NODE_BIN)/tsc -p client/typescript

check-css: deps-css
	.ci/css/lint

check-python: deps-python
	$(PYTHON_BIN)/ruff check $(RUFF) $(PYTHON_ALL)
	$(PYTHON_BIN)/ruff format $(RUFF) --check $(PYTHON_ALL)
	$(PYTHON_BIN)/mypy --config-file .ci/python/pyproject.toml $(PYTHON_SOURCES)
	$(PYTHON_BIN)/mypy --config-file .ci/python/pyproject.toml client/python/ticketing_client

check-c: deps-c
	.ci/c/lint

check-sdks: deps-sdks
	.ci/lint-sdks

check-php: deps-php
	.ci/php/lint
	.ci/php/check-types

## rules: rebuild only the committed Wasm modules from their C sources, with the pinned clang version
## engine: rebuild only the committed JavaScript engine from the pinned QuickJS release; needs cargo to download it
## clients: regenerate only the types of the Python and TypeScript clients from the OpenAPI description

## lint-api: lint the OpenAPI description with Redocly; needs Node.js
lint-api: build
	./bin/ticketing openapi > bin/openapi.json
	REDOCLY_TELEMETRY=off npx --yes @redocly/cli@2.77.0 lint --config .ci/redocly.yaml bin/openapi.json

## vulncheck: report known vulnerabilities in the code that the binary uses; downloads Go's vulnerability database
vulncheck:
	$(GO) run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./cmd/ticketing
