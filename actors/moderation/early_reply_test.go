package moderation

import (
	"cmp"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/hosttest"
)

// committedCounts reads an author's counts past the open batch.
func (w *world) committedCounts(text domain.JudgeText) (counts domain.Counts) {
	w.t.Helper()
	author := text.Text.Author().ID
	err := w.sys.Shard(Name, author.Slot().Shard(worldShards)).Local().Read(func(v *shard.View) error {
		v.Get(countsKey(text.Text.Space, author), &counts)
		return nil
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return counts
}

func (w *world) check(m domain.Meta, texts ...domain.JudgeText) {
	w.t.Helper()
	m.At = w.at
	if _, err := w.Judge(w.t.Context(), m, texts); err != nil {
		w.t.Fatal(err)
	}
}

func builtinRule(name, config string) domain.Rule {
	for _, b := range rules.Builtin() {
		if b.Name == name {
			return rule(name, b.Module, config)
		}
	}
	panic("no built-in rule " + name)
}

func TestWhichChecksWaitForTheirCommit(t *testing.T) {
	check, stored, trial := outsideText("1", false), outsideText("2", true), outsideText("3", false)
	check.Text.Text, trial.Trial.Trial = hosttest.Clean, 1
	keyed := domain.Meta{ID: domain.KeyCommandID(domain.ID{}, "judge", "key")}
	for _, tc := range []struct {
		name, rule string
		meta       domain.Meta
		texts      []domain.JudgeText
		waits      bool
	}{
		{name: "a rule that counts", rule: "spam", texts: []domain.JudgeText{check, check}},
		{name: "a rule that stores a value", rule: "repeat", texts: []domain.JudgeText{check}, waits: true},
		{name: "an idempotency key", rule: "spam", meta: keyed, texts: []domain.JudgeText{check}, waits: true},
		{name: "beside a stored item", rule: "spam", texts: []domain.JudgeText{check, stored}, waits: true},
		{name: "a trial", rule: "spam", texts: []domain.JudgeText{trial}, waits: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := newWorld(t)
			w.rules(builtinRule(tc.rule, ""))
			w.check(tc.meta, tc.texts...)
			if waited := w.committedCounts(check) != (domain.Counts{}); waited != tc.waits {
				t.Errorf("committed before the reply: %v", waited)
			}
			record, err := w.RecordIn(t.Context(), "game", check.Text.Author().ID, nil)
			if c := record.Counts; err != nil || int(c.Approved+c.Held+c.Rejected) != len(tc.texts) {
				t.Errorf("a read after the check has %+v, %v", c, err)
			}
		})
	}
}

func TestHandoverCommitsChecks(t *testing.T) {
	w, check := newWorld(t, hosttest.HoldAll), outsideText("1", false)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	w.check(domain.Meta{}, check)
	if err := w.FlushStats(t.Context(), check.Text.Author().ID.Slot().Shard(worldShards)); err != nil {
		t.Fatal(err)
	}
	before := w.committedCounts(check).Held
	w.check(domain.Meta{}, check)
	if during := w.committedCounts(check).Held; before != 1 || during != 2 {
		t.Errorf("%d checks are committed before the transfer and %d during it, want 1 and 2", before, during)
	}
}

func TestErasureIncludesUncommittedCounters(t *testing.T) {
	w, check := newWorld(t, hosttest.HoldAll), outsideText("1", false)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	w.check(domain.Meta{}, check)
	author := domain.OutsideText{Space: "game", Writer: "kim"}
	e := author.Erasure()
	err := cmp.Or(w.BeginErasure(t.Context(), domain.Meta{}, author), w.EraseDecisions(t.Context(), &e),
		w.FinishErasure(t.Context(), &e))
	record, readErr := w.RecordIn(t.Context(), "game", e.Author, nil)
	if err != nil || readErr != nil || record.Counts != (domain.Counts{}) {
		t.Errorf("%+v remain, %v, %v", record.Counts, err, readErr)
	}
}
