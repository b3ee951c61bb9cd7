package host

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/memstate"
	"ticketing/test/testutil/hosttest"
)

// slowOnceState makes a call miss its deadline once, right after it has read a counter.
type slowOnceState struct {
	domain.RuleState
	call   *call
	missed bool
}

func (s *slowOnceState) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	sum, ok := s.RuleState.AddCounter(rule, ns, key, delta, window, at)
	if !s.missed {
		s.missed = true
		s.call.abort(failedDeadline)
	}
	return sum, ok
}

func TestRetryRepeatsTheRecordedReads(t *testing.T) {
	h := NewUntimed(hosttest.NewSource(hosttest.Ask), Options{})
	defer h.Close()
	open := func(reads []byte) *ruleProbe {
		outcome := domain.RuleOutcome{Rule: "ask", Digest: domain.DigestOf(hosttest.Ask)}
		p, err := h.OpenProbe(t.Context(), outcome, nil, reads)
		if err != nil {
			t.Fatal(err)
		}
		return p.(*ruleProbe)
	}

	item := newTestItem("x")
	item.Title = "count and put"
	item.Author.ID = domain.ID{2}
	original := open(nil)
	defer original.Close()
	stored := original.Judge(item, memstate.New())

	for name, stateOf := range map[string]func(*ruleProbe) domain.RuleState{
		"replay": func(p *ruleProbe) domain.RuleState { return p.state.recording },
		"probe":  func(p *ruleProbe) domain.RuleState { return &p.state },
	} {
		t.Run(name, func(t *testing.T) {
			p := open(stored.Reads[0])
			defer p.Close()
			state := &slowOnceState{RuleState: stateOf(p), call: p.rules[0].active.call}

			now := p.Judge(item, state).Outcomes[0]
			if !state.missed {
				t.Fatal("the call did not miss its deadline")
			}
			if same, note := sameOutcome(&stored.Outcomes[0], &now); !same {
				t.Error(note)
			}
			if err := p.state.recording.checkConsumed(); err != nil {
				t.Error(err)
			}
			if len(p.state.order) != len(p.state.known) {
				t.Errorf("a key was learned twice: %v", p.state.order)
			}
		})
	}
}
