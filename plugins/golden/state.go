package golden

import (
	"cmp"
	"crypto/sha256"
	"iter"
	"slices"
	"time"
	"unicode/utf16"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/plugins/abi"
	"ticketing/plugins/memstate"
)

// State is the rule state of one run of a test.
type State struct {
	*memstate.State
	counts map[counterKey]int64
	full   bool
}

type counterKey struct {
	namespace uint32
	key       string // empty for any
}

// NewState returns a state in which a rule finds what a test describes. initial may be nil.
func NewState(rule string, initial *domain.TestState) *State {
	initial = cmp.Or(initial, &domain.TestState{})
	s := &State{State: memstate.New(), counts: map[counterKey]int64{}, full: initial.Full}
	for _, c := range initial.Counters {
		s.counts[counterKey{namespaceOf(c), storedKey(c.Key)}] = c.Count
	}

	for key, text := range initial.Values {
		value, _ := ruleitem.DecodeBytes(text) // ruleitem.Check has decoded it
		s.State.SetValue(rule, []byte(storedKey(key)), []byte(value), 0, time.Time{})
	}
	return s
}

// storedKey decodes a key, and hashes a long one as the host does.
func storedKey(text string) string {
	key, _ := ruleitem.DecodeBytes(text) // ruleitem.Check has decoded it
	if len(key) <= abi.MaxKey {
		return key
	}
	sum := sha256.Sum256([]byte(key))
	return string(sum[:])
}

// namespaceOf hashes a counter's name as the function increment of scripts does: with FNV-1a over UTF-16 code units.
func namespaceOf(c domain.TestCounter) uint32 {
	if c.Name == "" {
		return c.Namespace
	}

	hash := uint32(0x811c9dc5)
	for _, unit := range utf16.Encode([]rune(c.Name)) {
		hash = (hash ^ uint32(unit)) * 0x01000193
	}
	return hash
}

// AddCounter implements domain.RuleState.
func (s *State) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	initial, exists := s.counts[counterKey{ns, string(key)}]
	if !exists {
		initial, exists = s.counts[counterKey{namespace: ns}]
	}
	if s.full && !exists {
		return 0, false
	}

	sum, ok := s.State.AddCounter(rule, ns, key, delta, window, at)
	return initial + sum, ok
}

// SetValue implements domain.RuleState.
func (s *State) SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool {
	old, _ := s.Value(rule, key, at)
	if s.full && len(value) > len(old) {
		return false
	}
	return s.State.SetValue(rule, key, value, ttl, at)
}

// Play yields the earlier items of an item's scenario and then the item, each with the state in which to evaluate it.
func (s *State) Play(item *domain.Item) iter.Seq2[*domain.Item, *domain.StateWithOutcomes] {
	return func(yield func(*domain.Item, *domain.StateWithOutcomes) bool) {
		for _, next := range append(slices.Clip(ScenarioOf(item).Earlier), item) {
			s.Settle()
			if !yield(next, &domain.StateWithOutcomes{RuleState: s, Outcomes: ScenarioOf(next).Outcomes}) {
				return
			}
		}
	}
}

// ScenarioOf returns an item's scenario, which is empty for real content.
func ScenarioOf(item *domain.Item) *domain.Scenario { return cmp.Or(item.Scenario, &domain.Scenario{}) }
