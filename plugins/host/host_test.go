package host_test

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/test/testutil/hosttest"
)

var noon = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func trusted(name string, module []byte, config string) domain.Rule {
	return domain.Rule{Name: name, Active: domain.DigestOf(module), Version: "v1", Trusted: true,
		Config: []byte(config)}
}

func uploaded(name string, module []byte, config string) domain.Rule {
	r := trusted(name, module, config)
	r.Trusted = false
	return r
}

func ruleSet(generation uint64, rules ...domain.Rule) domain.RuleSet {
	return domain.RuleSet{Generation: generation, Rules: rules}
}

// newHost returns a host with generous time limits, because the machine may be busy and most tests do not test
// deadlines.
func newHost(t testing.TB, modules ...[]byte) *host.Host {
	return hostWith(t, host.Options{}, modules...)
}

// hostWith returns a host with no deadlines except those in opts. Only tests of deadlines should set any.
func hostWith(t testing.TB, opts host.Options, modules ...[]byte) *host.Host {
	t.Helper()
	if _, ok := t.(*testing.T); ok { // benchmarks must include compilation
		opts.CodeCache = sharedCode
	}
	h := host.NewUntimed(hosttest.NewSource(modules...), opts)
	t.Cleanup(h.Close)
	return h
}

// limitsOf returns time limits for a call and for initialization. Zero leaves a limit unset.
func limitsOf(eval, start time.Duration) domain.RuleLimits {
	return domain.RuleLimits{WallMicros: uint32(eval.Microseconds()), InitMicros: uint32(start.Microseconds())}
}

// open loads the rules and modules into a new host, and returns its Judge.
func open(t testing.TB, rules []domain.Rule, modules ...[]byte) domain.Judge {
	t.Helper()
	return openIn(t, newHost(t, modules...), ruleSet(1, rules...))
}

func openIn(t testing.TB, h *host.Host, set domain.RuleSet) domain.Judge {
	t.Helper()
	if err := h.Prepare(t.Context(), set); err != nil {
		t.Fatal(err)
	}
	j, err := h.Open(t.Context(), set)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(j.Close)
	return j
}

func comment(text string) *domain.Item {
	return &domain.Item{
		Kind: domain.KindComment, ID: domain.NewID(3, noon, 7), Rev: 1, Post: domain.NewID(3, noon, 8), Text: text,
		Author: domain.Author{ID: domain.NewID(1, noon, 9), Name: "Ann"}, AuthorAge: 1000, At: noon,
	}
}

// by returns a comment by the author with the given number.
func by(author int, text string) *domain.Item {
	item := comment(text)
	item.Author.ID = domain.NewID(1, noon, uint64(author))
	return item
}

// titled returns a comment with a title, from which some test plugins read their instructions.
func titled(title, text string) *domain.Item {
	item := comment(text)
	item.Title = title
	return item
}

// one evaluates an item and returns the outcome of the only rule.
func one(t testing.TB, j domain.Judge, item *domain.Item, state domain.RuleState) domain.RuleOutcome {
	t.Helper()
	o := j.Judge(item, state).Outcomes
	if len(o) != 1 {
		t.Fatalf("%d outcomes, want 1", len(o))
	}
	return o[0]
}
