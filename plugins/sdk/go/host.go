package rule

import (
	"encoding/binary"
	"time"
)

// Match finds the first match of a word set in a text field. set is an index into the configuration's "match" property,
// and pattern is the index of the matching word in that set. It requires the capability "match".
func Match(set int, f Field) (pattern int, ok bool) { return hit(hostMatch(int32(set), f)) }

// Regex is like [Match], for the regular expressions in the "regex" property. It requires the capability "regex".
func Regex(set int, f Field) (pattern int, ok bool) { return hit(hostRegex(int32(set), f)) }

func hit(result int64) (int, bool) {
	if result < 0 {
		return 0, false
	}
	return int(result >> 32), true
}

// A Hit is one match of a word in a field.
type Hit struct {
	Pattern int // the index of the word in its set
	Offset  int // the byte offset of the match in the field
}

// matchDisguised makes match_all find disguised words, as match does.
const matchDisguised = 1 << 30

// MatchAll appends up to 1,000 matches of a word set in a text field to hits. It requires the capability "match".
func MatchAll(hits []Hit, set int, f Field) []Hit {
	raw := grow(func(buf []byte) int32 {
		n := hostMatchAll(int32(set)|matchDisguised, f, buf)
		if n < 0 { // the host may be too old for the flag
			n = hostMatchAll(int32(set), f, buf)
		}
		return max(n, 0) * 8
	})
	for ; len(raw) >= 8; raw = raw[8:] {
		hits = append(hits, Hit{int(binary.LittleEndian.Uint32(raw)), int(binary.LittleEndian.Uint32(raw[4:]))})
	}
	return hits
}

// A Form is a way to normalize text for comparison.
type Form int32

// The forms.
const (
	Lower    Form = iota + 1 // lower case
	Folded                   // the form that Match compares
	Skeleton                 // folded, with look-alike letters unified (Unicode Technical Standard 39)
)

// Normalized returns a text field in the given form. It requires the capability "norm".
func Normalized(form Form, f Field) string {
	return string(grow(func(buf []byte) int32 { return hostNorm(form, f, buf) }))
}

// Hash returns a hash of a field's folded text, or 0 if the item does not have the field. It requires the capability
// "hash".
func Hash(f Field) uint64 { return hashed(1, f) }

// SimHash is like [Hash], but the hashes of near-duplicate texts differ in only a few bits.
func SimHash(f Field) uint64 { return hashed(2, f) }

// hashed calls the host's hash function, and maps the ABI's six error codes to 0. A real hash equals an error code with
// a probability below 2^-61.
func hashed(kind int32, f Field) uint64 {
	if h := hostHash(kind, f); h < -6 || h >= 0 {
		return uint64(h)
	}
	return 0
}

// ListHas reports whether a field's folded value is an entry of a list. list is an index into the configuration's
// "lists" property. It requires the capability "lists".
func ListHas(list int, f Field) bool { return hostListHas(int32(list), f) == 1 }

// Count adds delta to a sliding-window counter, and returns its sum over the last window. The counter is identified by
// ns and the value of the field key. window is truncated to whole seconds, and ranges from 1 second to 31 days. ok is
// false on failure: for example, if the item does not have the field, or a new counter would exceed the rule's storage
// quota. It requires the capability "counters".
//
// Counters are stored in the slot of the item's author, and authors are distributed over 1,024 slots. A counter keyed
// by Author therefore counts one author's items, and a counter keyed by Text counts those of all authors in the slot.
func Count(ns uint32, key Field, delta int64, window time.Duration) (sum int64, ok bool) {
	n := hostCounterAdd(int32(ns), key, delta, int32(window/time.Second))
	return max(n, 0), n >= 0
}

// Get returns a copy of the value that [Put] stored under key in the slot of the item's author, or nil if there is
// none. It requires the capability "kv".
func Get(key string) []byte {
	return grow(func(buf []byte) int32 { return hostGet(key, buf) })
}

// Put stores up to 4 KiB under key, and reports whether it succeeded. It fails, for example, if the rule's storage
// quota is full. The value expires after ttl, rounded up to whole seconds, or never if ttl is 0. It requires the
// capability "kv".
//
// Like counters, values are shared by all authors in the slot of the item's author. To store one value per author,
// include the author's ID in the key.
func Put(key string, value []byte, ttl time.Duration) bool {
	if len(value) == 0 {
		value = []byte{}
	}
	return hostPut(key, value, int32((ttl+time.Second-1)/time.Second)) == 0
}

// Delete deletes the value under key in the slot of the item's author. It requires the capability "kv".
func Delete(key string) { hostPut(key, nil, 0) }

// Rand returns the next number from a generator that is seeded from the item and the rule's name. It requires the
// capability "rand".
func Rand() uint64 { return uint64(hostRand()) }

// A Level is the severity of a log line.
type Level int32

// The levels.
const (
	Debug Level = iota
	Info
	Warn
	Error
)

// Log writes a line to the rule's log, which operators can read. Output is limited to 4 KiB per item by default. It
// requires the capability "log".
func Log(level Level, line string) { hostLog(level, line) }
