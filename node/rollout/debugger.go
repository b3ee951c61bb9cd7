package rollout

import (
	"context"
	"path"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// Debugger helps the author of a rule to understand a past decision. It stores nothing.
type Debugger struct {
	rules *Controller
	host  *host.Host
}

// NewDebugger returns a node's debugger.
func NewDebugger(c *Controller, h *host.Host) *Debugger { return &Debugger{c, h} }

// Test returns a golden test with the input that a rule had in a decision. Without a rule, the test has only the
// item and the scores, for code that did not take part.
func (d *Debugger) Test(ctx context.Context, decision domain.ID, rule string,
	keepIdentifiers bool) (domain.DecisionTest, error) {
	in, err := d.input(ctx, decision, rule)
	if err != nil {
		return domain.DecisionTest{}, domain.Wrap("rollout.DecisionTest", err)
	}

	var t domain.DecisionTest
	if rule == "" {
		t, err = host.ItemTest(in, keepIdentifiers)
	} else {
		t, err = d.host.Reproduce(ctx, in, keepIdentifiers)
	}

	// The name has no decision ID, which would lead back to the author.
	t.Test.Name = in.Item.Kind.String() + " from " + in.Item.At.UTC().Format(time.DateOnly)
	return t, domain.Wrap("rollout.DecisionTest", err)
}

// FailureLog returns the log of the version whose failure made a rule fall back. It is empty if the rule's history no
// longer has that version.
func (d *Debugger) FailureLog(ctx context.Context, decision domain.ID, rule string) ([]domain.RuleLog, error) {
	in, err := d.input(ctx, decision, rule)
	if err != nil || in.Failed == nil {
		return nil, domain.Wrap("rollout.FailureLog", err)
	}
	return d.host.FailureLog(ctx, in)
}

func (d *Debugger) input(ctx context.Context, decision domain.ID, rule string) (*domain.RuleInput, error) {
	r, err := d.rules.moderation.Reconstruct(ctx, decision)
	if err != nil {
		return nil, err
	}
	defer r.Close()

	i := slices.IndexFunc(r.Decision.Rules, func(o domain.RuleOutcome) bool { return o.Rule == rule && o.IsPlugin() })
	switch {
	case r.Note != "" && (rule != "" || r.Item.ID.IsZero()):
		return nil, domain.Errorf(domain.Conflict, "%s", r.Note)
	case r.Nameless:
		return nil, domain.Errorf(domain.Conflict, "The author's account was deleted, so their data cannot be copied.")
	case rule == "":
		return &domain.RuleInput{Item: r.Item, Outcomes: r.Decision.Rules}, nil
	case i < 0:
		return nil, domain.Errorf(domain.NotFound, "The decision has no outcome of a plugin with this name.")
	}

	in, err := r.Input(ctx, i)
	if err == nil && in.Outcome.FellBack != "" {
		in.Failed, err = d.failedVersion(ctx, &r.Decision, rule)
	}
	return in, err
}

// failedVersion returns the version that ran first in a decision, or nil. The decision names only the fallback.
func (d *Debugger) failedVersion(ctx context.Context, decision *domain.Decision,
	rule string) (*domain.Candidate, error) {
	space, name := path.Split(rule)
	revisions, err := NewEditor(NewSpaces(d.rules)).Revisions(ctx, strings.TrimSuffix(space, "/"), name)
	if err != nil {
		return nil, err
	}

	i := slices.IndexFunc(revisions, func(r domain.RuleRevision) bool { // newest first
		if space != "" { // a decision has only the generation of the server's rules
			return !r.At.After(decision.At)
		}
		return r.Generation <= decision.Generation
	})
	if i < 0 || revisions[i].Digest.IsZero() {
		return nil, nil
	}

	r := &revisions[i]
	if r.Canary != nil && r.Canary.Chosen(rule, decision.Author) {
		return r.Canary, nil
	}
	return &domain.Candidate{Digest: r.Digest, Version: r.Version, Config: r.Config}, nil
}
