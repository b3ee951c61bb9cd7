package edge

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"hash/maphash"
	"net/netip"
	"strconv"
	"sync"
	"time"

	"ticketing/domain"
)

// Class selects the rate limit of a route. The zero value selects Reads or Writes by the method.
type Class uint8

const (
	byMethod   Class = iota
	Reads            // safe methods; per user, or per address if anonymous
	Writes           // unsafe methods; per user, or per address if anonymous
	Auth             // authentication; per address here, and per account in Attempt
	SignUps          // per address
	Resets           // password resets; per address here, and per account in LimitReset
	Uploads          // module uploads; per user
	Unlimited        // health checks, and bulk operations of operators
	ImageReads       // per user, or per address if anonymous; one page can show hundreds
	resetsOf         // password resets per account
	readCPU          // milliseconds of CPU time for expensive reads; see read_cost.go
	keyed            // limits whose callers supply their own key and quota
	classes
)

// quota allows burst requests at once, and refills evenly at burst per period. A burst of 0 or less is unlimited.
type quota struct {
	name   string
	burst  float64
	period time.Duration
}

// quotas are the limits at scale 1.
var quotas = [classes]quota{
	Reads:    {"reads", 600, time.Minute},
	Writes:   {"writes", 120, time.Minute},
	Auth:     {"auth", 30, time.Minute},
	SignUps:  {"sign-ups", 5, time.Hour},
	Resets:   {"resets", 10, time.Hour},
	resetsOf: {"resets", 3, time.Hour},
	Uploads:  {"uploads", 2 * domain.MaxRules, time.Hour}, // a deployment of a whole rule set, and its correction

	ImageReads: {"images", 3000, time.Minute},
	readCPU:    {"read-cpu", 10_000, time.Minute},
}

// Backoff after wrong passwords for one account. After freeFailures, each failure doubles the delay, which allows about
// 18 attempts in the first hour and 4 in each later hour. The account is never locked: an attempt is always allowed
// after the delay, known browsers have their own counters, and password resets are unaffected.
const (
	freeFailures   = 5
	firstDelay     = time.Second
	lastDelay      = 15 * time.Minute
	failuresExpire = 24 * time.Hour // after the last failure
)

// Dimensions of the rate limit table. An entry takes about 80 bytes.
const (
	limitShards = 64
	shardKeys   = 4096
	evictSample = 8
	sweepEvery  = 10 * time.Second // per shard
)

// idleSweepEvery is how often a table that is not full deletes its expired entries.
const idleSweepEvery = time.Hour

// limitKey identifies a rate limit bucket.
type limitKey struct {
	class Class
	kind  byte // type of who, such as 'a' address, 's' session, 'u' account, 'd' device, 'k' key
	who   [16]byte
}

// limitEntry is the state of a bucket. Times are Unix nanoseconds.
type limitEntry struct {
	at    int64  // GCRA's theoretical arrival time; for password failures, the end of the backoff
	until int64  // when the entry expires
	count uint32 // password failures
}

// limits is a sharded, bounded, in-memory rate limiter. Each gateway has its own, so the limits of several nodes add
// up.
type limits struct {
	now    func() time.Time
	scale  float64
	secret []byte
	seed   maphash.Seed
	shards [limitShards]limitShard
}

type limitShard struct {
	mu      sync.Mutex
	entries map[limitKey]limitEntry
	swept   int64    // time of the last full sweep, in Unix nanoseconds
	_       [32]byte // padding against false sharing
}

func newLimits(scale float64, secret []byte, now func() time.Time) *limits {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte("limits"))
	l := &limits{now: now, scale: scale, secret: mac.Sum(nil), seed: maphash.MakeSeed()}
	for i := range l.shards {
		l.shards[i].entries = make(map[limitKey]limitEntry)
	}
	return l
}

func (l *limits) shard(k limitKey) *limitShard {
	return &l.shards[maphash.Comparable(l.seed, k)%limitShards]
}

// put stores an entry, and evicts another if the shard is full. s.mu must be held.
func (s *limitShard) put(k limitKey, e limitEntry, now int64) {
	due := len(s.entries) >= shardKeys || time.Duration(now-s.swept).Abs() >= idleSweepEvery
	if _, known := s.entries[k]; !known && due {
		s.sweep(now)
	}
	s.entries[k] = e
}

// sweep makes room for an entry. It deletes expired entries at most once per sweepEvery, so that new keys do not each
// pay for a full scan. If the shard is still full, it evicts the entry that expires soonest in a small sample. A flood
// of new keys therefore evicts its own entries before those of clients that are being limited. s.mu must be held.
func (s *limitShard) sweep(now int64) {
	if now < s.swept || now-s.swept >= int64(sweepEvery) {
		s.swept = now
		for k, e := range s.entries {
			if e.until <= now {
				delete(s.entries, k)
			}
		}
	}

	for len(s.entries) >= shardKeys {
		var victim limitKey
		soonest := int64(0)
		seen := 0
		for k, e := range s.entries {
			if seen == 0 || e.until < soonest {
				victim = k
				soonest = e.until
			}
			seen++
			if seen == evictSample {
				break
			}
		}
		delete(s.entries, victim)
	}
}

// of returns the scaled quota of a class.
func (l *limits) of(c Class) quota {
	q := quotas[c]
	q.burst *= l.scale
	return q
}

// take charges one request using the generic cell rate algorithm (GCRA). It returns 0 if the request is allowed, and
// otherwise the time until it would be.
func (l *limits) take(k limitKey, q quota) time.Duration {
	if q.burst <= 0 {
		return 0
	}

	now := l.now().UnixNano()
	s := l.shard(k)
	s.mu.Lock()
	defer s.mu.Unlock()
	at, wait := q.after(s.entries[k].at, now, 1)
	if wait == 0 {
		s.put(k, limitEntry{at: at, until: at}, now)
	}
	return wait
}

// waitFor returns the time until n requests would be allowed at once. It charges nothing.
func (l *limits) waitFor(k limitKey, q quota, n int) time.Duration {
	if q.burst <= 0 {
		return 0
	}

	now := l.now().UnixNano()
	s := l.shard(k)
	s.mu.Lock()
	defer s.mu.Unlock()
	_, wait := q.after(s.entries[k].at, now, n)
	return wait
}

// maxDebt is the longest time that spend makes a client wait.
const maxDebt = 10 * time.Minute

// spend charges n units that have already been used, so the bucket can be overdrawn.
func (l *limits) spend(k limitKey, q quota, n float64) {
	now := l.now().UnixNano()
	s := l.shard(k)
	s.mu.Lock()
	defer s.mu.Unlock()

	at := s.entries[k].at
	if at < now || clockWentBack(at, now, q.period+2*maxDebt) {
		at = now
	}
	at = min(at+int64(n*float64(q.period)/q.burst), now+int64(q.period+maxDebt))
	s.put(k, limitEntry{at: at, until: at}, now)
}

// debt returns the time until a bucket is no longer overdrawn.
func (l *limits) debt(k limitKey, q quota, now time.Time) time.Duration {
	s := l.shard(k)
	s.mu.Lock()
	at := s.entries[k].at
	s.mu.Unlock()

	if clockWentBack(at, now.UnixNano(), q.period+2*maxDebt) {
		return 0
	}
	return max(0, time.Duration(at-now.UnixNano())-q.period)
}

// after returns a bucket's theoretical arrival time after n more requests, and the time until they are allowed.
func (q quota) after(at, now int64, n int) (next int64, wait time.Duration) {
	step := max(1, int64(float64(q.period)/q.burst))
	if at < now || clockWentBack(at, now, q.period+time.Duration(step)) {
		at = now
	}
	next = at + int64(n)*step
	return next, max(0, time.Duration(next-now)-q.period)
}

// clockWentBack reports whether at is further in the future than the current clock could have set it, which means that
// the clock was set back. Callers then reset the entry instead of making the client wait.
func clockWentBack(at, now int64, most time.Duration) bool { return at-now > int64(most) }

// addressKey returns the bucket of an IPv4 address or of an IPv6 /64 network, since one IPv6 client usually controls
// the whole network.
func addressKey(c Class, a netip.Addr) limitKey {
	a = untranslated(a)
	k := limitKey{class: c, kind: 'a', who: a.As16()}
	if !a.Is4() {
		clear(k.who[8:])
	}
	return k
}

// accountKey returns the bucket of an email address or other untrusted string. It stores only a keyed hash.
func (l *limits) accountKey(c Class, email string) limitKey {
	mac := hmac.New(sha256.New, l.secret)
	mac.Write([]byte(email))
	k := limitKey{class: c, kind: 'u'}
	copy(k.who[:], mac.Sum(nil))
	return k
}

// class returns the rate limit class of the request.
func (c *Call) class() Class {
	switch {
	case c.Route.Class != byMethod:
		return c.Route.Class
	case unsafeMethod(c.Method()):
		return Writes
	}
	return Reads
}

// charge applies the route's rate limit after authentication. It returns Limited, with the time to wait.
func (g *Edge) charge(c *Call) error {
	cl := c.class()
	l := g.limits
	if cl == Unlimited || (c.Route.OwnLimit != nil && c.Route.OwnLimit(c)) {
		return nil
	}

	q := l.of(cl)
	if c.Caller != nil && (cl <= Writes || cl == Uploads || cl == ImageReads) {
		k := limitKey{class: cl, kind: 'u', who: c.Caller.User} // per user, so a new session does not reset it
		return c.limited(q, l.take(k, q))
	}

	err := c.chargeNetwork(q, func(network [16]byte) limitKey { return limitKey{cl, 'a', network} })
	if err != nil || cl != SignUps {
		return err
	}

	addr := untranslated(g.clientAddr(c.RequestCtx))
	if !addr.Is6() {
		return nil
	}

	k := addressKey(cl, addr)
	clear(k.who[6:]) // sign-ups have a stricter limit for a /48
	k.kind = 'n'
	q.burst = 4 * q.burst
	return c.limited(q, l.take(k, q))
}

// ChargeUpload counts an upload for a route that does not always store a module, and so is not in the class [Uploads].
func (g *Edge) ChargeUpload(c *Call) error {
	q := g.limits.of(Uploads)
	return c.limited(q, g.limits.take(limitKey{class: Uploads, kind: 'u', who: c.Caller.User}, q))
}

// UploadWait returns the time until the caller can upload n modules at once, and how many the limit allows in an hour.
// No wait is long enough for more than that. It charges nothing.
func (g *Edge) UploadWait(c *Call, n int) (wait time.Duration, perHour int) {
	q := g.limits.of(Uploads)
	return g.limits.waitFor(limitKey{class: Uploads, kind: 'u', who: c.Caller.User}, q, n), int(q.burst)
}

// ChargeKey charges a request to a key that allows rate requests per second, averaged over ten seconds.
func (g *Edge) ChargeKey(c *Call, key [16]byte, rate int) error {
	const seconds = 10
	q := quota{"analyze", float64(rate) * seconds, seconds * time.Second}
	return c.limited(q, g.limits.take(limitKey{class: keyed, kind: 'k', who: key}, q))
}

// limited returns nil if wait is 0. Otherwise it sets the RateLimit headers and returns a Limited error.
func (c *Call) limited(q quota, wait time.Duration) error {
	if wait == 0 {
		return nil
	}

	seconds := int64((wait + time.Second - 1) / time.Second)
	c.Edge.Metrics.limited.WithLabelValues(q.name).Inc()
	allowed := max(1, int64(q.burst))
	h := &c.Response.Header
	h.Set("RateLimit-Policy", strconv.Quote(q.name)+";q="+strconv.FormatInt(allowed, 10)+";w="+strconv.FormatInt(int64(q.period/time.Second), 10))
	h.Set("RateLimit", strconv.Quote(q.name)+";r=0;t="+strconv.FormatInt(seconds, 10))
	when := "in a second"
	if seconds > 1 {
		when = "in " + strconv.FormatInt(seconds, 10) + " seconds"
	}
	err := domain.Errorf(domain.Limited, "Too many requests. Try again %s.", when)
	if e, ok := err.(*domain.Error); ok {
		e.RetryAfter = wait
	}
	return err
}

// LimitReset charges a password reset to an email address and its aliases, whether or not the account exists.
func (g *Edge) LimitReset(c *Call, email string) error {
	q := g.limits.of(resetsOf)
	return c.limited(q, g.limits.take(g.limits.accountKey(resetsOf, cmp.Or(domain.Mailbox(email), email)), q))
}
