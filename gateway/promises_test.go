package gateway

import (
	"crypto/sha256"
	"encoding/base64"
	"time"

	"ticketing/domain"
)

// What clients and people go by, in words and numbers of its own: a test that took them from the code would not notice that they change.
const (
	csrfField  = "csrf_token"
	csrfHeader = "X-CSRF-Token"
	keyField   = "idempotency_key"

	bodyLimit     = 1 << 20 // bytes
	headerLimit   = 16 << 10
	maxToken      = 4 << 10
	maxStreams    = 4 // of one session
	readsAMinute  = 600
	writesAMinute = 120
	proofsAMinute = 30
	freeFailures  = 5 // wrong passwords before one has to wait

	lastDelay  = 15 * time.Minute // the longest wait after a wrong password
	provenLife = 15 * time.Minute // how long a password that was given is good for what needs one
	staleLife  = time.Hour        // how long after its end a token still reads what may be old
)

// protection are the headers that every reply has.
var protection = []string{
	"Content-Security-Policy", "Cache-Control", "X-Content-Type-Options", "X-Frame-Options", "Referrer-Policy",
	"Cross-Origin-Opener-Policy", "Cross-Origin-Resource-Policy", "Permissions-Policy",
}

// mailed is the token of a link that was mailed to a user, and the hash of it that the users service keeps.
func mailed(user domain.ID) (text string, hash []byte) {
	raw := append(user[:], "32 bytes that nobody could guess"...)
	sum := sha256.Sum256(raw)
	return base64.RawURLEncoding.EncodeToString(raw), sum[:]
}
