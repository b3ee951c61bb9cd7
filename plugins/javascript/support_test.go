package javascript_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
	"ticketing/test/testutil/hosttest"
)

const plainManifest = `{"name": "test", "abi": "ticketing/1"}`

func build(t testing.TB, p domain.ScriptProject) []byte {
	t.Helper()
	p.Manifest = cmp.Or(p.Manifest, plainManifest)
	module, err := authoring.BuildScript(p)
	if err != nil {
		t.Fatal(err)
	}
	return module
}

// newHost returns a host with the default limits, except for the time, which depends on the machine.
func newHost(t testing.TB, module []byte) *host.Host {
	slow := domain.RuleLimits{WallMicros: 60_000_000, InitMicros: 60_000_000}
	h := host.New(hosttest.NewSource(module), host.Options{Usual: slow, Most: slow})
	t.Cleanup(h.Close)
	return h
}

// A runner evaluates items with one module.
type runner struct {
	host  *host.Host
	judge domain.Judge
	state *memstate.State
}

func start(t testing.TB, p domain.ScriptProject) runner {
	t.Helper()
	return startModule(t, build(t, p), p.Config)
}

func startModule(t testing.TB, module []byte, config string) runner {
	t.Helper()
	h := newHost(t, module)
	j, err := h.Open(t.Context(), ruleSet(module, config))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(j.Close)
	return runner{h, j, memstate.New()}
}

func ruleSet(module []byte, config string) domain.RuleSet {
	return domain.RuleSet{Rules: []domain.Rule{{Name: "test", Active: domain.DigestOf(module), Config: []byte(config)}}}
}

func comment(text string) *domain.Item {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	return &domain.Item{Kind: domain.KindComment, ID: domain.NewID(1, at, 1), Rev: 1, Post: domain.NewID(1, at, 2),
		Text: text, Author: domain.Author{ID: domain.NewID(1, at, 3), Name: "Ann"}, AuthorAge: 1 << 40, At: at}
}

func (r runner) evaluate(item *domain.Item) domain.RuleOutcome {
	o := r.judge.Judge(item, r.state).Outcomes[0]
	r.state.Settle()
	return o
}

func (r runner) run(text string) domain.RuleOutcome { return r.evaluate(comment(text)) }

// log returns the rule's last log line.
func (r runner) log() string {
	var text strings.Builder
	for _, line := range r.host.Logs("test", 1) {
		text.WriteString(line.Text)
	}
	return text.String()
}
