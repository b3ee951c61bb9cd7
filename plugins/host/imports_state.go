package host

import (
	"crypto/sha256"
	"time"

	"github.com/tetratelabs/wazero/api"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

// importCounterAdd implements counter_add(namespace, field, delta, windowSeconds). It adds to the counter whose key is
// the field's value, and returns the sum over the window, which it records for replay. A negative sum becomes 0. Even a
// delta of 0 counts toward the call's limit on writes.
func importCounterAdd(c *call, _ api.Memory, stack []uint64) {
	ns := uint32(stack[0])
	id := uint32(stack[1])
	delta := int64(stack[2])
	window := int32(stack[3])
	f, e := c.field(id)
	switch {
	case c.view != nil && c.state == nil:
		e = abi.Unavailable
	case c.view != nil && (delta > abi.MaxDelta || delta < -abi.MaxDelta || window < 1 || window > abi.MaxWindow):
		e = abi.BadArgument
	}

	if e != 0 {
		stack[0] = errorResult64(e)
		return
	}

	c.charge(costState + f.Len()/16)
	start := len(c.keys)
	c.keys = f.AppendValue(c.keys)
	key := c.finishKey(start)
	if !c.reserveStateBytes(domain.CounterSize(key)) {
		stack[0] = errorResult64(abi.Limit)
		return
	}

	sum, ok := c.state.AddCounter(c.rule, ns, key, delta, time.Duration(window)*time.Second, c.view.item.At)
	if !ok {
		c.recordStateFull()
		stack[0] = errorResult64(abi.Limit)
		return
	}

	sum = max(sum, 0)
	c.recordSum(sum)
	stack[0] = uint64(sum)
}

// reserveStateBytes counts a write of size bytes, or returns false if it would exceed the limit per call. The limit
// exists because every write goes into the replicated log.
func (c *call) reserveStateBytes(size int) bool {
	if c.stateBytes+size > abi.MaxKept {
		return false
	}
	c.stateBytes += size
	return true
}

// finishKey returns the key that was appended at c.keys[start:], replaced by its SHA-256 if it is too long. Earlier
// keys are never overwritten during a call, because the state may still refer to them.
func (c *call) finishKey(start int) []byte {
	if key := c.keys[start:]; len(key) > abi.MaxKey {
		sum := sha256.Sum256(key)
		c.keys = append(c.keys[:start], sum[:]...)
	}
	return c.keys[start:len(c.keys):len(c.keys)]
}

// readKey copies the key of kv_get or kv_put from the guest, and charges for the access. A long key is replaced by its
// hash. For an empty key, it returns nil and charges nothing.
func (c *call) readKey(memory api.Memory, ptr, n uint64) []byte {
	b := c.guestBytes(memory, ptr, n)
	if len(b) == 0 {
		return nil
	}
	c.charge(costState + len(b)/16)
	start := len(c.keys)
	c.keys = append(c.keys, b...)
	return c.finishKey(start)
}

// checkStateAccess returns Denied during startup, Unavailable if the call has no rule state, and otherwise 0.
func (c *call) checkStateAccess() abi.ErrorCode {
	switch {
	case c.view == nil:
		return abi.Denied
	case c.state == nil:
		return abi.Unavailable
	}
	return 0
}

// importKVGet implements kv_get(key, keyLen, ptr, limit). It returns the value's length, copies the value if it fits,
// and records it for replay.
func importKVGet(c *call, memory api.Memory, stack []uint64) {
	ptr := stack[2]
	limit := int32(stack[3])
	if e := c.checkStateAccess(); e != 0 {
		stack[0] = errorResult(e)
		return
	}

	key := c.readKey(memory, stack[0], stack[1])
	if key == nil || limit < 0 {
		stack[0] = errorResult(abi.BadArgument)
		return
	}

	value, ok := c.state.Value(c.rule, key, c.view.item.At)
	c.recordValue(value, ok)
	if !ok {
		stack[0] = errorResult(abi.NoEntry)
		return
	}

	c.charge(len(value) / 16)
	stack[0] = c.copyToGuest(memory, ptr, limit, value)
}

// importKVPut implements kv_put(key, keyLen, value, valueLen, ttlSeconds). A null value of length 0 deletes the key. It
// returns Limit if the call has written too much or the state is full. Only a full state is recorded for replay.
func importKVPut(c *call, memory api.Memory, stack []uint64) {
	val := stack[2]
	n := uint32(stack[3])
	ttl := int32(stack[4])
	if e := c.checkStateAccess(); e != 0 {
		stack[0] = errorResult(e)
		return
	}

	key := c.readKey(memory, stack[0], stack[1])
	switch {
	case key == nil || ttl < 0:
		stack[0] = errorResult(abi.BadArgument)
		return
	case n > abi.MaxValue || uint32(len(key))+n > c.limits.KVBytes:
		stack[0] = errorResult(abi.TooBig)
		return
	}

	value := c.guestBytes(memory, val, uint64(n))
	if n == 0 && uint32(val) == 0 {
		value = nil
	} else if value == nil {
		value = []byte{}
	}

	c.charge(int(n) / 16)
	switch {
	case !c.reserveStateBytes(domain.ValueSize(key, value)):
		stack[0] = errorResult(abi.Limit)
	case !c.state.SetValue(c.rule, key, value, time.Duration(ttl)*time.Second, c.view.item.At):
		c.recordStateFull()
		stack[0] = errorResult(abi.Limit)
	default:
		c.unrecordedPuts++
		stack[0] = 0
	}
}
