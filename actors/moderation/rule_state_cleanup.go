package moderation

import (
	"bytes"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// What has ended is removed by those who write: for every sweepAfter new rows of a rule sweepRows are looked at, in the
// order of their keys and round and round. So no command looks at many, a pass is over before the rows have grown by
// much more than a quarter, and a rule that writes nothing new costs nothing. A rule whose memory is full has some
// looked at for each item that finds it so.
const (
	sweepAfter = 32
	sweepRows  = 128
	// sweepGrace is how long after its end a row is removed at the earliest, unless the memory is full: events of other
	// producers may be behind by as much, and their times lie before the end.
	sweepGrace = time.Hour
)

// pendingSweep is a rule whose rows are to be looked at.
type pendingSweep struct {
	rule string
	full bool // it could not write
}

// scheduleSweep remembers a rule for sweep. It outlasts Rewind: a rule that fails because its memory is
// full must not keep it so.
func (m *ruleState) scheduleSweep(d pendingSweep) {
	for i := range m.pendingSweeps {
		if m.pendingSweeps[i].rule == d.rule {
			m.pendingSweeps[i].full = m.pendingSweeps[i].full || d.full
			return
		}
	}
	m.pendingSweeps = append(m.pendingSweeps, d)
}

// sweep looks at some rows of the rules that are due, and removes those that have ended.
func (m *ruleState) sweep(at time.Time) {
	for _, d := range m.pendingSweeps {
		if !d.full {
			m.sweepRule(d.rule, at.Add(-sweepGrace))
		} else {
			m.sweepRule(d.rule, at)
		}
	}
}

// sweepRule goes on with the pass over a rule's rows. What had ended by the time at is removed.
func (m *ruleState) sweepRule(rule string, at time.Time) {
	var u used
	m.tx.Get(usedKey(m.slot, rule), &u)
	p := sweepStep{used: &u, left: sweepRows}
	p.scanTable(m.tx, counterPrefix(m.slot, rule), func(k shard.Key, decode func(any)) (int, bool) {
		var n domain.WindowCounter
		decode(&n)
		return domain.CounterSize(k[4:]), n.Ended(at) // behind the number of the counter
	})
	p.scanTable(m.tx, valuePrefix(m.slot, rule), func(k shard.Key, decode func(any)) (int, bool) {
		var v storedValue
		decode(&v)
		return domain.ValueSize(k, v.Value), v.expired(at)
	})
	for _, k := range p.expired {
		m.tx.Delete(k)
	}

	u.Fresh = 0
	if !p.more {
		u = used{Bytes: u.Seen}
	}
	if u.Bytes == 0 && len(u.After) == 0 {
		m.tx.Delete(usedKey(m.slot, rule))
		return
	}

	m.tx.Put(usedKey(m.slot, rule), &u)
}

// A sweepStep is one command's part of going over a rule's rows.
type sweepStep struct {
	used    *used
	left    int // rows to look at
	more    bool
	expired []shard.Key
}

// scanTable looks at the rows of a table that follow. of tells a row's size and whether it has ended; it gets
// the key without the prefix.
func (p *sweepStep) scanTable(tx *shard.Tx, prefix shard.Key, of func(k shard.Key, decode func(any)) (size int, ended bool)) {
	from := prefix
	if after := shard.Key(p.used.After); len(after) > 0 {
		switch {
		case after.Table() > prefix.Table():
			return
		case after.Table() == prefix.Table():
			from = after
		}
	}
	if p.more {
		return
	}

	tx.ScanFrom(prefix, from, func(k shard.Key, decode func(any)) bool {
		if bytes.Equal(k, p.used.After) {
			return true
		}
		if p.more = p.left == 0; p.more {
			return false
		}
		p.left--
		size, ended := of(k[len(prefix):], decode)
		if ended {
			p.expired = append(p.expired, k)
			p.used.Bytes = max(p.used.Bytes-size, 0)
		} else {
			p.used.Seen += size
		}
		p.used.After = k
		return true
	})
}
