package moderation

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"ticketing"
	"ticketing/plugins/host/hosttest"
)

// space gives all shards a space with rules of its own, and says which versions may not judge.
func (w *world) space(s ticketing.Space, own []ticketing.Rule, barred ...ticketing.Digest) {
	w.t.Helper()
	own = slices.Clone(own)
	for i := range own {
		own[i].Name = ticketing.SpaceRuleName(s.Slug, own[i].Name)
	}
	for i := range worldShards {
		mark, err := w.SpacesMark(w.t.Context(), i)
		if s.Changed = mark.Changed + 1; err == nil {
			_, err = w.TakeSpaces(w.t.Context(), i, TakeSpaces{Meta: ticketing.Meta{At: w.at}, Since: mark.Changed,
				Spaces: []ticketing.SpaceRules{{Space: s, Rules: own}}, Barred: barred})
		}
		if err != nil {
			w.t.Fatal(err)
		}
	}
}

// inSpace has a text judged and kept.
func (w *world) inSpace(space, key string) ticketing.Decision {
	w.t.Helper()
	text := outsideText(key, true)
	text.Text.Space = space
	d, err := w.judgeOne(text)
	if err != nil {
		w.t.Fatal(err)
	}
	return d
}

func failureOf(d ticketing.Decision) string { return d.Rules[len(d.Rules)-1].Failure }

// A rule that never comes back uses up its own space's share, and no other's. The share comes back with time.
func TestShareOfFuel(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.Loop, hosttest.RejectAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	const share = 2_500_000 * worldShards // ten seconds of it are two and a half calls
	w.space(ticketing.Space{Slug: "greedy", FuelPerSecond: share}, []ticketing.Rule{rule("loop", hosttest.Loop, "")})
	w.space(ticketing.Space{Slug: "modest", FuelPerSecond: share}, []ticketing.Rule{rule("no", hosttest.RejectAll, "")})
	for i := range 6 {
		d := w.inSpace("greedy", strconv.Itoa(i))
		if spent := failureOf(d) == ticketing.FailedShare; d.Status != ticketing.Held || spent != (i >= 3) {
			t.Errorf("text %d: %+v", i, d)
		}
	}
	if d := w.inSpace("modest", "1"); d.Status != ticketing.Rejected || !w.replay(d.ID).Same {
		t.Errorf("in another space: %+v", d)
	}
	w.at = w.at.Add(5 * time.Second)
	w.now.Store(w.at.UnixMilli())
	if d := w.inSpace("greedy", "later"); failureOf(d) == ticketing.FailedShare {
		t.Errorf("five seconds later: %+v", d)
	}
}

// A version in quarantine judges in no space, and one that is gone stops no shard.
func TestRulesOfASpaceThatCannotJudge(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.RejectAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	no := rule("no", hosttest.RejectAll, "")
	w.space(ticketing.Space{Slug: "game"}, []ticketing.Rule{no})
	if d := w.inSpace("game", "1"); d.Status != ticketing.Rejected {
		t.Errorf("%+v", d)
	}
	w.space(ticketing.Space{Slug: "lost"}, []ticketing.Rule{rule("gone", hosttest.HoldAll, "")}, no.Active)
	for space, want := range map[string]string{"game": ticketing.FailedQuarantined, "lost": ticketing.FailedLoading} {
		if d := w.inSpace(space, "2"); d.Status != ticketing.Held || failureOf(d) != want {
			t.Errorf("%s: %+v", space, d)
		}
	}
}

// Instances are made for a space's first text, and go when none comes.
func TestIdleSpacesHoldNoInstances(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.RejectAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	_, before := w.host.Holds()
	holds := func(when string, want int) {
		t.Helper()
		if _, now := w.host.Holds(); now-before != want {
			t.Errorf("%s: %d instances, want %d", when, now-before, want)
		}
	}
	w.space(ticketing.Space{Slug: "game"}, []ticketing.Rule{rule("no", hosttest.RejectAll, "")})
	holds("before the first text", 0)
	home := w.inSpace("game", "1").Author.Slot().Shard(worldShards)
	for _, want := range []int{1, 0} {
		if err := w.Rest(t.Context(), home); err != nil {
			t.Fatal(err)
		}
		holds("after a rest", want)
	}
	if d := w.inSpace("game", "2"); d.Status != ticketing.Rejected {
		t.Errorf("afterwards: %+v", d)
	}
}

// A backtest of a rule gets no texts of spaces in which it is switched off.
func TestEvidenceWhereARuleJudges(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	w.space(ticketing.Space{Slug: "game", Without: []string{"off"}}, nil)
	slot := w.inSpace("game", "1").Author.Slot()
	for name, want := range map[string]int{"fine": 1, "off": 0} {
		if page, err := w.Evidence(t.Context(), Query{Slot: slot, Rule: name}); err != nil || len(page.Cases) != want {
			t.Errorf("%s: %+v, %v", name, page, err)
		}
	}
}
