package domain

import (
	"encoding/base32"
	"encoding/binary"
	"hash/crc32"
	"strings"
	"time"
)

// A key's text is KeyPrefix and 40 characters of A-Z and 2-7: base32 of a secret and its CRC-32. Scanners find leaked
// ones by tkt_[A-Z2-7]{40}, and a typing error is told from a key that is not known.
const (
	KeyPrefix = "tkt_"
	KeySecret = 21 // bytes
	keyText   = (KeySecret + crc32.Size) * 8 / 5
	keyStart  = len(KeyPrefix) + 4
)

// Bounds of programs' keys.
const (
	MaxKeys    = 1_000
	MaxOverlap = 30 * 24 * time.Hour // for which a key's text is good after another one took its place
)

// NewKeyText makes the text of a key of [KeySecret] bytes that nobody can guess.
func NewKeyText(secret []byte) string {
	b := binary.BigEndian.AppendUint32(secret[:KeySecret:KeySecret], crc32.ChecksumIEEE(secret[:KeySecret]))
	return KeyPrefix + base32.StdEncoding.EncodeToString(b)
}

// IsKeyText reports whether a bearer token is meant to be a key.
func IsKeyText(token string) bool { return strings.HasPrefix(token, KeyPrefix) }

// HashKey returns the digest of a key's text, by which the key is found, and whether all of it is there.
func HashKey(text string) (hash Digest, whole bool) {
	raw, err := base32.StdEncoding.DecodeString(strings.TrimPrefix(text, KeyPrefix))
	if err != nil || len(text) != len(KeyPrefix)+keyText || !IsKeyText(text) {
		return hash, false
	}
	sum := binary.BigEndian.Uint32(raw[KeySecret:])
	return DigestOf([]byte(text)), crc32.ChecksumIEEE(raw[:KeySecret]) == sum
}

// KeyStart is the part of a key's text by which people tell keys apart. It opens nothing.
func KeyStart(text string) string { return text[:keyStart] }

// APIKey lets a program in without a person's password. What the program writes belongs to an account of its own.
type APIKey struct {
	ID        ID        `cbor:"1,keyasint"` // of its account, too
	Name      string    `cbor:"2,keyasint"`
	Scopes    Scopes    `cbor:"3,keyasint"`
	Space     string    `cbor:"4,keyasint,omitempty"` // the slug of the one that it is for; empty: all
	Hash      Digest    `cbor:"5,keyasint"`
	Start     string    `cbor:"6,keyasint"`           // see [KeyStart]
	Former    Digest    `cbor:"7,keyasint,omitzero"`  // the hash before, good until FormerEnd
	FormerEnd time.Time `cbor:"8,keyasint,omitzero"`  //
	CreatedAt time.Time `cbor:"9,keyasint"`           //
	CreatedBy ID        `cbor:"10,keyasint"`          //
	ExpiresAt time.Time `cbor:"11,keyasint,omitzero"` // zero: never
	UsedAt    time.Time `cbor:"12,keyasint,omitzero"` // the last time, to the minute; zero: never
}

// Over reports whether the key has expired at a time.
func (k *APIKey) Over(at time.Time) bool { return !k.ExpiresAt.IsZero() && !at.Before(k.ExpiresAt) }

// Opens reports whether a text of this hash is the key's at a time.
func (k *APIKey) Opens(hash Digest, at time.Time) bool {
	return hash == k.Hash || (hash == k.Former && at.Before(k.FormerEnd))
}

// KeyUse is when a program came with its key.
type KeyUse struct {
	ID ID        `cbor:"1,keyasint"`
	At time.Time `cbor:"2,keyasint"`
}

// CreateKey makes a key. Its account is there already.
type CreateKey struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	Key  APIKey    `cbor:"3,keyasint"`
}

// RotateKey gives a key another text. The one before is good for Overlap.
type RotateKey struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal     `cbor:"2,keyasint"`
	ID      ID            `cbor:"3,keyasint"`
	Hash    Digest        `cbor:"4,keyasint"`
	Start   string        `cbor:"5,keyasint"`
	Overlap time.Duration `cbor:"6,keyasint,omitempty"`
}

// EndKey takes a key away. Its account stays, as the author of what it wrote.
type EndKey struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}
