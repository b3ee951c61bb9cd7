# These targets train and evaluate the built-in classifiers. The Makefile includes this file, so paths are relative to
# the root of the repository.

### Training

# The public data sets are downloaded to REPOS.
REPOS    ?= bin/repositories
MODEL    ?= bin/model
DATASETS := PYTHONPATH=bin/python:plugins/trainer/corpus python3 -B
.PHONY: scorecard learning corpus spam model toxicity

bin/python:
	python3 -m pip install --quiet --target $@ pyyaml==6.0.5

## scorecard: measure the error rates on public data, and update the manual; MODEL= skips the local model and only prints
scorecard: build bin/python
	$(if $(MODEL),./bin/ticketing model download $(MODEL))
	$(DATASETS) plugins/trainer/scorecard/scorecard.py $(REPOS) bin/ticketing $(MODEL)

## scorecard-forums: measure only the forums of the scorecard, and update their tables
.PHONY: scorecard-forums
scorecard-forums: build bin/python
	$(DATASETS) plugins/trainer/scorecard/scorecard.py --forums --write $(REPOS) bin/ticketing

## scorecard-blocklist: measure what the WordPress comment blocklist adds to the default rules
.PHONY: scorecard-blocklist
scorecard-blocklist: build bin/python
	$(DATASETS) plugins/trainer/scorecard/wordpress_blocklist.py $(REPOS) bin/ticketing

## perspective: fit the Perspective API's scores to Google's scale, after a change to the toxicity rule or the model
.PHONY: perspective
perspective: build bin/python/numpy
	./bin/ticketing model download $(MODEL)
	$(DATASETS) plugins/trainer/scorecard/perspective_fit.py $(REPOS) bin/ticketing $(MODEL)

bin/python/numpy: | bin/python
	python3 -m pip install --quiet --target bin/python numpy==2.6.0

## learning: measure the error rates and the cost of learned policies in simulations; MODEL= skips the local model
SIMULATE := $(GO) test ./plugins/trainer/learning -timeout 0 -run '^$$' -sites $(CURDIR)/bin/sites
learning: build bin/python
	$(DATASETS) plugins/trainer/scorecard/learning_sites.py $(REPOS) bin/sites
	$(SIMULATE) -bench 'Cost|Sites/^[a-z]+$$'
	$(if $(MODEL),./bin/ticketing model download $(MODEL))
	$(if $(MODEL),$(SIMULATE) -bench 'Sites/^[a-z]+$$/queue' -model $(abspath $(MODEL)))

## teaching: measure the error rates of policies that are taught with 50 answers
.PHONY: teaching
teaching: bin/python
	$(DATASETS) plugins/trainer/scorecard/learning_topics.py $(REPOS) bin/sites
	nice $(SIMULATE) -benchtime 1x -bench Teaching/test

## corpus: merge the labeled text; DATA=… is the folder with the toxicity data
corpus: bin/python
	$(DATASETS) plugins/trainer/corpus/build.py $(DATA) $(REPOS) bin/corpus.csv.gz

## spam: retrain and evaluate the spam model (1 min); takes DATA and REPOS, like make corpus
spam: corpus
	pip download --quiet --no-deps --dest bin wordfreq==3.1.1
	$(GO) run ./plugins/trainer/spam/train bin/corpus.csv.gz bin/wordfreq-3.1.1-py3-none-any.whl
	$(MAKE) rules

## model: retrain the local model and write its card (30 min on 2 cores); takes DATA and REPOS, and needs micromamba
model: corpus
	./plugins/trainer/encoder/run.sh bin/corpus.csv.gz
	$(MAKE) scorecard

## toxicity: retrain the toxicity model and write its card; DATA=… is the folder with the labeled data. Needs pip
toxicity:
	pip download --quiet --no-deps --dest bin wordfreq==3.1.1
	git show 916abab:plugins/rules/toxicity/toxicity.wasm > bin/toxicity-released.wasm
	$(GO) run ./plugins/trainer/toxicity/train $(DATA) bin/wordfreq-3.1.1-py3-none-any.whl bin/toxicity-released.wasm \
		plugins/rules/toxicity

## ngrams: retrain the toxicity rule's n-gram models (2 min); takes REPOS, and needs pip and clang
.PHONY: ngrams
ngrams: bin/python-ngrams
	OMP_NUM_THREADS=1 PYTHONPATH=$<:plugins/trainer/corpus python3 -B plugins/trainer/ngrams/train_ngrams.py $(REPOS)
	$(MAKE) rules

bin/python-ngrams:
	python3 -m pip install --quiet --target $@ numpy==2.6.0 scipy==1.18.1 openpyxl==3.1.5 wasmtime==51.0.0
