package host

import (
	"context"
	"reflect"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/words"
)

// Reproduce turns a rule's recorded input into a golden test without a name. It replaces each of the identifiers in
// turn, and undoes the replacement if the verdict changes. With keepIdentifiers, it replaces none.
func (h *Host) Reproduce(ctx context.Context, in *domain.RuleInput, keepIdentifiers bool) (domain.DecisionTest, error) {
	const op = "host.Reproduce"
	out := domain.DecisionTest{Outcome: firstAttempt(in)}
	r := &reproduction{in: in}
	defer r.close()
	if err := r.open(ctx, h); err != nil {
		return out, domain.Wrap(op, err)
	}

	out.Test = r.settings
	out.Test.Item = ruleitem.Describe(&in.Item)
	if r.tested.runner.readsOutcomes() {
		addOutcomes(&out.Test.Item, in.Outcomes)
	}
	if err := checkDescribed(&out.Test.Item); err != nil {
		return out, err
	}

	verdict, err := r.run(ctx, &out.Test)
	if err != nil {
		return out, domain.Wrap(op, err)
	}
	out.Reproduced = sameVerdict(&verdict, &out.Outcome)

	replaceIdentifiers(&out, func(next *domain.GoldenTest) bool {
		return !keepIdentifiers && r.gives(ctx, next, &verdict)
	})
	return out, domain.Wrap(op, ctx.Err())
}

// ItemTest is like [Host.Reproduce], but for no particular rule. It replaces all identifiers or none.
func ItemTest(in *domain.RuleInput, keepIdentifiers bool) (domain.DecisionTest, error) {
	var out domain.DecisionTest
	out.Test.Item = ruleitem.Describe(&in.Item)
	addOutcomes(&out.Test.Item, in.Outcomes)
	replaceIdentifiers(&out, func(*domain.GoldenTest) bool { return !keepIdentifiers })
	return out, checkDescribed(&out.Test.Item)
}

func checkDescribed(item *domain.TestItem) error {
	if p := ruleitem.Check(item); p != nil {
		return domain.Errorf(domain.Conflict, "A test cannot describe this item: %s: %s.", p.Path, p.Message)
	}
	return nil
}

// replaceIdentifiers replaces each identifier in out.Test, if accept agrees to the result. accept may adapt its state.
func replaceIdentifiers(out *domain.DecisionTest, accept func(next *domain.GoldenTest) bool) {
	for _, identifier := range ruleitem.Identifiers() {
		next := out.Test
		identifier.Replace(&next.Item)
		switch {
		case reflect.DeepEqual(next.Item, out.Test.Item):
		case accept(&next):
			out.Test = next
			out.Replaced = append(out.Replaced, identifier.Name)
		default:
			out.Kept = append(out.Kept, identifier.Name)
		}
	}
}

// FailureLog runs in.Failed, the version whose failure caused a fallback, and returns its log. Evidence has only the
// fallback's reads, so the version finds only those in its state.
func (h *Host) FailureLog(ctx context.Context, in *domain.RuleInput) ([]domain.RuleLog, error) {
	r := &reproduction{in: in}
	defer r.close()
	if err := r.open(ctx, h); err != nil {
		return nil, domain.Wrap("host.FailureLog", err)
	}

	var lines []domain.RuleLog
	r.tested.runner.call.log = func(l domain.RuleLog) {
		l.Rule = in.Outcome.Rule
		l.Version = in.Failed.Version
		lines = append(lines, l)
	}

	test := domain.GoldenTest{Item: ruleitem.Describe(&in.Item)}
	addOutcomes(&test.Item, in.Outcomes)
	_, err := r.run(ctx, &test)
	return lines, domain.Wrap("host.FailureLog", err)
}

// firstAttempt returns the outcome of the version that ran first, as far as it is known.
func firstAttempt(in *domain.RuleInput) domain.RuleOutcome {
	if in.Outcome.FellBack == "" {
		return in.Outcome
	}

	o := domain.RuleOutcome{Rule: in.Outcome.Rule, Failure: in.Outcome.FellBack, Limits: in.Outcome.Limits}
	if in.Failed != nil {
		o.Version = in.Failed.Version
		o.Digest = in.Failed.Digest
	}
	return o
}

// A reproduction runs candidates for a golden test with the versions of a past decision.
type reproduction struct {
	in       *domain.RuleInput
	recorded *judge            // the version whose reads are recorded
	failed   *judge            // keeps in.Failed loaded; may be nil
	tested   *standaloneRunner // the version that ran first, set up as for a golden test
	settings domain.GoldenTest // its configuration and lists
}

func (r *reproduction) open(ctx context.Context, h *Host) (err error) {
	in := r.in
	v := max(words.Version(in.Outcome.Words), words.Oldest)
	if v > words.Newest {
		return domain.Errorf(domain.Conflict, newerRelease)
	}
	if r.recorded, err = h.openAsRecorded(ctx, &in.Outcome, in.Config, v); err != nil {
		return err
	}

	first := r.recorded
	config := in.Config
	if in.Failed != nil {
		config = in.Failed.Config
		if r.failed, err = h.openAsRecorded(ctx, new(firstAttempt(in)), config, v); err != nil {
			return err
		}
		first = r.failed
	}

	tested := &testedVersion{version: first.rules[0].active.loaded.version, words: words.Newest}
	if r.settings, err = h.portableSettings(ctx, tested.admittedModule, config, in); err != nil {
		return err
	}
	if r.tested, err = h.newGoldenRunner(tested, &r.settings); err != nil {
		return err
	}
	r.tested.runner.call.log = func(domain.RuleLog) {}
	return nil
}

func (r *reproduction) close() {
	if r.tested != nil {
		r.tested.close()
	}
	if r.failed != nil {
		r.failed.Close()
	}
	if r.recorded != nil {
		r.recorded.Close()
	}
}

// run gives a test the recorded state, under the keys that follow from its item, and returns its outcome.
func (r *reproduction) run(ctx context.Context, test *domain.GoldenTest) (domain.RuleOutcome, error) {
	test.Item.State = r.stateFor(ruleitem.Build(&test.Item))

	fuel := goldenFuelFor(r.tested.runner.loaded.version.manifest)
	fault, err := r.tested.runGoldenCase(ctx, test, &fuel)
	if fault != nil {
		return domain.RuleOutcome{Failure: failedStart}, nil
	}
	return r.tested.outcome, err
}

// gives reports whether a test is valid and has the verdict.
func (r *reproduction) gives(ctx context.Context, test *domain.GoldenTest, verdict *domain.RuleOutcome) bool {
	if ctx.Err() != nil || ruleitem.Check(&test.Item) != nil {
		return false
	}
	o, err := r.run(ctx, test)
	return err == nil && sameVerdict(&o, verdict)
}

// sameVerdict ignores scores and messages, which can change with any word of the text or quote the author's name.
func sameVerdict(a, b *domain.RuleOutcome) bool {
	if a.Failure != "" || b.Failure != "" {
		return a.Failure == b.Failure
	}
	return a.Action == b.Action && a.Abstain == b.Abstain && a.Code == b.Code && slices.Equal(a.Sure(), b.Sure()) &&
		(a.Effects == nil) == (b.Effects == nil) &&
		slices.EqualFunc(a.Matches, b.Matches, func(a, b domain.RuleMatch) bool { return a.Name == b.Name })
}

// addOutcomes gives a test item the scores and labels of other rules.
func addOutcomes(t *domain.TestItem, outcomes []domain.RuleOutcome) {
	t.Scores = map[string]float64{}
	t.PluginLabels = map[string]map[string]float64{}
	for i := range outcomes {
		o := &outcomes[i]
		if !conditions.Answered(o) {
			continue
		}

		plugin := conditions.PluginOf(o)
		t.Scores[plugin] = max(t.Scores[plugin], ruleitem.Percent(o.Score))
		if len(o.Labels) > 0 && t.PluginLabels[plugin] == nil {
			t.PluginLabels[plugin] = map[string]float64{}
		}
		labels := t.PluginLabels[plugin]
		for n, label := range o.Labels {
			labels[label] = max(labels[label], ruleitem.Percent(conditions.LabelScore(o, n)))
		}
	}
}
