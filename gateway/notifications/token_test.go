package notifications

import (
	"strings"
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

func FuzzMailboxToken(f *testing.F) {
	secret := []byte("secret")
	f.Add("blog", "gil@mail.example", true, "")
	f.Add("", `"g il"@mail.example`, false, mailboxTokenPrefix+"AAAA")
	f.Fuzz(func(t *testing.T, space, address string, request bool, forged string) {
		issued := mailboxSubscription{space: strings.ReplaceAll(space, " ", ""), address: address, request: request}
		if got, ok := parseMailboxToken(secret, issued.token(secret)); !ok || got != issued {
			t.Errorf("%+v came back as %+v, %v", issued, got, ok)
		}
		for _, token := range []string{forged, issued.token([]byte("other"))} {
			if _, ok := parseMailboxToken(secret, token); ok {
				t.Errorf("%q is accepted", token)
			}
		}
	})
}
