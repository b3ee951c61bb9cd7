package host

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// OpenProbe implements domain.Replayer. It returns Invalid if the stored failure had an external cause, or the text
// matching is newer than this release's. Unlike Replay, it does not compare config with the recorded digest.
func (h *Host) OpenProbe(ctx context.Context, stored domain.RuleOutcome, config,
	reads []byte) (domain.RuleProbe, error) {
	v := max(words.Version(stored.Words), words.Oldest)
	if externalFailures[stored.Failure] != "" || v > words.Newest {
		return nil, invalid("The outcome of the rule %s cannot be reproduced.", stored.Rule)
	}
	j, err := h.openAsRecorded(ctx, &stored, config, v)
	if err != nil {
		return nil, domain.Wrap("host.OpenProbe", err)
	}
	return &ruleProbe{j, newPastState(reads)}, nil
}

// A ruleProbe reruns the rule of a stored decision on variants of the item, to find out what caused the decision.
type ruleProbe struct {
	*judge
	state pastState
}

// ReadsOutcomes implements domain.RuleProbe.
func (p *ruleProbe) ReadsOutcomes() bool { return p.rules[0].active.readsOutcomes() }

// Run implements domain.RuleProbe. Only the first run consumes the recorded reads; see pastState.
func (p *ruleProbe) Run(v *domain.Variant, earlier []domain.RuleOutcome) domain.RuleOutcome {
	p.state.begin(v)
	o := firstOutcome(p.Judge(&v.Item, &domain.StateWithOutcomes{RuleState: &p.state, Outcomes: earlier}))
	p.state.recording = nil
	return o
}

// A stateKey names a counter or, without a window, a value.
type stateKey struct {
	namespace uint32
	window    time.Duration
	key       string
}

// A stateRead is the content of a counter or a value.
type stateRead struct {
	sum   int64
	value []byte
	ok    bool // the value exists, or the counter found room
}

// A pastState is a rule's state at the time of a decision. Evidence has the results of the reads but not their keys, so
// the first run learns the keys, and later runs may read in any order. A key that the first run did not read, such as
// the hash of a changed text, gets the result of the read at the same position. Otherwise any change to the text would
// seem to be the cause of a hold for repeating it.
type pastState struct {
	recording *replayState           // nil after the first run
	known     map[stateKey]stateRead // the state before the decision, as learned in the first run
	order     []stateKey             // the keys of known, in the order of their first reads
	current   map[stateKey]stateRead // the keys that this run has read or written
	empty     bool                   // this run ignores known
}

func newPastState(reads []byte) pastState {
	return pastState{
		recording: newReplayState(reads),
		known:     map[stateKey]stateRead{},
		current:   map[stateKey]stateRead{},
	}
}

// begin discards the previous run's changes.
func (s *pastState) begin(v *domain.Variant) {
	clear(s.current)
	s.empty = v.NoHistory
}

// learning reports whether this is the first run. It skips the recorded language and outcomes, which a probe computes.
func (s *pastState) learning() bool {
	for s.recording != nil && !s.recording.diverged && len(s.recording.rest) > 0 && s.recording.rest[0] == readInput {
		s.recording.readNumber(readInput)
	}
	return s.recording != nil
}

// learn stores r as the content of k before the decision, unless this run has already accessed it.
func (s *pastState) learn(k stateKey, r stateRead) {
	if _, seen := s.current[k]; !seen {
		s.known[k] = r
		s.order = append(s.order, k)
	}
}

// read returns the content of k in this run. On first access, that is the learned content of k, or else of a key of the
// same kind that the first run read at this position. Otherwise a counter is zero, and a value is absent.
func (s *pastState) read(k stateKey) stateRead {
	r, found := s.current[k]
	if !found && !s.empty {
		r, found = s.known[k]
		if n := len(s.current); !found && n < len(s.order) && s.order[n].namespace == k.namespace &&
			s.order[n].window == k.window {
			r = s.known[s.order[n]]
			found = true
		}
	}
	if !found {
		r.ok = k.window != 0
	}
	s.current[k] = r
	return r
}

// AddCounter implements domain.RuleState. The first run also learns the earlier sum from the recording.
func (s *pastState) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	k := stateKey{ns, window, string(key)}
	if s.learning() {
		sum, ok := s.recording.AddCounter(rule, ns, key, delta, window, at)
		s.learn(k, stateRead{sum: sum - delta, ok: ok})
	}
	r := s.read(k)
	r.sum += delta
	s.current[k] = r
	return r.sum, r.ok
}

// Value implements domain.RuleState.
func (s *pastState) Value(rule string, key []byte, at time.Time) ([]byte, bool) {
	k := stateKey{key: string(key)}
	if s.learning() {
		value, ok := s.recording.Value(rule, key, at)
		s.learn(k, stateRead{value: value, ok: ok})
	}
	r := s.read(k)
	return r.value, r.ok
}

// SetValue implements domain.RuleState. The value lasts for this run. Only the first run repeats a recorded refusal.
func (s *pastState) SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool {
	if s.learning() && !s.recording.SetValue(rule, key, value, ttl, at) {
		return false
	}
	s.current[stateKey{key: string(key)}] = stateRead{value: append([]byte(nil), value...), ok: value != nil}
	return true
}

// Mark implements domain.RuleState.
func (*pastState) Mark() int { return 0 }

// Rewind implements domain.RuleState. The host rewinds only to the start of a call.
func (s *pastState) Rewind(int) {
	clear(s.current)
	if s.recording != nil {
		s.recording.Rewind(len(s.recording.all))
	}
}
