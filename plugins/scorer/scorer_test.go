package scorer_test

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/scorer"
	"ticketing/test/testutil/hosttest"
)

// present is the rule as a node knows it, and a clock that is moved by hand.
type present struct {
	rule atomic.Pointer[domain.Rule]
	now  atomic.Int64
}

func (p *present) set(generation uint64, module []byte) {
	p.rule.Store(&domain.Rule{Name: "toxicity", Active: domain.DigestOf(module), Changed: generation})
	p.now.Add(int64(time.Second))
}

func newScorer(t testing.TB, consult func(*host.Host) func(context.Context, domain.Rule) (domain.Judge,
	error)) (*scorer.Scorer, *host.Host, *present) {
	t.Helper()
	h := host.New(hosttest.NewSource(hosttest.Scores, hosttest.HoldAll), host.Options{})
	p := &present{}
	p.set(1, hosttest.Scores)
	s := scorer.New(scorer.Source{Rule: func() (domain.Rule, error) { return *p.rule.Load(), nil }, Consult: consult(h),
		Log: slog.New(slog.DiscardHandler), Now: func() time.Time { return time.Unix(0, p.now.Load()) }})
	t.Cleanup(h.Close)
	return s, h, p
}

func plainly(h *host.Host) func(context.Context, domain.Rule) (domain.Judge, error) {
	return h.Consult
}

// What a text is given does not depend on who asks, nor on what was asked before, and is what the playground says.
func TestScoresAreTheRules(t *testing.T) {
	s, h, p := newScorer(t, plainly)
	defer s.Close()
	texts := []string{"You idiot.", "Hello.", "I will kill you.", "boom", "Hello."}
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			got, err := s.Score(t.Context(), "en", texts)
			if err != nil {
				t.Error(err)
				return
			}
			for i, text := range texts {
				want, _, err := h.Try(t.Context(), *p.rule.Load(),
					&domain.Item{Kind: domain.KindComment, Rev: 1, Text: text, Locale: "en"})
				if err != nil || got[i].Failure != want.Failure || got[i].Fuel != want.Fuel ||
					len(got[i].LabelScores) != len(want.LabelScores) ||
					len(want.LabelScores) > 0 && got[i].LabelScores[0] != want.LabelScores[0] {
					t.Errorf("%q: %+v, want %+v, %v", text, got[i], want, err)
				}
			}
		})
	}
	wg.Wait()
}

// A rule that changes is used from then on, and its instances go. One that cannot be opened leaves the version before.
func TestScorerFollowsTheRule(t *testing.T) {
	s, h, p := newScorer(t, plainly)
	code := func() uint32 {
		t.Helper()
		o, err := s.Score(t.Context(), "en", []string{"Hello."})
		if err != nil {
			t.Fatal(err)
		}
		return o[0].Code
	}
	if c := code(); c != 0 {
		t.Errorf("code %d", c)
	}
	p.set(2, hosttest.HoldAll)
	if c := code(); c != 8 {
		t.Errorf("code %d", c)
	}
	p.set(3, []byte("nothing"))
	if c := code(); c != 8 {
		t.Errorf("code %d", c)
	}
	if versions, instances := h.Holds(); versions != 1 || instances != 1 {
		t.Errorf("%d versions, %d instances", versions, instances)
	}
	if s.Close(); t.Failed() {
		return
	}
	if versions, instances := h.Holds(); versions != 0 || instances != 0 {
		t.Errorf("after the end: %d versions, %d instances", versions, instances)
	}
}

// Who finds too many waiting is told when to come again, and those who wait are served.
func TestScorerRefusesACrowd(t *testing.T) {
	opened := make(chan struct{})
	s, _, _ := newScorer(t, func(h *host.Host) func(context.Context, domain.Rule) (domain.Judge, error) {
		return func(ctx context.Context, rule domain.Rule) (domain.Judge, error) {
			<-opened
			return h.Consult(ctx, rule)
		}
	})
	defer s.Close()
	const crowd = 1000
	results := make(chan error, crowd)
	for range crowd {
		go func() {
			_, err := s.Score(context.Background(), "en", []string{"Hello."})
			results <- err
		}()
	}
	refused := 0
	for err := range results { // whoever waits cannot be served yet
		if domain.KindOf(err) != domain.Limited {
			t.Fatal(err)
		}
		if refused++; refused == crowd-scorer.Room() {
			break
		}
	}
	close(opened)
	for range scorer.Room() {
		if err := <-results; err != nil {
			t.Error(err)
		}
	}
}
