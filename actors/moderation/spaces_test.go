package moderation

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

// space gives all shards a space with rules of its own, and says which versions may not judge.
func (w *world) space(s domain.Space, own []domain.Rule, barred ...domain.Digest) {
	w.t.Helper()
	own = slices.Clone(own)
	for i := range own {
		own[i].Name = domain.SpaceRuleName(s.Slug, own[i].Name)
	}
	for i := range worldShards {
		mark, err := w.SpacesMark(w.t.Context(), i)
		if s.Changed = mark.Changed + 1; err == nil {
			_, err = w.TakeSpaces(w.t.Context(), i, TakeSpaces{Meta: domain.Meta{At: w.at}, Since: mark.Changed,
				Spaces: []domain.SpaceRules{{Space: s, Rules: own}}, Barred: barred})
		}
		if err != nil {
			w.t.Fatal(err)
		}
	}
}

// inSpace has a text judged and kept.
func (w *world) inSpace(space, key string) domain.Decision {
	w.t.Helper()
	text := outsideText(key, true)
	text.Text.Space = space
	d, err := w.judgeOne(text)
	if err != nil {
		w.t.Fatal(err)
	}
	return d
}

func failureOf(d domain.Decision) string { return d.Rules[len(d.Rules)-1].Failure }

// A rule that never comes back uses up its own space's share, and no other's. The share comes back with time.
func TestShareOfFuel(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.Loop, hosttest.RejectAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	const share = 2_500_000 * worldShards // ten seconds of it are two and a half calls
	w.space(domain.Space{Slug: "greedy", FuelPerSecond: share}, []domain.Rule{rule("loop", hosttest.Loop, "")})
	w.space(domain.Space{Slug: "modest", FuelPerSecond: share}, []domain.Rule{rule("no", hosttest.RejectAll, "")})
	for i := range 6 {
		d := w.inSpace("greedy", strconv.Itoa(i))
		if spent := failureOf(d) == domain.FailedShare; d.Status != domain.Held || spent != (i >= 3) {
			t.Errorf("text %d: %+v", i, d)
		}
	}
	if d := w.inSpace("modest", "1"); d.Status != domain.Rejected || !w.replay(d.ID).Same {
		t.Errorf("in another space: %+v", d)
	}
	w.at = w.at.Add(5 * time.Second)
	w.now.Store(w.at.UnixMilli())
	if d := w.inSpace("greedy", "later"); failureOf(d) == domain.FailedShare {
		t.Errorf("five seconds later: %+v", d)
	}
}

// A version in quarantine judges in no space, and one that is gone stops no shard.
func TestRulesOfASpaceThatCannotJudge(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.RejectAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	no := rule("no", hosttest.RejectAll, "")
	w.space(domain.Space{Slug: "game"}, []domain.Rule{no})
	if d := w.inSpace("game", "1"); d.Status != domain.Rejected {
		t.Errorf("%+v", d)
	}
	w.space(domain.Space{Slug: "lost"}, []domain.Rule{rule("gone", hosttest.HoldAll, "")}, no.Active)
	for space, want := range map[string]string{"game": domain.FailedQuarantined, "lost": domain.FailedLoading} {
		if d := w.inSpace(space, "2"); d.Status != domain.Held || failureOf(d) != want {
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
	w.space(domain.Space{Slug: "game"}, []domain.Rule{rule("no", hosttest.RejectAll, "")})
	holds("before the first text", 0)
	home := w.inSpace("game", "1").Author.Slot().Shard(worldShards)
	for _, want := range []int{1, 0} {
		if err := w.Rest(t.Context(), home); err != nil {
			t.Fatal(err)
		}
		holds("after a rest", want)
	}
	if d := w.inSpace("game", "2"); d.Status != domain.Rejected {
		t.Errorf("afterwards: %+v", d)
	}
}

// A backtest of a rule gets no texts of spaces in which it is switched off.
func TestEvidenceWhereARuleJudges(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	w.space(domain.Space{Slug: "game", Without: []string{"off"}}, nil)
	slot := w.inSpace("game", "1").Author.Slot()
	for name, want := range map[string]int{"fine": 1, "off": 0} {
		if page, err := w.Evidence(t.Context(), Query{Slot: slot, Rule: name}); err != nil || len(page.Cases) != want {
			t.Errorf("%s: %+v, %v", name, page, err)
		}
	}
}

// A shadow is paid from its space's share, but is skipped before it could use up what the active rules need.
func TestShadowCannotStarveASpace(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll, hosttest.Loop)
	w.rules(rule("fine", hosttest.ApproveAll, ""))
	own := rule("own", hosttest.ApproveAll, "")
	own.Shadow = &domain.Candidate{Digest: rule("own", hosttest.Loop, "").Active}
	w.space(domain.Space{Slug: "game", FuelPerSecond: 2_500_000 * worldShards}, []domain.Rule{own})
	for i := range 6 {
		if d := w.inSpace("game", strconv.Itoa(i)); d.Status != domain.Approved {
			t.Errorf("text %d: %+v", i, d)
		}
	}
	stats, err := w.Stats(t.Context(), "game/own")
	i := slices.IndexFunc(stats, func(s domain.VersionStats) bool { return s.Role == roleShadow })
	if err != nil || i < 0 || stats[i].Judged != 1 {
		t.Errorf("the shadow should have run once: %+v, %v", stats, err)
	}
}
