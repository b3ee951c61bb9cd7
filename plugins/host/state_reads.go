package host

import (
	"encoding/binary"
	"errors"
	"time"

	"ticketing/domain"
)

// What a rule gets from its state is kept with the decision, so that the decision can be recomputed: one entry for each
// call of counter_add and kv_get, in their order. An entry is a byte that says which, and then the sum as a varint, or
// the value's length plus one as a uvarint (0: there was none) and its bytes. A write that found the memory full is an
// entry of its byte alone. Only before such a one there are entries for the calls of kv_put that found room, so that a
// replay knows which did not. Other rules' outcomes and the detected language are recorded here too, as a varint each.
const (
	readSum   = 1
	readValue = 2
	readFull  = 3
	readPut   = 4
	readInput = 5
)

// maxReads bounds what is kept of one call, in bytes. The call that gets more fails, and what passed the bound is kept,
// so that it fails again in a replay.
const maxReads = 64 << 10

func (c *call) readSum(sum int64) {
	c.reads = binary.AppendVarint(append(c.reads, readSum), sum)
	c.hasRead()
}

func (c *call) readValue(value []byte, ok bool) {
	c.reads = append(c.reads, readValue)
	if !ok {
		c.reads = append(c.reads, 0)
	} else {
		c.reads = append(binary.AppendUvarint(c.reads, uint64(len(value))+1), value...)
	}
	c.hasRead()
}

func (c *call) readFull() {
	for range c.puts {
		c.reads = append(c.reads, readPut)
	}
	c.reads = append(c.reads, readFull)
	c.hasRead()
}

// input returns a number that does not follow from the item alone, and records it. A replay returns the recorded number
// and does not call compute.
func (c *call) input(compute func() int64) (n int64) {
	if r, replay := c.state.(*recorded); replay {
		n = r.number(readInput)
	} else {
		n = compute()
	}
	c.reads = binary.AppendVarint(append(c.reads, readInput), n)
	c.hasRead()
	return n
}

// errReads means that a rule asked for something else than it did when the reads were kept.
var errReads = errors.New("the rule's state reads differ from the recorded ones")

// A recorded is a state that answers what it has answered before. What is written to it is forgotten.
type recorded struct {
	rest  []byte
	wrong bool // it was asked otherwise
}

var _ domain.RuleState = (*recorded)(nil)

// next checks the kind of the next entry.
func (r *recorded) next(kind byte) bool {
	if r.wrong || len(r.rest) == 0 || r.rest[0] != kind {
		r.wrong = true
		return false
	}
	r.rest = r.rest[1:]
	return true
}

// AddCounter implements domain.RuleState.
func (r *recorded) AddCounter(string, uint32, []byte, int64, time.Duration, time.Time) (int64, bool) {
	if r.had(readFull) {
		return 0, false
	}
	return r.number(readSum), true
}

// number takes an entry that holds a varint.
func (r *recorded) number(kind byte) int64 {
	if !r.next(kind) {
		return 0
	}
	value, n := binary.Varint(r.rest)
	if n <= 0 {
		r.wrong = true
		return 0
	}
	r.rest = r.rest[n:]
	return value
}

// had takes the next entry if it is of a kind, and reports whether it was.
func (r *recorded) had(kind byte) bool {
	return !r.wrong && len(r.rest) > 0 && r.rest[0] == kind && r.next(kind)
}

// Value implements domain.RuleState.
func (r *recorded) Value(string, []byte, time.Time) ([]byte, bool) {
	if !r.next(readValue) {
		return nil, false
	}

	size, n := binary.Uvarint(r.rest)
	if n <= 0 || size > uint64(len(r.rest)-n)+1 {
		r.wrong = true
		return nil, false
	}

	r.rest = r.rest[n:]
	if size == 0 {
		return nil, false
	}

	value := r.rest[:size-1]
	r.rest = r.rest[size-1:]
	return value, true
}

// SetValue implements domain.RuleState.
func (r *recorded) SetValue(string, []byte, []byte, time.Duration, time.Time) bool {
	return r.had(readPut) || !r.had(readFull)
}

// Mark implements domain.RuleState: it is how much is left.
func (r *recorded) Mark() int { return len(r.rest) }

// Rewind implements domain.RuleState.
func (*recorded) Rewind(int) {}

// fault returns an error unless exactly what was kept has been asked for.
func (r *recorded) fault() error {
	if r.wrong || len(r.rest) > 0 {
		return errReads
	}
	return nil
}
