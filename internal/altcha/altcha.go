// Package altcha creates and verifies proof-of-work challenges in version 2 of ALTCHA's format, with PBKDF2.
//
// The server picks a secret counter, and derives a key from a nonce and that counter. The client gets the key's first
// half, and tries counters until it finds the key. The server verifies the key with an HMAC, without deriving it again.
// The caller must make sure that each nonce is accepted only once.
package altcha

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"time"
)

const (
	iterations = 5_000
	keyLength  = 32
	maxPayload = 4 << 10
)

// The errors of [Signer.Verify].
var (
	ErrInvalid = errors.New("altcha: invalid solution")
	ErrExpired = errors.New("altcha: expired challenge")
)

// Parameters describe the work. They are signed as JSON with sorted keys, so the fields are in alphabetical order.
type Parameters struct {
	Algorithm string `json:"algorithm"`
	Cost      int    `json:"cost"`
	Data      struct {
		Purpose string `json:"purpose"`
	} `json:"data"`
	ExpiresAt    int64  `json:"expiresAt"` // in Unix seconds
	KeyLength    int    `json:"keyLength"`
	KeyPrefix    string `json:"keyPrefix"`
	KeySignature string `json:"keySignature"`
	Nonce        string `json:"nonce"`
	Salt         string `json:"salt"`
}

// A Challenge is what a client has to solve.
type Challenge struct {
	Parameters Parameters `json:"parameters"`
	Signature  string     `json:"signature"`
}

// A Signer has the two secrets of a server.
type Signer struct{ Secret, KeySecret []byte }

func sign(secret, message []byte) string {
	mac := hmac.New(sha256.New, secret)
	mac.Write(message)
	return hex.EncodeToString(mac.Sum(nil))
}

func (s Signer) signParameters(p *Parameters) string {
	encoded, _ := json.Marshal(p) // none of its types can fail
	return sign(s.Secret, encoded)
}

// New returns a challenge whose solution is counter. A client derives that many keys, and one more.
func (s Signer) New(purpose string, counter uint32, expires time.Time) (Challenge, error) {
	nonce := make([]byte, 16)
	salt := make([]byte, 16)
	_, _ = rand.Read(nonce) // never fails
	_, _ = rand.Read(salt)
	key, err := pbkdf2.Key(sha256.New, string(binary.BigEndian.AppendUint32(nonce, counter)), salt, iterations, keyLength)
	if err != nil {
		return Challenge{}, err
	}
	p := Parameters{
		Algorithm:    "PBKDF2/SHA-256",
		Cost:         iterations,
		ExpiresAt:    expires.Unix(),
		KeyLength:    keyLength,
		KeyPrefix:    hex.EncodeToString(key[:keyLength/2]),
		KeySignature: sign(s.KeySecret, key),
		Nonce:        hex.EncodeToString(nonce),
		Salt:         hex.EncodeToString(salt),
	}
	p.Data.Purpose = purpose
	return Challenge{p, s.signParameters(&p)}, nil
}

// Verify checks a client's payload, which is a challenge and its solution as JSON in base64.
func (s Signer) Verify(payload, purpose string, now time.Time) (Parameters, error) {
	var in struct {
		Challenge Challenge `json:"challenge"`
		Solution  struct {
			DerivedKey string `json:"derivedKey"`
		} `json:"solution"`
	}
	if len(payload) > maxPayload {
		return Parameters{}, ErrInvalid
	}
	decoded, err := base64.StdEncoding.DecodeString(payload)
	if err != nil || json.Unmarshal(decoded, &in) != nil {
		return Parameters{}, ErrInvalid
	}
	p := in.Challenge.Parameters
	key, err := hex.DecodeString(in.Solution.DerivedKey)
	switch {
	case err != nil, p.Data.Purpose != purpose,
		!hmac.Equal([]byte(s.signParameters(&p)), []byte(in.Challenge.Signature)),
		!hmac.Equal([]byte(sign(s.KeySecret, key)), []byte(p.KeySignature)):
		return Parameters{}, ErrInvalid
	case now.Unix() >= p.ExpiresAt:
		return Parameters{}, ErrExpired
	}
	return p, nil
}
