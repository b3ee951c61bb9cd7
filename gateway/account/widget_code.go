package account

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// A sign-in code is base64url of: user (16 bytes), the confirming session (16), expiration in Unix milliseconds (8),
// and an HMAC-SHA-256 of these, the scope and the PKCE challenge. Any node can verify it. The users service records
// its use.
const (
	codeBody = 16 + 16 + 8
	codeLife = 2 * time.Minute
)

type signInCode struct {
	user, session domain.ID
	expires       time.Time
}

// seal returns the code's text, which is valid only for one scope and challenge.
func (k signInCode) seal(secret []byte, scope domain.SessionScope, challenge string) string {
	b := append(append(make([]byte, 0, codeBody+sha256.Size), k.user[:]...), k.session[:]...)
	b = binary.BigEndian.AppendUint64(b, uint64(k.expires.UnixMilli()))
	mac := hmac.New(sha256.New, edge.Derive(secret, "ticketing sign-in code 1"))
	mac.Write(b)
	mac.Write([]byte(challenge + "\x00" + scope.Space + "\x00" + scope.Origin))
	return base64.RawURLEncoding.EncodeToString(mac.Sum(b))
}

// openCode verifies a code against a PKCE verifier (RFC 7636, method S256). It does not check the expiration.
func openCode(secret []byte, scope domain.SessionScope, text, verifier string) (k signInCode, ok bool) {
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(b) != codeBody+sha256.Size || len(verifier) < 43 || len(verifier) > 128 {
		return k, false
	}
	k = signInCode{domain.ID(b), domain.ID(b[16:]), time.UnixMilli(int64(binary.BigEndian.Uint64(b[32:])))}
	sum := sha256.Sum256([]byte(verifier))
	// Comparing the texts leaves each code one spelling, by which its use is recorded.
	return k, hmac.Equal([]byte(text), []byte(k.seal(secret, scope, base64.RawURLEncoding.EncodeToString(sum[:]))))
}
