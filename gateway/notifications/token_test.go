package notifications

import (
	"testing"

	"ticketing/domain"
)

// Only the token that was issued is accepted, and only with the secret that issued it.
func FuzzUnsubscribeToken(f *testing.F) {
	secret := []byte("secret")
	issued := subscription{domain.ID{0, 7, 9}, domain.EmailReplies}
	valid := issued.token(secret)
	for _, token := range []string{valid, valid + "\n", valid[:23], "", "A" + valid, issued.token([]byte("other")),
		subscription{issued.user, domain.EmailAll}.token(secret)[:23] + valid[23:]} {
		f.Add(token)
	}
	f.Fuzz(func(t *testing.T, token string) {
		if s, ok := parseToken(secret, token); ok != (token == valid) || ok && s != issued {
			t.Errorf("%q: %+v, %v", token, s, ok)
		}
	})
}
