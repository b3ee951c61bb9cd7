package moderation

import (
	"bytes"
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// ruleState gives rules access to their counters and values in one slot. Their writes commit with the decision.
type ruleState struct {
	tx            *shard.Tx
	slot          domain.Slot
	author        domain.ID      // of the item; zero if the writes are discarded
	space         string         // the item's space; a rule has separate state in each
	pendingSweeps []pendingSweep // run after the item has been evaluated
}

var _ domain.RuleState = (*ruleState)(nil)

// storedValue is a rule's value under a key.
type storedValue struct {
	Value []byte    `cbor:"1,keyasint"`
	Until time.Time `cbor:"2,keyasint,omitzero"` // zero if the value never expires
	SetAt time.Time `cbor:"3,keyasint,omitzero"` // only with Until
	// Owner is set as long as the entry was written only for one author's items, and Shared from then on. An entry from
	// before Format12 has neither.
	Owner  domain.ID `cbor:"1250,keyasint,omitzero"`
	Shared bool      `cbor:"1251,keyasint,omitempty"`
}

func counterPrefix(slot domain.Slot, rule string) shard.Key {
	return shard.KeyAt(tableCounter, slot, []byte(rule), []byte{0})
}

func counterKey(slot domain.Slot, rule string, ns uint32, key []byte) shard.Key {
	return append(binary.BigEndian.AppendUint32(counterPrefix(slot, rule), ns), key...)
}

func valuePrefix(slot domain.Slot, rule string) shard.Key {
	return shard.KeyAt(tableValue, slot, []byte(rule), []byte{0})
}

// AddCounter implements domain.RuleState.
func (m *ruleState) AddCounter(rule string, ns uint32, key []byte, delta int64, window time.Duration,
	at time.Time) (int64, bool) {
	rule = domain.SpaceRuleName(m.space, rule)
	k := counterKey(m.slot, rule, ns, key)
	var n domain.WindowCounter
	if !m.tx.Get(k, &n) && !m.chargeUsage(rule, k, usageDelta{rows: 1, bytes: domain.CounterSize(key)}) {
		return 0, false
	}
	n.ResetIfFutureDated(presentTime(m.tx, at))
	sum := n.Add(delta, window, at)
	m.tx.Put(k, &n)
	return sum, true
}

// Value implements domain.RuleState.
func (m *ruleState) Value(rule string, key []byte, at time.Time) ([]byte, bool) {
	rule = domain.SpaceRuleName(m.space, rule)
	var v storedValue
	if !m.tx.Get(append(valuePrefix(m.slot, rule), key...), &v) || v.expired(m.tx, at) {
		return nil, false
	}
	return v.Value, true
}

func (v *storedValue) expired(tx *shard.Tx, at time.Time) bool {
	return !v.Until.IsZero() && (!at.Before(v.Until) || domain.FutureDated(v.SetAt, presentTime(tx, at)))
}

// presentTime returns the time after which state counts as future-dated. An item's own time is not enough, because
// items can arrive late.
func presentTime(tx *shard.Tx, item time.Time) time.Time {
	if item.After(tx.Now()) {
		return item
	}
	return tx.Now()
}

// SetValue implements domain.RuleState.
func (m *ruleState) SetValue(rule string, key, value []byte, ttl time.Duration, at time.Time) bool {
	if value != nil && accountDeleted(&m.tx.View, m.author) { // nothing would erase the entry
		return true
	}

	rule = domain.SpaceRuleName(m.space, rule)
	k := append(valuePrefix(m.slot, rule), key...)
	var c usageDelta
	var old storedValue
	exists := m.tx.Get(k, &old)
	if exists {
		c = usageDelta{rows: -1, bytes: -domain.ValueSize(key, old.Value)}
	} else if value == nil {
		return true
	}
	if value == nil {
		m.chargeUsage(rule, k, c)
		m.tx.Delete(k)
		return true
	}

	c = usageDelta{rows: c.rows + 1, bytes: c.bytes + domain.ValueSize(key, value)}
	if !m.chargeUsage(rule, k, c) {
		return false
	}

	v := storedValue{Value: value}
	switch {
	case m.tx.Format() < domain.Format12: // an older release would not erase the owner
	case !exists || old.expired(m.tx, at) || old.Owner == m.author:
		v.Owner = m.author
	default:
		v.Shared = old.Shared || !old.Owner.IsZero()
	}
	if ttl > 0 {
		v.Until = at.Add(ttl)
		v.SetAt = at
	}
	m.tx.Put(k, &v)
	return true
}

// Mark implements domain.RuleState.
func (m *ruleState) Mark() int { return m.tx.Mark() }

// Rewind implements domain.RuleState.
func (m *ruleState) Rewind(mark int) { m.tx.Rewind(mark) }

// used tracks how much a rule has stored in one slot. Every cleanup pass over the rule's rows recomputes it, so the
// first pass also picks up the rows that format 1 wrote without counting.
type used struct {
	Bytes int    `cbor:"1,keyasint"`
	Fresh int    `cbor:"2,keyasint,omitempty"` // rows added since the last sweep
	After []byte `cbor:"3,keyasint,omitempty"` // the last key that the current pass has examined, if any
	Seen  int    `cbor:"4,keyasint,omitempty"` // bytes of the rows up to After
}

func usedKey(slot domain.Slot, rule string) shard.Key {
	return shard.KeyAt(tableUsed, slot, []byte(rule))
}

// usageDelta is the change in a rule's rows and bytes that one write causes.
type usageDelta struct{ rows, bytes int }

// chargeUsage adds a write to the rule's usage, and schedules a sweep when one is due. It reports false if the write
// would exceed the rule's quota.
func (m *ruleState) chargeUsage(rule string, k shard.Key, c usageDelta) bool {
	var u used
	m.tx.Get(usedKey(m.slot, rule), &u)
	if c.bytes > 0 && u.Bytes+c.bytes > domain.MaxRuleMemory {
		m.scheduleSweep(pendingSweep{rule, true})
		return false
	}
	if c == (usageDelta{}) {
		return true
	}

	u.Bytes = max(u.Bytes+c.bytes, 0)
	if bytes.Compare(k, u.After) <= 0 {
		u.Seen += c.bytes
	}
	u.Fresh += max(c.rows, 0)
	if u.Fresh >= sweepAfter {
		m.scheduleSweep(pendingSweep{rule, false})
	}
	m.tx.Put(usedKey(m.slot, rule), &u)
	return true
}
