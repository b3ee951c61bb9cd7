package host

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// OpenProbe implements domain.Replayer.
func (h *Host) OpenProbe(ctx context.Context, stored domain.RuleOutcome, config,
	reads []byte) (domain.RuleProbe, error) {
	v := max(words.Version(stored.Words), words.Oldest)
	if outside[stored.Failure] != "" || v > words.Newest {
		return nil, invalid("The outcome of the rule %s cannot be reproduced.", stored.Rule)
	}
	j, err := h.asRecorded(ctx, &stored, config, v)
	if err != nil {
		return nil, domain.Wrap("host.OpenProbe", err)
	}
	return &ruleProbe{j, pastState{tape: &recorded{rest: reads}, known: map[stateKey]stateRead{},
		written: map[stateKey]stateRead{}}}, nil
}

type ruleProbe struct {
	*judge
	state pastState
}

func (p *ruleProbe) ReadsOutcomes() bool { return p.rules[0].active.readsOutcomes() }

func (p *ruleProbe) Run(v *domain.Variant, earlier []domain.RuleOutcome) domain.RuleOutcome {
	p.state.begin(v)
	o := p.Judge(&v.Item, &domain.StateWithOutcomes{RuleState: &p.state, Outcomes: earlier}).Outcomes[0]
	p.state.tape = nil
	return o
}

// A stateKey names a counter or, without a window, a value.
type stateKey struct {
	namespace uint32
	window    time.Duration
	key       string
}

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
	tape    *recorded // during the first run
	known   map[stateKey]stateRead
	order   []stateKey // of known
	written map[stateKey]stateRead
	empty   bool
}

func (s *pastState) begin(v *domain.Variant) {
	clear(s.written)
	s.empty = v.NoHistory
}

// learning reports whether this is the first run. It skips the recorded language and outcomes, which a probe computes.
func (s *pastState) learning() bool {
	for s.tape != nil && !s.tape.wrong && len(s.tape.rest) > 0 && s.tape.rest[0] == readInput {
		s.tape.number(readInput)
	}
	return s.tape != nil
}

func (s *pastState) learn(k stateKey, r stateRead) {
	if _, seen := s.written[k]; !seen {
		s.known[k], s.order = r, append(s.order, k)
	}
}

func (s *pastState) read(k stateKey) stateRead {
	r, found := s.written[k]
	if !found && !s.empty {
		r, found = s.known[k]
		if n := len(s.written); !found && n < len(s.order) && s.order[n].namespace == k.namespace &&
			s.order[n].window == k.window {
			r = s.known[s.order[n]]
			found = true
		}
	}
	if !found {
		r.ok = k.window != 0
	}
	s.written[k] = r
	return r
}

// AddCounter implements domain.RuleState.
func (s *pastState) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	k := stateKey{ns, window, string(key)}
	if s.learning() {
		sum, ok := s.tape.AddCounter(rule, ns, key, delta, window, at)
		s.learn(k, stateRead{sum: sum - delta, ok: ok})
	}
	r := s.read(k)
	r.sum += delta
	s.written[k] = r
	return r.sum, r.ok
}

// Value implements domain.RuleState.
func (s *pastState) Value(rule string, key []byte, at time.Time) ([]byte, bool) {
	k := stateKey{key: string(key)}
	if s.learning() {
		value, ok := s.tape.Value(rule, key, at)
		s.learn(k, stateRead{value: value, ok: ok})
	}
	r := s.read(k)
	return r.value, r.ok
}

// SetValue implements domain.RuleState.
func (s *pastState) SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool {
	if s.learning() && !s.tape.SetValue(rule, key, value, ttl, at) {
		return false
	}
	s.written[stateKey{key: string(key)}] = stateRead{value: append([]byte(nil), value...), ok: value != nil}
	return true
}

// Mark implements domain.RuleState.
func (*pastState) Mark() int { return 0 }

// Rewind implements domain.RuleState. The host rewinds only to the start of a call.
func (s *pastState) Rewind(int) { clear(s.written) }
