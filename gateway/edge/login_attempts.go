package edge

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"time"

	"github.com/valyala/fasthttp"
)

// Attempt is one password attempt, subject to exponential backoff after failures.
type Attempt struct {
	l   *limits
	key limitKey
}

// Attempt starts a password attempt for a normalized email address, whether or not the account exists. It returns
// Limited during a backoff. On success, the caller must report the outcome with [Attempt.Ended].
//
// A browser that has signed in to the account before has its own failure counter, so that password guessing cannot lock
// the owner out. Its device cookie only selects the counter, and grants no access.
func (g *Edge) Attempt(c *Call, email string) (Attempt, error) {
	l := g.limits
	a := Attempt{l, l.accountKey(Auth, email)}
	if id, ok := l.device(c.Request.Header.Cookie(g.deviceCookie()), email); ok {
		own := Attempt{l, limitKey{class: Auth, kind: 'd', who: id}}
		if own.wait() == 0 {
			a = own
		}
	}
	return a, a.begin(c)
}

// AttemptInSession starts an attempt to confirm the password of the caller's own account. Failures are counted per
// session: a stolen session cannot guess the password, and failed sign-ins elsewhere do not block this session.
func (g *Edge) AttemptInSession(c *Call) (Attempt, error) {
	a := Attempt{g.limits, limitKey{class: Auth, kind: 's', who: c.Caller.Session}}
	return a, a.begin(c)
}

func (a Attempt) begin(c *Call) error {
	wait := a.wait()
	if wait == 0 {
		a.reserve()
	}
	return c.limited(quota{"passwords", freeFailures, time.Minute}, wait)
}

// Ended records the attempt's outcome.
func (a Attempt) Ended(ok bool) {
	if ok {
		a.succeeded()
	} else {
		a.failed()
	}
}

// wait returns the remaining backoff.
func (a Attempt) wait() time.Duration {
	s := a.l.shard(a.key)
	s.mu.Lock()
	defer s.mu.Unlock()
	e := s.entries[a.key]
	now := a.l.now().UnixNano()
	if clockWentBack(e.at, now, lastDelay) {
		return 0
	}
	return max(0, time.Duration(e.at-now))
}

// reserve starts the backoff in advance once the free attempts are used up. Otherwise concurrent attempts would all
// pass before the first failure is recorded.
func (a Attempt) reserve() {
	a.change(func(e *limitEntry, now int64) {
		if e.count >= freeFailures {
			e.at = now + int64(delay(e.count))
		}
	})
}

// failed records a wrong password, and starts the backoff once the free attempts are used up.
func (a Attempt) failed() {
	a.change(func(e *limitEntry, now int64) {
		e.count++
		if e.count >= freeFailures {
			e.at = now + int64(delay(e.count))
		}
	})
}

func (a Attempt) change(f func(e *limitEntry, now int64)) {
	s := a.l.shard(a.key)
	s.mu.Lock()
	defer s.mu.Unlock()
	now := a.l.now().UnixNano()
	e := s.entries[a.key]
	if e.until <= now || clockWentBack(e.at, now, lastDelay) {
		e = limitEntry{}
	}
	f(&e, now)
	if e.count > 0 {
		e.until = now + int64(failuresExpire)
		s.put(a.key, e, now)
	}
}

// succeeded resets the failure counter.
func (a Attempt) succeeded() {
	s := a.l.shard(a.key)
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.entries, a.key)
}

// delay returns the backoff after a number of failures: 1, 2, 4, … seconds, up to 15 minutes.
func delay(failures uint32) time.Duration {
	return min(lastDelay, firstDelay<<min(failures-freeFailures, 20))
}

// deviceCookie returns the name of the cookie that identifies a browser that has signed in before.
func (g *Edge) deviceCookie() string {
	if g.Config.Dev {
		return "device"
	}
	return "__Host-device"
}

// HasDeviceCookie reports whether the browser has a device cookie for the account with a normalized email address.
func (g *Edge) HasDeviceCookie(c *Call, email string) bool {
	_, ok := g.limits.device(c.Request.Header.Cookie(g.deviceCookie()), email)
	return ok
}

const deviceLife = 180 * 24 * time.Hour

// rememberDevice sets the device cookie after a sign-in.
func (g *Edge) rememberDevice(c *Call, email string) {
	var id [16]byte
	rand.Read(id[:]) // never fails
	k := fasthttp.AcquireCookie()
	defer fasthttp.ReleaseCookie(k)
	k.SetKey(g.deviceCookie())
	k.SetValue(base64.RawURLEncoding.EncodeToString(append(id[:], g.limits.deviceMAC(id, email)...)))
	k.SetPath("/")
	k.SetHTTPOnly(true)
	k.SetSecure(!g.Config.Dev)
	k.SetSameSite(fasthttp.CookieSameSiteLaxMode)
	k.SetMaxAge(int(deviceLife / time.Second))
	c.Response.Header.SetCookie(k)
}

func (l *limits) deviceMAC(id [16]byte, email string) []byte {
	mac := hmac.New(sha256.New, l.secret)
	mac.Write([]byte("device\x00"))
	mac.Write(id[:])
	mac.Write([]byte(email))
	return mac.Sum(nil)
}

// device returns the ID in a device cookie, and whether the cookie is valid for the account.
func (l *limits) device(cookie []byte, email string) (id [16]byte, ok bool) {
	var raw [16 + sha256.Size]byte
	if len(cookie) != base64.RawURLEncoding.EncodedLen(len(raw)) {
		return id, false
	}
	if _, err := base64.RawURLEncoding.Strict().Decode(raw[:], cookie); err != nil {
		return id, false
	}
	copy(id[:], raw[:])
	return id, hmac.Equal(raw[16:], l.deviceMAC(id, email))
}
