package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/test/testutil/hosttest"
)

// became waits until a version is in a state.
func became(t *testing.T, n *Node, d domain.Digest, want domain.VersionState) domain.PluginVersion {
	t.Helper()
	var v domain.PluginVersion
	for end := time.Now().Add(time.Minute); ; {
		all, err := n.rules.Plugins(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		states := map[string]domain.VersionState{}
		for _, v = range all {
			if v.Digest == d && v.State == want {
				return v
			}
			states[v.Name+" "+v.Version] = v.State
		}
		if time.Now().After(end) {
			t.Fatalf("never %s: %v", want, states)
		}
		n.pause(t.Context(), 20*time.Millisecond)
	}
}

// A node that stops in any state of an upload takes it to its end when it is back.
func TestInterruptedUploadIsTakenUp(t *testing.T) {
	fs := vfs.NewMem()
	n := openShards(t, fs, 1)
	modules := map[domain.VersionState][]byte{"": hosttest.ApproveAll, domain.VersionAdmitted: hosttest.RejectAll, domain.VersionCompiled: hosttest.HoldAll}
	for last, module := range modules {
		v, _, err := n.control.Register(t.Context(), domain.UploadPlugin{By: rollout.System, Name: "links", Module: module})
		if err != nil {
			t.Fatal(err)
		}
		for _, to := range []domain.VersionState{domain.VersionAdmitted, domain.VersionCompiled} {
			if last == "" || last == domain.VersionAdmitted && to == domain.VersionCompiled {
				break
			}
			if v, err = n.control.Step(t.Context(), control.Step{Name: "links", Digest: v.Digest, From: v.State, To: to}); err != nil {
				t.Fatal(err)
			}
		}
	}
	closeNode(t, n)
	n = openShards(t, fs, 1)
	for _, module := range modules {
		became(t, n, domain.DigestOf(module), domain.VersionProbed)
	}
}

// A breaker's word puts the version into quarantine, the last good one judges on every shard, and operators find a ticket.
func TestTripRestores(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 2)
	for _, module := range [][]byte{hosttest.ApproveAll, hosttest.Trap} {
		v, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: "links", Module: module})
		if err != nil || v.State != domain.VersionProbed {
			t.Fatalf("%+v %v", v, err)
		}
		if _, err := n.rules.SetRule(t.Context(), domain.SetRule{By: rollout.System, Name: "links", Active: v.Digest, IfMatch: domain.AnyMatch}); err != nil {
			t.Fatal(err)
		}
	}
	bad := domain.DigestOf(hosttest.Trap)
	for range 3 {
		n.rules.Trip(domain.RuleTrip{Rule: "links", Digest: bad, Role: "active", Cause: "trap"})
	}
	v := became(t, n, bad, domain.VersionQuarantined)
	if v.Trips != 1 {
		t.Errorf("%d quarantines", v.Trips)
	}
	became(t, n, domain.DigestOf(hosttest.ApproveAll), domain.VersionActive)
	set, err := n.rules.RuleSet(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for i := range 2 {
		for g := uint64(0); g < set.Generation; n.pause(t.Context(), 5*time.Millisecond) {
			if g, err = n.moderation.Generation(t.Context(), i, 2); err != nil {
				t.Fatal(err)
			}
		}
	}
	for end := time.Now().Add(time.Minute); ; n.pause(t.Context(), 20*time.Millisecond) {
		found, err := n.query.Tickets(t.Context(), domain.TicketFilter{Kind: domain.TicketRule, State: domain.TicketOpen}, domain.Page{Limit: 10})
		if err != nil {
			t.Fatal(err)
		}
		if len(found.Tickets) == 1 && found.Tickets[0].Rule == "links" {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("no ticket: %+v", found)
		}
	}
}

// fullEngine has no room for another set.
type fullEngine struct{ domain.RuleEngine }

func (fullEngine) Prepare(context.Context, domain.RuleSet) error { return errors.New("no room") }

// However a suspended rule comes back, all nodes have prepared it before: one that was started meanwhile has never loaded it. A rule that cannot be
// prepared does not come back.
func TestSuspendedRuleIsPrepared(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 1)
	v, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: "fresh", Module: hosttest.HoldAll})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := n.rules.SetRule(t.Context(), domain.SetRule{By: rollout.System, Name: "fresh", Active: v.Digest, IfMatch: domain.AnyMatch}); err != nil {
		t.Fatal(err)
	}
	suspended := func(set domain.RuleSet, err error) bool {
		if err != nil {
			t.Error(err)
		}
		return slices.ContainsFunc(set.Rules, func(r domain.Rule) bool { return r.Name == "fresh" && !r.SuspendedUntil.IsZero() })
	}
	var clock later // the node's own loop has another one, by which no time is over
	prepared := false
	var m *rollout.Controller
	o := n.rolloutOptions()
	o.Now, o.PrepareOthers = clock.now, func(ctx context.Context, set domain.RuleSet) {
		prepared = !suspended(set, nil) && suspended(n.control.RuleSet(ctx))
	}
	reconcile := func(ctx context.Context) error { return m.Reconcile(ctx) }
	resume := func(ctx context.Context) error {
		_, err := m.Resume(ctx, domain.ResumeVersion{By: rollout.System, Name: "fresh", Digest: v.Digest})
		return err
	}
	for _, tc := range []struct {
		name   string
		engine domain.RuleEngine
		end    func(context.Context) error
		back   bool
	}{
		{"an operator resumes it", n.host, resume, true},
		{"its time is over", n.host, reconcile, true},
		{"its time is over, and there is no room", fullEngine{n.host}, reconcile, false},
	} {
		trip := domain.RuleTrip{Rule: "fresh", Digest: v.Digest, Role: string(domain.VersionActive), Cause: "trap"}
		if err := n.rules.Quarantine(t.Context(), control.Quarantine{Meta: domain.Meta{At: clock.now().UTC().Truncate(time.Millisecond)}, Trip: trip}); err != nil {
			t.Fatal(err)
		}
		if !suspended(n.control.RuleSet(t.Context())) {
			t.Fatalf("%s: it is not suspended", tc.name)
		}
		clock.by.Add(int64(time.Hour))
		o.Engine, prepared = tc.engine, false
		m = rollout.New(o)
		if err := tc.end(t.Context()); err != nil || suspended(n.control.RuleSet(t.Context())) == tc.back || prepared != tc.back {
			t.Errorf("%s: prepared by the others %v, %v", tc.name, prepared, err)
		}
	}
}

// A backtest runs under the limits that the operator has set for the rule.
func TestBacktestHasTheRulesLimits(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 1)
	v, _, err := n.rules.Upload(t.Context(), domain.UploadPlugin{By: rollout.System, Name: "links", Module: hosttest.HoldAll})
	if err != nil {
		t.Fatal(err)
	}
	for fuel, failure := range map[uint64]string{0: "", 1: "fuel"} {
		if _, err := n.rules.SetRule(t.Context(), domain.SetRule{By: rollout.System, Name: "links", Active: v.Digest, IfMatch: domain.AnyMatch,
			Limits: domain.RuleLimits{Fuel: fuel}}); err != nil {
			t.Fatal(err)
		}
		j, err := n.backtests.OpenCandidate(t.Context(), &domain.Backtest{Rule: "links", Digest: v.Digest})
		if err != nil {
			t.Fatal(err)
		}
		if o := j.Judge(&domain.Item{Kind: domain.KindPost, Text: "x", At: time.Unix(1_000_000, 0)}, nil).Outcomes[0]; o.Failure != failure {
			t.Errorf("with %d units: %+v", fuel, o)
		}
		j.Close()
	}
}

// A node on which golden tests fail, such as after an upgrade of the program, says so and starts all the same; without others it leads as before.
func TestGoldenTestsFailOnANode(t *testing.T) {
	fs := vfs.NewMem()
	closeNode(t, openShards(t, fs, 1))
	opts := quietOptions(t, fs)
	opts.limits.Fuel = 1
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	if r := n.report(); r.Generation != 0 || !strings.Contains(r.RuleError, "of its golden tests failed") || !strings.HasPrefix(r.RuleError, "The rule ") {
		t.Errorf("prepared %d: %q", r.Generation, r.RuleError)
	}
	closeNode(t, n)
	n = openShards(t, fs, 1)
	if r := n.report(); r.Generation == 0 || r.RuleError != "" {
		t.Errorf("prepared %d: %q", r.Generation, r.RuleError)
	}
}
