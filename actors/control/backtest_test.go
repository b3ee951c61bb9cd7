package control_test

import (
	"math"
	"reflect"
	"testing"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

// queue makes a plugin and queues backtests of it.
func queue(t *testing.T, c control.Client, n int) (started []domain.Backtest) {
	t.Helper()
	v := domain.PluginVersion{Digest: domain.DigestOf([]byte("a module"))}
	if known, err := c.Versions(t.Context()); err != nil {
		t.Fatal(err)
	} else if len(known) == 0 {
		r := &registry{c, t, nil, time.Now().UTC().Truncate(time.Millisecond), control.Policy{}}
		r.probed("links", "a module")
	}
	for range n {
		b, err := c.StartBacktest(t.Context(), domain.StartBacktest{By: operator, Rule: "links", Digest: v.Digest})
		if err != nil {
			t.Fatal(err)
		}
		started = append(started, b)
	}
	return started
}

// A backtest is queued, claimed, saved and done; one runs at a time, in the order in which they were asked for.
func TestBacktestLife(t *testing.T) {
	c, _ := open(t)
	two := queue(t, c, 2)
	if b := two[0]; b.State != domain.BacktestQueued || b.CPU != 0.25 || b.To.IsZero() || b.Version != "v1" ||
		b.By != operator.ID {
		t.Errorf("%+v", b)
	}
	first, ok, err := c.ClaimBacktest(t.Context(), "n1")
	if err != nil || !ok || first.ID != two[0].ID || first.State != domain.BacktestRunning {
		t.Fatalf("%+v %v %v", first, ok, err)
	}
	save := control.BacktestSave{Backtest: first.ID, Runner: "n1", State: domain.BacktestRunning, Done: 3, Total: 9,
		Progress: []byte{1}, Report: &domain.BacktestReport{Judged: 3}}
	if state, err := c.SaveBacktest(t.Context(), save); err != nil || state != domain.BacktestRunning {
		t.Fatal(state, err)
	}
	word := save
	word.Done, word.Report, word.Progress = 5, nil, nil // how far it is, and nothing else
	if state, err := c.SaveBacktest(t.Context(), word); err != nil || state != domain.BacktestRunning {
		t.Fatal(state, err)
	}
	again, ok, err := c.ClaimBacktest(t.Context(), "n2") // a new leader
	if err != nil || !ok || again.ID != first.ID || again.Done != 5 || string(again.Progress) != "\x01" ||
		again.Report.Judged != 3 {
		t.Fatalf("%+v %v", again, err)
	}
	if _, err := c.SaveBacktest(t.Context(), save); domain.KindOf(err) != domain.Conflict {
		t.Errorf("the one before saves: %v", err)
	}
	save.Runner, save.State, save.Done = "n2", domain.BacktestDone, 9
	if state, err := c.SaveBacktest(t.Context(), save); err != nil || state != domain.BacktestDone {
		t.Fatal(state, err)
	}
	if b, err := c.Backtest(t.Context(), first.ID); err != nil || b.Done != 9 || b.Report == nil || b.EndedAt.IsZero() {
		t.Errorf("%+v %v", b, err)
	}
	if next, ok, err := c.ClaimBacktest(t.Context(), "n2"); err != nil || !ok || next.ID != two[1].ID {
		t.Errorf("%+v %v", next, err)
	}
	if list, err := c.Backtests(t.Context(), 10); err != nil || len(list) != 2 || list[0].ID != two[1].ID ||
		list[1].Report != nil {
		t.Errorf("%+v %v", list, err)
	}
}

// A server that accepts only signed versions does not backtest another, though it had passed its tests before.
func TestBacktestOfUnsignedVersion(t *testing.T) {
	r, _, sign := signedRegistry(t, control.Policy{Signed: true})
	v1 := r.probed("links", "one")
	_, err := r.StartBacktest(t.Context(), domain.StartBacktest{By: operator, Rule: "links", Digest: v1})
	refused(t, err, domain.Conflict, "This server accepts only signed versions")
	sign(v1)
	_, err = r.StartBacktest(t.Context(), domain.StartBacktest{By: operator, Rule: "links", Digest: v1})
	must(t, err)
}

// Cancelling ends one for good: its runner hears of it, and what has ended stays as it is.
func TestBacktestCancel(t *testing.T) {
	c, _ := open(t)
	two := queue(t, c, 2)
	running, _, err := c.ClaimBacktest(t.Context(), "n1")
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range two {
		if _, err := c.CancelBacktest(t.Context(), domain.Principal{Roles: domain.RoleUser}, b.ID); domain.KindOf(err) != domain.Forbidden {
			t.Error(err)
		}
		for range 2 {
			if b, err := c.CancelBacktest(t.Context(), operator, b.ID); err != nil ||
				b.State != domain.BacktestCancelled || b.Why == "" {
				t.Errorf("%+v %v", b, err)
			}
		}
	}
	save := control.BacktestSave{Backtest: running.ID, Runner: "n1", State: domain.BacktestDone, Done: 99}
	if state, err := c.SaveBacktest(t.Context(), save); err != nil || state != domain.BacktestCancelled {
		t.Error(state, err)
	}
	if _, ok, err := c.ClaimBacktest(t.Context(), "n1"); ok || err != nil {
		t.Error("there is something left to run", err)
	}
	if _, err := c.CancelBacktest(t.Context(), operator, domain.NewID(0, time.UnixMilli(1), 1)); domain.KindOf(err) != domain.NotFound {
		t.Error(err)
	}
}

// What cannot be run is refused, and changes nothing.
func TestBacktestRefusals(t *testing.T) {
	c, _ := open(t)
	d := queue(t, c, 1)[0].Digest
	now := time.Now()
	for name, tc := range map[string]struct {
		c    domain.StartBacktest
		want domain.Kind
	}{
		"user": {domain.StartBacktest{By: domain.Principal{Roles: domain.RoleUser}, Rule: "links", Digest: d},
			domain.Forbidden},
		"version": {domain.StartBacktest{By: operator, Rule: "links", Digest: domain.Digest{1}}, domain.NotFound},
		"cpu":     {domain.StartBacktest{By: operator, Rule: "links", Digest: d, CPU: 1.5}, domain.Invalid},
		"nan":     {domain.StartBacktest{By: operator, Rule: "links", Digest: d, CPU: math.NaN()}, domain.Invalid},
		"range":   {domain.StartBacktest{By: operator, Rule: "links", Digest: d, From: now, To: now}, domain.Invalid},
		"kind": {domain.StartBacktest{By: operator, Rule: "links", Digest: d, Kinds: []domain.ItemKind{9}},
			domain.Invalid},
		"config": {domain.StartBacktest{By: operator, Rule: "links", Digest: d,
			Config: make([]byte, domain.MaxRuleConfig+1)}, domain.Invalid},
		"labels": {domain.StartBacktest{By: operator, Rule: "links", Digest: d,
			Labels: domain.Labels{Good: []domain.ID{{1}}, Bad: []domain.ID{{1}}}}, domain.Invalid},
	} {
		if _, err := c.StartBacktest(t.Context(), tc.c); domain.KindOf(err) != tc.want {
			t.Errorf("%s: %v", name, err)
		}
	}
	if list, err := c.Backtests(t.Context(), 10); err != nil || len(list) != 1 {
		t.Errorf("%+v %v", list, err)
	}
}

// Labels are kept beside the backtest as long as it is.
func TestBacktestLabels(t *testing.T) {
	c, _ := open(t)
	d := queue(t, c, 1)[0].Digest
	labels := domain.Labels{Good: []domain.ID{{0, 1}}, Bad: []domain.ID{{0, 2}, domain.ImportedAs("k")}}
	b, err := c.StartBacktest(t.Context(), domain.StartBacktest{By: operator, Rule: "links", Digest: d, Labels: labels})
	if err != nil || b.Labels != 3 {
		t.Fatal(b.Labels, err)
	}
	if got, err := c.Labels(t.Context(), b.ID); err != nil || !reflect.DeepEqual(got, labels) {
		t.Errorf("%+v %v", got, err)
	}
	if _, err := c.CancelBacktest(t.Context(), operator, b.ID); err != nil {
		t.Fatal(err)
	}
	for range 100 {
		if _, err := c.CancelBacktest(t.Context(), operator, queue(t, c, 1)[0].ID); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := c.Labels(t.Context(), b.ID); err != nil || got.Len() != 0 {
		t.Errorf("forgotten, and its labels are not: %+v %v", got, err)
	}
}

// A hundred are kept, and the ones that wait are never forgotten; twenty may wait.
func TestBacktestsAreBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	c, _ := open(t)
	waiting := queue(t, c, 1)[0]
	for range 110 {
		b := queue(t, c, 1)[0]
		if _, err := c.CancelBacktest(t.Context(), operator, b.ID); err != nil {
			t.Fatal(err)
		}
	}
	list, err := c.Backtests(t.Context(), 1_000)
	if err != nil || len(list) != 100 || list[99].ID != waiting.ID {
		t.Errorf("%d are kept, %v", len(list), err)
	}
	queue(t, c, 19)
	if _, err := c.StartBacktest(t.Context(), domain.StartBacktest{By: operator, Rule: "links", Digest: waiting.Digest}); domain.KindOf(err) != domain.Conflict {
		t.Error(err)
	}
}

func TestBacktestLimitsNeedTheWholeServer(t *testing.T) {
	e := newEditing(t, control.Policy{})
	cmd := domain.StartBacktest{By: operator, Rule: domain.ConditionsRule, Digest: e.builtin,
		Limits: &domain.RuleLimits{Fuel: 1_000}}
	b, err := e.StartBacktest(t.Context(), cmd)
	must(t, err)
	if stored, err := e.Backtest(t.Context(), b.ID); err != nil || !reflect.DeepEqual(stored.Limits, cmd.Limits) {
		t.Errorf("stored limits %+v, %v", stored.Limits, err)
	}

	cmd.Space = "chess"
	e.want("in a space", domain.Invalid)(e.StartBacktest(t.Context(), cmd))
}
