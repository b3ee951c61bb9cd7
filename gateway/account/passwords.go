package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// The Argon2id parameters are OWASP's minimum: 19 MiB, two passes and one lane. A hash takes about 29 ms of CPU time.
const (
	argonMemory = 19 << 10 // KiB
	argonTime   = 2
	argonLanes  = 1
	argonSalt   = 16
	argonKey    = 32
)

// Passwords hashes and verifies passwords. It limits concurrency, because each hash needs much memory and a whole core.
type Passwords struct {
	slots     chan struct{}
	waiting   atomic.Int32
	queue     int32
	dummy     phc          // verified for unknown users, so that they take as long as known ones
	site      []string     // words from the site's host names
	minLength int          // of a new password, in characters
	Hashed    atomic.Int64 // hashes computed so far
}

// newPasswords returns a hasher that computes one hash per CPU at a time, within an eighth of the memory limit.
func newPasswords(c *edge.Config, site ...string) *Passwords {
	n := runtime.GOMAXPROCS(0)
	if c.MemoryLimit > 0 {
		n = max(1, min(n, int(c.MemoryLimit/8/(argonMemory<<10))))
	}
	p := &Passwords{slots: make(chan struct{}, n), queue: int32(32 * n), minLength: c.PasswordMin, site: site}
	p.dummy = phc{
		memory: cmp.Or(c.PasswordMemory, argonMemory),
		time:   argonTime,
		lanes:  argonLanes,
		salt:   random(argonSalt),
		key:    random(argonKey),
	}
	return p
}

// acquire waits for a hashing slot. It returns Unavailable if the queue is full or ctx is done.
func (p *Passwords) acquire(ctx context.Context) error {
	busy := &domain.Error{
		Kind: domain.Unavailable,
		Code: domain.CodeBusy,
		Msg: "Too many sign-in requests right " +
			"now. Try again.",
		RetryAfter: time.Second,
	}
	if p.waiting.Add(1) > p.queue {
		p.waiting.Add(-1)
		return busy
	}
	defer p.waiting.Add(-1)
	select {
	case p.slots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return busy
	}
}

// hash returns the PHC string of a password.
func (p *Passwords) hash(ctx context.Context, password string) (string, error) {
	if err := p.acquire(ctx); err != nil {
		return "", err
	}
	defer func() { <-p.slots }()
	p.Hashed.Add(1)
	return hashRaw(normalizePassword(password), p.dummy.memory), nil
}

// normalizePassword applies NFKC, because systems and browsers encode the same characters in different ways.
func normalizePassword(password string) string { return norm.NFKC.String(password) }

// HashPassword returns the hash of a password as a PHC string, for accounts that are created without the gateway, such
// as the first operator's. It takes about 30 ms and 19 MiB.
func HashPassword(password string) string { return hashRaw(normalizePassword(password), argonMemory) }

// HashPasswordWith is [HashPassword] with the memory cost of [edge.Config.PasswordMemory].
func HashPasswordWith(password string, memory uint32) string {
	return hashRaw(normalizePassword(password), cmp.Or(memory, argonMemory))
}

// hashRaw hashes a password without normalizing it, using memory KiB.
func hashRaw(password string, memory uint32) string {
	salt := random(argonSalt)
	key := argon2.IDKey([]byte(password), salt, argonTime, memory, argonLanes, argonKey)
	b64 := base64.RawStdEncoding
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s", argon2.Version, memory, argonTime, argonLanes,
		b64.EncodeToString(salt), b64.EncodeToString(key))
}

func random(n int) []byte {
	b := make([]byte, n)
	rand.Read(b) // never fails
	return b
}

// verify reports whether a password matches a hash. Old hashes were computed without normalization, so a password that
// differs from its normalized form is tried both ways. For a wrong password, the number of hashes depends only on the
// password. An empty or malformed hash is replaced by the dummy, and never matches.
func (p *Passwords) verify(ctx context.Context, hash, password string) (bool, error) {
	h, ok := parsePHC(hash)
	if !ok {
		h = p.dummy
	}
	if err := p.acquire(ctx); err != nil {
		return false, err
	}
	defer func() { <-p.slots }()
	fits := p.matches(h, normalizePassword(password))
	if !fits && normalizePassword(password) != password {
		fits = p.matches(h, password)
	}
	return fits && ok, nil
}

func (p *Passwords) matches(h phc, password string) bool {
	p.Hashed.Add(1)
	key := argon2.IDKey([]byte(password), h.salt, h.time, h.memory, h.lanes, uint32(len(h.key)))
	return subtle.ConstantTimeCompare(key, h.key) == 1
}

type phc struct {
	memory, time uint32
	lanes        uint8
	salt, key    []byte
}

// parsePHC parses an Argon2id PHC string, and rejects parameters outside the supported bounds.
func parsePHC(s string) (h phc, ok bool) {
	parts := strings.Split(s, "$")
	if len(parts) != 6 || parts[0] != "" || parts[1] != "argon2id" || parts[2] != fmt.Sprintf("v=%d", argon2.Version) {
		return h, false
	}
	if n, err := fmt.Sscanf(parts[3], "m=%d,t=%d,p=%d", &h.memory, &h.time, &h.lanes); err != nil || n != 3 {
		return h, false
	}
	var err1, err2 error
	h.salt, err1 = base64.RawStdEncoding.Strict().DecodeString(parts[4])
	h.key, err2 = base64.RawStdEncoding.Strict().DecodeString(parts[5])
	ok = err1 == nil && err2 == nil && len(h.salt) >= 8 && len(h.key) >= 16 && len(h.key) <= 64 &&
		h.memory >= 8 && h.memory <= 1<<20 && h.time >= 1 && h.time <= 100 && h.lanes >= 1
	return h, ok
}
