package domain

import (
	"encoding/base32"
	"encoding/binary"
	"hash/crc32"
	"strings"
	"time"
)

// An API key consists of KeyPrefix and 40 characters from A-Z and 2-7: the base32 encoding of a secret and its CRC-32.
// Secret scanners can find leaked keys with the pattern tkt_[A-Z2-7]{40}. The checksum distinguishes a mistyped key
// from an unknown one.
const (
	KeyPrefix     = "tkt_"
	KeySecret     = 21 // bytes
	encodedKeyLen = (KeySecret + crc32.Size) * 8 / 5
	keyStartLen   = len(KeyPrefix) + 4
)

// Limits of API keys.
const (
	MaxKeys    = 1_000
	MaxOverlap = 30 * 24 * time.Hour // the longest time that the previous key stays valid after a rotation
)

// NewKeyText encodes a secret as an API key. The secret must have [KeySecret] cryptographically random bytes.
func NewKeyText(secret []byte) string {
	b := binary.BigEndian.AppendUint32(secret[:KeySecret:KeySecret], crc32.ChecksumIEEE(secret[:KeySecret]))
	return KeyPrefix + base32.StdEncoding.EncodeToString(b)
}

// IsKeyText reports whether a bearer token has the prefix of an API key.
func IsKeyText(token string) bool { return strings.HasPrefix(token, KeyPrefix) }

// HashKey returns the digest by which an API key is looked up, and whether the key's format and checksum are valid.
func HashKey(text string) (hash Digest, whole bool) {
	raw, err := base32.StdEncoding.DecodeString(strings.TrimPrefix(text, KeyPrefix))
	if err != nil || len(text) != len(KeyPrefix)+encodedKeyLen || !IsKeyText(text) {
		return hash, false
	}
	sum := binary.BigEndian.Uint32(raw[KeySecret:])
	return DigestOf([]byte(text)), crc32.ChecksumIEEE(raw[:KeySecret]) == sum
}

// KeyStart returns the first characters of an API key, which identify it in lists. They grant no access.
func KeyStart(text string) string { return text[:keyStartLen] }

// APIKey authenticates an integration without a user's password. Each key has its own account, which owns the content
// that is posted with the key.
type APIKey struct {
	ID     ID     `cbor:"1,keyasint"` // also the ID of the key's account
	Name   string `cbor:"2,keyasint"`
	Scopes Scopes `cbor:"3,keyasint"`
	// Space is the slug of the space that the key is restricted to. Empty means all spaces.
	Space     string    `cbor:"4,keyasint,omitempty"`
	Hash      Digest    `cbor:"5,keyasint"`
	Start     string    `cbor:"6,keyasint"`          // see [KeyStart]
	Former    Digest    `cbor:"7,keyasint,omitzero"` // the hash before the last rotation, valid until FormerEnd
	FormerEnd time.Time `cbor:"8,keyasint,omitzero"`
	CreatedAt time.Time `cbor:"9,keyasint"`
	CreatedBy ID        `cbor:"10,keyasint"`
	ExpiresAt time.Time `cbor:"11,keyasint,omitzero"` // zero: never
	UsedAt    time.Time `cbor:"12,keyasint,omitzero"` // the last use, to the minute; zero: never
	// Expired is set some time after ExpiresAt. The key then stays expired whatever the clock shows.
	Expired bool `cbor:"13,keyasint,omitempty"`

	Custody       Custody `cbor:"1260,keyasint,omitzero"`
	FormerCustody Custody `cbor:"1261,keyasint,omitzero"` // of the secret before the last rotation
}

// CustodyOf returns the custody of the current or the previous secret.
func (k *APIKey) CustodyOf(hash Digest) Custody {
	if hash == k.Hash {
		return k.Custody
	}
	return k.FormerCustody
}

// Over reports whether the key has expired at the given time.
func (k *APIKey) Over(at time.Time) bool {
	return k.Expired || (!k.ExpiresAt.IsZero() && !at.Before(k.ExpiresAt))
}

// Opens reports whether hash matches the current key, or the previous key if that is still valid at the given time. It
// does not check ExpiresAt; see [APIKey.Over].
func (k *APIKey) Opens(hash Digest, at time.Time) bool {
	return hash == k.Hash || (hash == k.Former && at.Before(k.FormerEnd))
}

// KeyUse records when an API key was used.
type KeyUse struct {
	ID ID        `cbor:"1,keyasint"`
	At time.Time `cbor:"2,keyasint"`
}

// CreateKey creates an API key. The key's account must already exist.
type CreateKey struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	Key  APIKey    `cbor:"3,keyasint"`
}

// RotateKey replaces an API key's secret. The previous secret stays valid for Overlap.
type RotateKey struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal     `cbor:"2,keyasint"`
	ID      ID            `cbor:"3,keyasint"`
	Hash    Digest        `cbor:"4,keyasint"`
	Start   string        `cbor:"5,keyasint"`
	Overlap time.Duration `cbor:"6,keyasint,omitempty"`
}

// EndKey revokes an API key. The key's account remains as the author of its content.
type EndKey struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}
