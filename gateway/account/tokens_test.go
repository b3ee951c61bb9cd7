package account

import (
	"strings"
	"testing"

	"ticketing/domain"
)

// What a refresh token or a mailed one is read from is as its client sent it.
func FuzzSecretText(f *testing.F) {
	k := newRefreshKey(make([]byte, 32))
	whole := k.text(refreshToken{domain.ID{1}, domain.ID{2}, 3})
	mailed, _ := newLinkToken(domain.ID{1})
	for _, s := range []string{whole, whole[1:], whole + "=", strings.Repeat("\n", 60) + whole[:36], mailed, mailed[:20] + "\n" + mailed[20:], ""} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if token, ok := k.open(text); ok && k.text(token) != text {
			t.Errorf("%q is read as %q", text, k.text(token))
		}
		if user, _, err := parseLinkToken(text); err == nil && user.Slot() >= domain.Slots {
			t.Errorf("%q is of slot %d", text, user.Slot())
		}
	})
}

// BenchmarkRefresh is a refresh without the network and the services.
func BenchmarkRefresh(b *testing.B) {
	k := newRefreshKey(make([]byte, 32))
	text := k.text(refreshToken{number: 7})
	b.ReportAllocs()
	for b.Loop() {
		t, ok := k.open(text)
		if !ok {
			b.Fatal("not ours")
		}
		k.hash(t)
		k.hash(t.next())
		k.text(t.next())
	}
}
