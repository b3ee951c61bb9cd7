package host

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/words"
	"ticketing/plugins/golden"
	"ticketing/plugins/javascript"
)

// maxTrialLogLines limits the log of a golden test. The first lines are kept, because a crashing runtime prints the
// cause first and then a long stack trace.
const maxTrialLogLines = 20

// wantStart is what a golden test expected if its instance did not start.
const wantStart = "a module that starts"

// A Trial is the result of a golden test. Outcome, Took and Log come from the run on a fresh instance.
type Trial struct {
	Case    string
	Fault   *domain.GoldenFault // nil if the test passed
	Outcome domain.RuleOutcome  // the outcome for the test's last item
	Took    time.Duration       // the time spent on the last item
	// Used is the fuel for the last item in the final run on a shared instance, or 0 if there was no such run.
	Used   uint64
	Log    []domain.RuleLog // the first lines, up to 20
	Denied []string         // fields that the rule requested but its manifest does not declare

	Remembers bool // the test failed because its outcome changed on a shared instance
}

// Golden runs a module's golden tests. Each test runs on a fresh instance, and if it passes, twice more on a shared
// one. Every run starts with the test's rule state. A test fails if its outcome changes on the shared instance, because
// the rule's decisions could then not be replayed. Only the fuel may differ. A module without tests is started once,
// and is allowed to reject the empty configuration.
func (h *Host) Golden(ctx context.Context, d domain.Digest) ([]Trial, error) {
	const op = "host.Golden"
	wasm, err := h.fetch(ctx, d)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}
	trials, err := h.runGolden(ctx, d, wasm, words.Newest)
	return trials, domain.Wrap(op, err)
}

// runGolden compiles a module and tests it as Golden describes.
func (h *Host) runGolden(ctx context.Context, d domain.Digest, wasm []byte, matching words.Version) ([]Trial, error) {
	v, err := h.buildVersion(ctx, versionKey{digest: d}, wasm)
	if err != nil {
		return nil, err
	}
	defer v.close()
	done := h.takeMemoryTurn(v)
	defer done()

	if len(v.golden) == 0 {
		return nil, h.checkStarts(v)
	}
	if javascript.IsScript(v.manifest) { // a syntax error is the module's fault, and not that of each test
		if err := h.checkStarts(v); err != nil {
			return nil, err
		}
	}
	return h.runTrials(ctx, v, matching, goldenFuelFor(v.manifest))
}

// runTrials runs a version's golden tests on fresh instances, and then the passing ones on one shared instance per
// configuration. It returns Invalid, and no trials, if together they need more than fuelLeft.
func (h *Host) runTrials(ctx context.Context, tested *version, matching words.Version,
	fuelLeft uint64) ([]Trial, error) {
	v := &testedVersion{version: tested, words: matching}
	defer v.closeSpare()
	trials := make([]Trial, len(v.golden))
	for i := range v.golden {
		if err := h.runOnFreshInstance(ctx, v, &v.golden[i], &trials[i], &fuelLeft); err != nil {
			return nil, err
		}
	}

	for i := range v.golden {
		first := &v.golden[i]
		if slices.ContainsFunc(v.golden[:i], func(g domain.GoldenTest) bool { return sameSettings(&g, first) }) {
			continue
		}
		if err := h.rerunOnSharedInstance(ctx, v, first, trials, &fuelLeft); err != nil {
			return nil, err
		}
	}
	return trials, nil
}

// sameSettings reports whether two tests can share an instance.
func sameSettings(a, b *domain.GoldenTest) bool {
	return bytes.Equal(a.Config, b.Config) && maps.EqualFunc(a.Lists, b.Lists, slices.Equal)
}

// runOnFreshInstance runs a golden test on its own instance, and stores the result in t. A failing test is not an
// error: errors mean that the whole suite must stop.
func (h *Host) runOnFreshInstance(ctx context.Context, v *testedVersion, g *domain.GoldenTest, t *Trial,
	fuelLeft *uint64) error {
	t.Case = g.Name
	s, err := h.newGoldenRunner(v, g)
	if err != nil {
		t.setFault(&domain.GoldenFault{Want: "a valid configuration", Got: userMessage(err)})
		return nil
	}
	defer v.closeRunner(s)

	hostLog := s.runner.call.log
	s.runner.call.log = func(l domain.RuleLog) {
		hostLog(l)
		if len(t.Log) < maxTrialLogLines {
			t.Log = append(t.Log, l)
		}
	}
	fault, err := s.runGoldenCase(ctx, g, fuelLeft)
	t.Outcome = s.outcome
	t.Took = s.took
	t.Denied = s.denied.Words()
	if err == nil && fault == nil {
		fault = golden.Compare(&t.Outcome, &g.Want)
	}
	t.setFault(fault)
	explainScriptFailure(v.manifest, t)
	if t.Fault != nil && (t.Outcome.Failure != "" || t.Fault.Want == wantStart) {
		t.Fault.Got = s.runner.call.withNextStep(t.Fault.Got)
	}
	return err
}

// rerunOnSharedInstance detects guests that carry data from one item to the next. It runs the passing tests of one
// configuration in two rounds on one instance, so that each runs after all others and after itself, and fails those
// whose outcome changes.
func (h *Host) rerunOnSharedInstance(ctx context.Context, v *testedVersion, first *domain.GoldenTest, trials []Trial,
	fuelLeft *uint64) error {
	s, err := h.newGoldenRunner(v, first)
	if err != nil {
		return nil // these tests have already failed with this error
	}
	defer v.closeRunner(s)

	for n := range 2 * len(trials) {
		t := &trials[n%len(trials)]
		g := &v.golden[n%len(trials)]
		if t.Fault != nil || !sameSettings(g, first) {
			continue
		}
		fault, err := s.runGoldenCase(ctx, g, fuelLeft)
		if err != nil {
			return err
		}
		t.Used = s.outcome.Fuel
		if fault == nil && s.outcome.Failure != failedDeadline { // deadlines depend on the machine
			fault = golden.Differ(&t.Outcome, &s.outcome)
			t.Remembers = fault != nil
		}
		t.setFault(fault)
	}
	return nil
}

// setFault marks the test as failed, unless f is nil.
func (t *Trial) setFault(f *domain.GoldenFault) {
	if f != nil {
		f.Case = t.Case
		t.Fault = f
	}
}

// A testedVersion is a version under test. It caches the last compiled configuration, which the next test usually
// shares.
type testedVersion struct {
	*version
	words    words.Version
	config   []byte
	compiled *compiledConfig
	spare    *instance // started with config; see closeRunner
}

// newGoldenRunner returns a runner for the golden tests that have the settings of g, or an error if those are
// invalid. The caller must close the runner.
func (h *Host) newGoldenRunner(v *testedVersion, g *domain.GoldenTest) (*standaloneRunner, error) {
	config, lists, err := v.pinTestLists(g)
	if err != nil {
		return nil, err
	}

	if v.compiled == nil || !bytes.Equal(v.config, config) {
		inlined, err := lists.inline(config)
		if err != nil {
			return nil, err
		}

		compiled, err := compileConfig(v.words, inlined)
		if err == nil {
			compiled.foldLetters = foldsLetters(v.manifest.Config, config, v.words)
			err = compiled.compileRules(v.admittedModule, v.words, config, lists.fetch)
		}
		if err == nil {
			err = checkSchema(v.schema, config)
		}
		if err != nil {
			return nil, err
		}
		v.closeSpare()
		v.config = config
		v.compiled = compiled
	}

	rule := domain.Rule{
		Name:    v.manifest.Name,
		Version: v.manifest.Version,
		Active:  v.key.digest,
		Config:  config,
		Limits:  TestLimits(v.manifest),
	}
	l := &loadedRule{key: ruleKey{v.key, domain.DigestOf(config), v.words}, version: v.version, config: v.compiled}
	s := h.newStandaloneRunner(&rule, l)
	if v.spare != nil {
		s.runner.setInstance(&s.view, v.spare)
		v.spare = nil
	}
	return s, nil
}

// runGoldenCase evaluates the items of a golden test, starting with its rule state, and stops at the first failed
// call. The last outcome is left in s.outcome. It returns a fault if the instance does not start, and an error if ctx
// or fuelLeft runs out.
func (s *standaloneRunner) runGoldenCase(ctx context.Context, g *domain.GoldenTest,
	fuelLeft *uint64) (*domain.GoldenFault, error) {
	for item, state := range golden.NewState(s.runner.call.rule, g.Item.State).Play(ruleitem.Build(&g.Item)) {
		if err := ctx.Err(); err != nil {
			return nil, &domain.Error{Kind: domain.Unavailable, Msg: "The golden tests timed out.", Err: err}
		}

		// Starting the instance here preserves the error message, which evaluate would reduce to "cannot start".
		if s.runner.instance == nil {
			err := s.runner.startInstance(&s.view)
			if e := s.spendGoldenFuel(fuelLeft, s.runner.call.fuelUsed()); e != nil {
				return nil, e
			}
			if err != nil {
				return &domain.GoldenFault{Want: wantStart, Got: userMessage(err)}, nil
			}
		}

		if item.Event && !s.runner.loaded.seesEvents() {
			s.outcome = domain.RuleOutcome{}
			continue
		}

		s.evaluate(item, state.Outcomes, state.RuleState)
		if err := s.spendGoldenFuel(fuelLeft, s.outcome.Fuel); err != nil {
			return nil, err
		}
		if s.outcome.Failure != "" {
			break
		}
	}
	return nil, nil
}

// spendGoldenFuel deducts used from the fuel that all golden tests share. It returns Invalid if too little is left.
func (s *standaloneRunner) spendGoldenFuel(fuelLeft *uint64, used uint64) error {
	if used > *fuelLeft {
		return invalid("The golden tests use more than %d million units of fuel in total (each runs three times). "+
			"Use fewer or shorter items.", goldenFuelFor(s.runner.loaded.version.manifest)/1_000_000)
	}
	*fuelLeft -= used
	return nil
}

// userMessage returns the user-facing message of a domain error, or else the error's text.
func userMessage(err error) string {
	if e := new(domain.Error); errors.As(err, &e) && e.Msg != "" {
		return e.Msg
	}
	return err.Error()
}
