package domain

import (
	"encoding/base32"
	"encoding/binary"
	"time"
)

// Slots is the number of slots, which never changes. Every ID belongs to one slot.
const Slots = 1024

// A Slot is a partition of the key space, from 0 to [Slots]-1. Each shard owns an equal range of slots.
type Slot uint16

// Shard returns which of n shards owns the slot. n must be a power of two, at most [Slots].
func (s Slot) Shard(n int) int { return int(s) * n / Slots }

// An ID identifies an item. The first two bytes hold its [Slot], so that any node can route it. The next six hold its
// creation time in Unix milliseconds. The last eight are random, or a hash if a repeated creation must find the same
// item. IDs sort by slot, then by time. The zero ID means "none".
type ID [16]byte

// IDLen is the length of an ID's text form.
const IDLen = 26

// idEncoding is Crockford's base32 without padding. It avoids letters that look like digits, and preserves sort order.
var idEncoding = base32.NewEncoding("0123456789abcdefghjkmnpqrstvwxyz").WithPadding(base32.NoPadding)

// NewID builds an ID from a slot, a creation time and entropy.
func NewID(slot Slot, at time.Time, entropy uint64) ID {
	var id ID
	ms := uint64(max(at.UnixMilli(), 0))
	binary.BigEndian.PutUint64(id[:8], uint64(slot%Slots)<<48|ms&(1<<48-1))
	binary.BigEndian.PutUint64(id[8:], entropy)
	return id
}

// Slot returns the slot that the ID belongs to.
func (id ID) Slot() Slot { return Slot(binary.BigEndian.Uint16(id[:])) }

// Time returns the creation time in the ID, to the millisecond.
func (id ID) Time() time.Time {
	return time.UnixMilli(int64(binary.BigEndian.Uint64(id[:8]) & (1<<48 - 1))).UTC()
}

// IsZero reports whether id is the zero ID.
func (id ID) IsZero() bool { return id == ID{} }

// String returns the text form, which has 26 lowercase characters.
func (id ID) String() string { return string(id.Append(make([]byte, 0, IDLen))) }

// Append appends the text form to b.
func (id ID) Append(b []byte) []byte { return idEncoding.AppendEncode(b, id[:]) }

// MarshalText returns the text form, which is empty for the zero ID.
func (id ID) MarshalText() ([]byte, error) {
	if id.IsZero() {
		return []byte{}, nil
	}
	return id.Append(nil), nil
}

// UnmarshalText is like [ParseID], but also accepts empty text as the zero ID.
func (id *ID) UnmarshalText(text []byte) error {
	if len(text) == 0 {
		*id = ID{}
		return nil
	}
	parsed, err := ParseID(string(text))
	if err == nil {
		*id = parsed
	}
	return err
}

// ParseID parses the text form of an ID. It accepts only the canonical encoding, so that each ID has one spelling. It
// returns an Invalid error for any other text, for a slot that is out of range, and for the zero ID.
func ParseID(text string) (ID, error) {
	var id ID
	if len(text) != IDLen {
		return ID{}, Errorf(Invalid, "An ID must be %d characters.", IDLen)
	}
	var raw [17]byte
	n, err := idEncoding.Decode(raw[:], []byte(text))
	if err != nil || n != len(id) {
		return ID{}, Errorf(Invalid, "This is not a valid ID.")
	}
	copy(id[:], raw[:])
	if id.IsZero() || id.Slot() >= Slots || id.String() != text {
		return ID{}, Errorf(Invalid, "This is not a valid ID.")
	}
	return id, nil
}

// SlotOf hashes any bytes to a slot with FNV-1a (64 bit, folded). The mapping is part of the storage format.
func SlotOf(parts ...[]byte) Slot { return Slot(Hash64(parts...) % Slots) }

// Hash64 computes FNV-1a over the length-prefixed parts, and applies Murmur3's 64-bit finalizer to mix the low bits. It
// is part of the storage format, and is not a cryptographic hash.
func Hash64(parts ...[]byte) uint64 {
	const offset, prime = 14695981039346656037, 1099511628211
	h := uint64(offset)
	for _, p := range parts {
		h = (h ^ uint64(len(p))) * prime
		for _, c := range p {
			h = (h ^ uint64(c)) * prime
		}
	}
	h ^= h >> 33
	h *= 0xff51afd7ed558ccd
	h ^= h >> 33
	h *= 0xc4ceb9fe1a85ec53
	return h ^ h>>33
}
