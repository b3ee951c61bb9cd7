package host

import (
	"context"
	"regexp"
	"slices"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/words"
)

// ReproduceWith is like [Host.Reproduce] for a module that need not have taken part in the decision. The candidates are
// tests with the real identifiers. It takes the first on which the module fails, or else the last with which it starts.
// The result has this module's outcome, and the identifiers on which that depends.
func (h *Host) ReproduceWith(ctx context.Context, wasm []byte, candidates []domain.GoldenTest,
	keepIdentifiers bool) (domain.DecisionTest, error) {
	v, err := h.buildVersion(ctx, versionKey{digest: domain.DigestOf(wasm)}, wasm)
	if err != nil {
		return domain.DecisionTest{}, err
	}
	defer v.close()
	tested := &testedVersion{version: v, words: words.Newest}
	defer tested.closeSpare()

	var out domain.DecisionTest
	var original *Trial
	for _, test := range candidates {
		test.Lists = v.usedLists(&test)
		var trial *Trial
		if trial, err = h.runCandidate(ctx, tested, &test); err != nil {
			continue
		}
		original = trial
		out = domain.DecisionTest{Test: test, Outcome: trial.Outcome, Reproduced: true}
		if trial.Outcome.Failure != "" {
			break
		}
	}
	if original == nil {
		return out, err
	}

	reproduces := func(test *domain.GoldenTest) bool {
		trial, err := h.runCandidate(ctx, tested, test)
		return err == nil && sameVerdict(&trial.Outcome, &original.Outcome) &&
			slices.Equal(trial.failurePlaces(), original.failurePlaces())
	}

	unscored := out.Test
	unscored.Item.Scores = nil
	unscored.Item.PluginLabels = nil
	if reproduces(&unscored) {
		out.Test = unscored
	}

	replaceIdentifiers(&out, func(next *domain.GoldenTest) bool {
		next.Item.State = ruleitem.RenameState(&out.Test.Item, &next.Item)
		return !keepIdentifiers && reproduces(next)
	})
	return out, ctx.Err()
}

// runCandidate runs a test that expects no particular verdict. It returns an error if the rule never gets the item.
func (h *Host) runCandidate(ctx context.Context, v *testedVersion, test *domain.GoldenTest) (*Trial, error) {
	if err := checkDescribed(&test.Item); err != nil {
		return nil, err
	}

	var t Trial
	if err := h.runOnFreshInstance(ctx, v, test, &t, new(goldenFuelFor(v.manifest))); err != nil {
		return nil, err
	}
	if t.Fault != nil && t.Outcome.Failure == "" {
		return nil, invalid("%s", t.Fault.Got)
	}
	return &t, nil
}

// usedLists returns the lists of a test that its configuration refers to.
func (a *admittedModule) usedLists(test *domain.GoldenTest) map[string][]string {
	used := map[string][]string{}
	for _, ref := range a.listRefs(test.Config) {
		if entries, ok := test.Lists[ref.List]; ok {
			used[ref.List] = entries
		}
	}
	return used
}

var sourcePlace = regexp.MustCompile(`\w+\.[a-z]+:\d+(:\d+)?`)

// failurePlaces returns the source positions in the log of a failed call. They tell two exceptions apart, which
// messages cannot, because those can quote an identifier.
func (t *Trial) failurePlaces() (places []string) {
	if t.Outcome.Failure == "" {
		return nil
	}
	for _, line := range t.Log {
		places = append(places, sourcePlace.FindAllString(line.Text, -1)...)
	}
	return places
}
