//go:build !wasip1

package rule

import (
	"encoding/binary"
	"encoding/json"
	"time"
)

// Host stubs the host functions in unit tests, which run as native Go. A nil function behaves as if the host did not
// provide it. To test a rule on the real host, run its golden tests with "ticketing plugin test".
var Host HostFuncs

// HostFuncs holds stubs for the host functions.
type HostFuncs struct {
	Match    func(set int, f Field) (hit Hit, ok bool)
	MatchAll func(set int, f Field) []Hit
	Regex    func(set int, f Field) (hit Hit, ok bool)
	Norm     func(form Form, f Field) string
	Hash     func(kind int, f Field) uint64
	ListHas  func(list int, f Field) bool
	Count    func(ns uint32, key Field, delta int64, window time.Duration) int64
	Get      func(key string) (value []byte, ok bool)
	Put      func(key string, value []byte, ttl time.Duration) // a nil value deletes the key
	Rand     func() uint64
	Log      func(level Level, line string)

	Language   string            // what Language returns
	Attributes map[string]string // what Attributes returns
	Images     []Image           // what Images returns
	// Field returns a field from [Source] on, as text or JSON.
	Field     func(f Field) (value string, known bool)
	Outcome   func(rule, label string) (score uint16, ok bool)
	Explain   func(part int, text string) // 1: a match's name, 2: its note, 3: a condition
	Review    func()
	Exempt    func(rule string)
	Condition func(search int) (matched, known bool, entry string)
	RuleText  func(number int) string
}

// The ABI's error codes for a missing entry, and for a function that the host does not provide.
const (
	noEntry     = -1
	unavailable = -6
)

// ItemBuilder builds items for unit tests. The zero value is ready to use.
type ItemBuilder struct {
	fields []Field
	types  []uint16
	values [][]byte
	at     time.Time
	flags  uint32
}

// At sets the item's time.
func (b *ItemBuilder) At(at time.Time) *ItemBuilder { b.at = at; return b }

// Edit marks the item as an edit.
func (b *ItemBuilder) Edit() *ItemBuilder { b.flags |= 1; return b }

// Moderator marks the item's author as a moderator.
func (b *ItemBuilder) Moderator() *ItemBuilder { b.flags |= 2; return b }

// Operator marks the item's author as an operator.
func (b *ItemBuilder) Operator() *ItemBuilder { b.flags |= 4; return b }

// OnTopicLink sets the flag that [Item.OnTopicLink] reads.
func (b *ItemBuilder) OnTopicLink() *ItemBuilder { b.flags |= 8; return b }

// Number adds a number field.
func (b *ItemBuilder) Number(f Field, n uint64) *ItemBuilder {
	return b.add(f, typeNumber, binary.LittleEndian.AppendUint64(nil, n))
}

// Text adds a text field.
func (b *ItemBuilder) Text(f Field, s string) *ItemBuilder { return b.add(f, typeText, []byte(s)) }

// Bytes adds a bytes field.
func (b *ItemBuilder) Bytes(f Field, v []byte) *ItemBuilder { return b.add(f, typeBytes, v) }

func (b *ItemBuilder) add(f Field, typ uint16, v []byte) *ItemBuilder {
	b.fields = append(b.fields, f)
	b.types = append(b.types, typ)
	b.values = append(b.values, v)
	return b
}

// Item returns the item, encoded in the same frame format that the host uses.
func (b *ItemBuilder) Item() Item {
	le := binary.LittleEndian
	frame := le.AppendUint16(nil, 'T'|'K'<<8)
	frame = le.AppendUint16(frame, 1)
	frame = le.AppendUint32(frame, b.flags)
	var ms int64
	if !b.at.IsZero() {
		ms = b.at.UnixMilli()
	}
	frame = le.AppendUint64(frame, uint64(ms))
	frame = le.AppendUint64(frame, 0)
	frame = le.AppendUint32(frame, uint32(len(b.fields)))
	offset := headerSize + entrySize*len(b.fields)
	size := offset
	for _, v := range b.values {
		size += len(v)
	}

	frame = le.AppendUint32(frame, uint32(size))
	for i, f := range b.fields {
		frame = le.AppendUint16(frame, uint16(f))
		frame = le.AppendUint16(frame, b.types[i])
		frame = le.AppendUint32(frame, uint32(offset))
		frame = le.AppendUint32(frame, uint32(len(b.values[i])))
		offset += len(b.values[i])
	}

	for _, v := range b.values {
		frame = append(frame, v...)
	}
	return Item{frame}
}

// fit copies v to buf if it fits, and returns the length of v either way.
func fit(buf []byte, v string) int32 {
	if len(v) <= len(buf) {
		copy(buf, v)
	}
	return int32(len(v))
}

func packHit(h Hit, ok bool) int64 {
	if !ok {
		return noEntry
	}
	return int64(h.Pattern)<<32 | int64(h.Offset)
}

func hostField(f Field, buf []byte) int32 {
	switch {
	case f == language && Host.Language != "":
		return fit(buf, Host.Language)
	case f == attributes && Host.Attributes != nil:
		object, _ := json.Marshal(Host.Attributes) // a map of strings cannot fail
		return fit(buf, string(object))
	case f == images && Host.Images != nil:
		array, _ := json.Marshal(Host.Images) // none of its types can fail
		return fit(buf, string(array))
	case f >= Source && Host.Field != nil:
		if value, known := Host.Field(f); known {
			return fit(buf, value)
		}
		return noEntry
	}
	return unavailable
}

func hostMatch(set int32, f Field) int64 {
	if Host.Match == nil {
		return unavailable
	}
	return packHit(Host.Match(int(set), f))
}

func hostMatchAll(set int32, f Field, buf []byte) int32 {
	if Host.MatchAll == nil {
		return unavailable
	}
	hits := Host.MatchAll(int(set&^matchDisguised), f)
	for i, h := range hits {
		if at := 8 * i; at+8 <= len(buf) {
			binary.LittleEndian.PutUint32(buf[at:], uint32(h.Pattern))
			binary.LittleEndian.PutUint32(buf[at+4:], uint32(h.Offset))
		}
	}
	return int32(len(hits))
}

func hostRegex(set int32, f Field) int64 {
	if Host.Regex == nil {
		return unavailable
	}
	return packHit(Host.Regex(int(set), f))
}

func hostNorm(form Form, f Field, buf []byte) int32 {
	if Host.Norm == nil {
		return unavailable
	}
	return fit(buf, Host.Norm(form, f))
}

func hostHash(kind int32, f Field) int64 {
	if Host.Hash == nil {
		return unavailable
	}
	return int64(Host.Hash(int(kind), f))
}

func hostListHas(list int32, f Field) int32 {
	if Host.ListHas == nil {
		return unavailable
	}
	if Host.ListHas(int(list), f) {
		return 1
	}
	return 0
}

func hostCounterAdd(ns int32, key Field, delta int64, window int32) int64 {
	if Host.Count == nil {
		return unavailable
	}
	return Host.Count(uint32(ns), key, delta, time.Duration(window)*time.Second)
}

func hostGet(key string, buf []byte) int32 {
	if Host.Get == nil {
		return unavailable
	}
	v, ok := Host.Get(key)
	if !ok {
		return noEntry
	}
	return fit(buf, string(v))
}

func hostPut(key string, value []byte, ttl int32) int32 {
	if Host.Put == nil {
		return unavailable
	}
	Host.Put(key, value, time.Duration(ttl)*time.Second)
	return 0
}

func hostRand() int64 {
	if Host.Rand == nil {
		return 0
	}
	return int64(Host.Rand())
}

func hostLog(level Level, line string) {
	if Host.Log != nil {
		Host.Log(level, line)
	}
}

func hostOutcome(rule, label string) int32 {
	if Host.Outcome == nil {
		return unavailable
	}
	if score, ok := Host.Outcome(rule, label); ok {
		return int32(score)
	}
	return noEntry
}

func hostExplain(part int32, text string) {
	if Host.Explain != nil {
		Host.Explain(int(part), text)
	}
}

func hostReview() {
	if Host.Review != nil {
		Host.Review()
	}
}

func hostExempt(rule string) int32 {
	if Host.Exempt == nil {
		return unavailable
	}
	Host.Exempt(rule)
	return 0
}

func hostCondition(search int32, buf []byte) int32 {
	if Host.Condition == nil {
		return unavailable
	}
	matched, known, entry := Host.Condition(int(search))
	switch {
	case !known:
		return noEntry
	case !matched:
		return 0
	}
	return 1 + fit(buf, entry)
}

func hostRuleText(number int32, buf []byte) int32 {
	if Host.RuleText == nil {
		return unavailable
	}
	return fit(buf, Host.RuleText(int(number)))
}
