package account

import (
	"runtime"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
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
	p := newPasswords(&edge.Config{PasswordMin: domain.MinPassword})
	p.queue = 0
	_, err := p.hash(t.Context(), "x")
	if domain.KindOf(err) != domain.Unavailable {
		t.Errorf("%v", err)
	}
}

func TestPasswordHash(t *testing.T) {
	p := newPasswords(&edge.Config{PasswordMin: domain.MinPassword})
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

func TestConcurrentHashesFitTheMemoryLimit(t *testing.T) {
	cpus := runtime.GOMAXPROCS(0)
	for limit, want := range map[int64]int{0: cpus, 64 << 20: 1, 192 << 20: 1, 384 << 20: min(2, cpus), 1 << 40: cpus} {
		if got := cap(newPasswords(&edge.Config{MemoryLimit: limit}).slots); got != want {
			t.Errorf("%d hashes at a time within %d MiB, want %d", got, limit>>20, want)
		}
	}
}
