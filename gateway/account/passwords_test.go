package account

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func FuzzPHC(f *testing.F) {
	f.Add("$argon2id$v=19$m=19456,t=2,p=1$c2FsdHNhbHQ$a2V5a2V5a2V5a2V5a2V5a2V5")
	f.Fuzz(func(t *testing.T, s string) {
		if h, ok := parsePHC(s); ok && (h.memory > 1<<20 || h.time > 100 || len(h.key) > 64) {
			t.Errorf("%q: %+v", s, h)
		}
	})
}

func TestPasswordsInParallelAreBounded(t *testing.T) {
	p := newPasswords(domain.MinPassword, 0)
	p.queue = 0
	_, err := p.hash(t.Context(), "x")
	if domain.KindOf(err) != domain.Unavailable {
		t.Errorf("%v", err)
	}
}

func TestPasswordHash(t *testing.T) {
	p := newPasswords(domain.MinPassword, 0)
	h := HashPassword("a password")
	for _, tc := range []struct {
		hash, password string
		want           bool
	}{
		{h, "a password", true}, {h, "a password ", false}, {"", "", false}, {"nonsense", "a password", false},
		{strings.Replace(h, "m=19456", "m=99999999", 1), "a password", false},
	} {
		if got, err := p.verify(t.Context(), tc.hash, tc.password); got != tc.want || err != nil {
			t.Errorf("%q %q: %v, %v", tc.hash, tc.password, got, err)
		}
	}
}
