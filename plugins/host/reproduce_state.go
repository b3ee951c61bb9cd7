package host

import (
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
)

// stateFor returns the recorded state for a stand-in of the recorded item, or nil if the state was empty. Evidence has
// no keys, so the rule runs on the stand-in and names them. The keys therefore have none of the replaced identifiers.
func (r *reproduction) stateFor(standIn *domain.Item) *domain.TestState {
	if len(r.in.Reads) == 0 {
		return nil
	}

	s := &renamedState{pastState: newPastState(r.in.Reads), renamer: ruleitem.Renamer(&r.in.Item, standIn)}
	r.recorded.Judge(standIn, &domain.StateWithOutcomes{RuleState: s, Outcomes: r.in.Outcomes})

	state := s.describe()
	if len(state.Counters) == 0 && len(state.Values) == 0 && !state.Full {
		return nil
	}
	return state
}

// A renamedState is a pastState whose values have the identifiers of a stand-in.
type renamedState struct {
	pastState
	renamer *strings.Replacer
	full    bool // a write was refused
}

// AddCounter implements domain.RuleState.
func (s *renamedState) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	sum, ok := s.pastState.AddCounter(rule, ns, key, delta, window, at)
	s.full = s.full || !ok
	return sum, ok
}

// Value implements domain.RuleState.
func (s *renamedState) Value(rule string, key []byte, at time.Time) ([]byte, bool) {
	value, ok := s.pastState.Value(rule, key, at)
	return []byte(s.renamer.Replace(string(value))), ok
}

// SetValue implements domain.RuleState.
func (s *renamedState) SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool {
	ok := s.pastState.SetValue(rule, key, value, ttl, at)
	s.full = s.full || !ok
	return ok
}

// describe returns what the rule has read. A counter gets a key only if its namespace has several.
func (s *renamedState) describe() *domain.TestState {
	state := &domain.TestState{Values: map[string]string{}, Full: s.full}
	for _, k := range s.order {
		switch read := s.known[k]; {
		case !read.ok:
		case k.window == 0:
			state.Values[ruleitem.EncodeBytes(k.key)] = ruleitem.EncodeBytes(s.renamer.Replace(string(read.value)))
		case read.sum != 0 || s.full:
			counter := domain.TestCounter{Namespace: k.namespace, Count: read.sum}
			isSibling := func(o stateKey) bool { return o.window != 0 && o.namespace == k.namespace && o.key != k.key }
			if slices.ContainsFunc(s.order, isSibling) {
				counter.Key = ruleitem.EncodeBytes(k.key)
			}
			state.Counters = append(state.Counters, counter)
		}
	}
	return state
}
