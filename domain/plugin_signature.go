package domain

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"time"
)

// signatureDomain prefixes every signed message, so that a signature made for another purpose is never valid here.
const signatureDomain = "ticketing plugin v1\x00"

// A Signature is a detached Ed25519 signature (RFC 8032) over a module's digest, its name and its author's version.
type Signature struct {
	Key  string `cbor:"1,keyasint" json:"key"` // the key's ID; see [SignerKey.ID]
	Sig  []byte `cbor:"2,keyasint" json:"signature"`
	Name string `cbor:"3,keyasint,omitempty" json:"signer,omitzero"` // the key's name, once verified
}

// A SignerKey is a public key whose signatures this server accepts.
type SignerKey struct {
	Name    string    `cbor:"1,keyasint" json:"name"`
	Public  []byte    `cbor:"2,keyasint" json:"publicKey"` // 32 bytes
	AddedBy ID        `cbor:"3,keyasint,omitzero" json:"addedBy,omitzero"`
	AddedAt time.Time `cbor:"4,keyasint" json:"addedAt"`
}

// ID returns the first 16 hexadecimal digits of the public key's SHA-256 hash.
func (k SignerKey) ID() string { return KeyID(k.Public) }

// KeyID returns the ID of a public key; see [SignerKey.ID].
func KeyID(public []byte) string {
	sum := sha256.Sum256(public)
	return hex.EncodeToString(sum[:8])
}

// SignedMessage returns the bytes that a version's signature covers. The name and version are length-prefixed, so that
// different versions never have the same message.
func SignedMessage(d Digest, name, version string) []byte {
	m := append([]byte(signatureDomain), d[:]...)
	for _, s := range [...]string{name, version} {
		m = binary.BigEndian.AppendUint32(m, uint32(len(s)))
		m = append(m, s...)
	}
	return m
}

// Verify reports whether sig is this key's valid signature of a plugin version.
func (k SignerKey) Verify(sig []byte, d Digest, name, version string) bool {
	return len(k.Public) == ed25519.PublicKeySize && len(sig) == ed25519.SignatureSize &&
		ed25519.Verify(ed25519.PublicKey(k.Public), SignedMessage(d, name, version), sig)
}
