package host

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

// maxAccounts is the number of accounts from which unused ones are evicted.
const maxAccounts = 1_024

// usageTracker records the cost and the failures of each plugin version on this node. It is safe for concurrent use.
type usageTracker struct {
	host     *Host
	mu       sync.Mutex
	accounts map[accountKey]*account // held: mu
}

// An accountKey identifies a rule's version, with one configuration and in one role.
type accountKey struct {
	rule   string
	role   string
	digest domain.Digest
	config domain.Digest
}

// An account holds the usage and the circuit breaker for one accountKey, across all judges.
type account struct {
	key     accountKey
	version string
	since   time.Time
	open    map[*usageCounter]struct{} // the counters of open judges; held: usageTracker.mu
	closed  usageTotals                // the totals of closed judges; held: usageTracker.mu
	breaker breaker                    // held: usageTracker.mu
}

// A usageCounter counts the usage of one runner without locking. Other goroutines read the published copy.
type usageCounter struct {
	account   *account // nil if usage is not tracked
	tracker   *usageTracker
	publisher *usagePublisher
	totals    usageTotals // accessed only by the judge's goroutine
	published usageTotals // held: publisher.mu
}

// A usagePublisher publishes all counters of a judge together, after each item. One lock per item is cheaper than
// atomic counters for each rule.
type usagePublisher struct {
	mu    sync.Mutex
	dirty []*usageCounter // counters with unpublished changes; accessed only by the judge's goroutine
}

type usageTotals struct{ calls, failed, fuel, nanos uint64 }

func (s *usageTotals) add(o usageTotals) {
	s.calls += o.calls
	s.failed += o.failed
	s.fuel += o.fuel
	s.nanos += o.nanos
}

// publish makes the judge's latest counts visible to other goroutines.
func (p *usagePublisher) publish() {
	if len(p.dirty) == 0 {
		return
	}
	p.mu.Lock()
	for _, c := range p.dirty {
		c.published = c.totals
	}
	p.mu.Unlock()
	p.dirty = p.dirty[:0]
}

// publishedTotals returns the totals as last published. Any goroutine may call it.
func (c *usageCounter) publishedTotals() usageTotals {
	c.publisher.mu.Lock()
	defer c.publisher.mu.Unlock()
	return c.published
}

// totals adds up the usage of closed judges and the published usage of open ones. held: usageTracker.mu
func (a *account) totals() usageTotals {
	all := a.closed
	for c := range a.open {
		all.add(c.publishedTotals())
	}
	return all
}

// openCounter returns a counter for one runner, and creates its account if necessary. For generation 0, which marks a
// trial, the counter ignores everything.
func (u *usageTracker) openCounter(rule *domain.Rule, s versionRole, generation uint64,
	p *usagePublisher) *usageCounter {
	c := &usageCounter{tracker: u, publisher: p}
	if generation == 0 {
		return c
	}

	u.mu.Lock()
	defer u.mu.Unlock()
	key := accountKey{rule.Name, s.role, s.loaded.key.digest, s.loaded.key.config}
	a := u.accounts[key]
	if a == nil {
		u.evictIfFull()
		a = &account{key: key, version: s.version, since: u.host.opts.Now(), open: map[*usageCounter]struct{}{}}
		u.accounts[key] = a
	}

	a.open[c] = struct{}{}
	c.account = a
	return c
}

// evictIfFull deletes the oldest account that no judge uses, if there are maxAccounts or more. held: mu
func (u *usageTracker) evictIfFull() {
	if len(u.accounts) < maxAccounts {
		return
	}
	var oldest *account
	for _, a := range u.accounts {
		if len(a.open) == 0 && (oldest == nil || a.since.Before(oldest.since)) {
			oldest = a
		}
	}
	if oldest != nil {
		delete(u.accounts, oldest.key)
	}
}

// closeCounter detaches a counter from its account, which keeps the totals. Closing it again has no effect.
func (u *usageTracker) closeCounter(c *usageCounter) {
	if c.account == nil {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if _, ok := c.account.open[c]; ok {
		c.account.closed.add(c.totals)
		delete(c.account.open, c)
	}
}

// recordCall counts one outcome, if usage is tracked. It reports a failure other than failedHost to the circuit
// breaker, which may call Options.Tripped.
func (c *usageCounter) recordCall(o *domain.RuleOutcome, nanos int64, author domain.ID) {
	if c.account == nil {
		return
	}

	c.totals.calls++
	c.totals.fuel += o.Fuel
	c.totals.nanos += uint64(max(nanos, 0))
	c.publisher.dirty = append(c.publisher.dirty, c)
	if o.Failure == "" {
		return
	}

	c.totals.failed++
	if o.Failure != failedHost {
		c.publisher.publish()
		c.tracker.reportFailure(c.account, o.Failure, author)
	}
}

// recordStart counts the fuel used to start an instance. Outcomes exclude that fuel, because a replay starts an
// instance for every item and must report the same amount.
func (c *usageCounter) recordStart(fuel uint64) {
	if c.account != nil {
		c.totals.fuel += fuel
	}
}

// recordMemoryLeak tells the circuit breaker that an instance filled its memory within a few calls. The verdicts of
// those calls stand, and they do not count as failed in the usage.
func (c *usageCounter) recordMemoryLeak(author domain.ID) {
	if c.account != nil {
		c.publisher.publish()
		c.tracker.reportFailure(c.account, failedMemory, author)
	}
}

// reportFailure passes a failure to the account's circuit breaker, and calls Options.Tripped if it trips. Callers
// publish their counts first, because the breaker needs the current number of calls.
func (u *usageTracker) reportFailure(a *account, cause string, author domain.ID) {
	u.mu.Lock()
	trips := a.breaker.recordFailure(failure{author, u.host.opts.Now(), a.totals().calls})
	u.mu.Unlock()
	if trips {
		u.host.opts.Log.Warn("a rule fails too often", "rule", a.key.rule, "digest", a.key.digest, "role", a.key.role,
			"cause", cause)
		u.host.opts.Tripped(domain.RuleTrip{
			Rule:   a.key.rule,
			Digest: a.key.digest,
			Cause:  cause,
			Role:   a.key.role,
			Config: a.key.config,
		})
	}
}

// Usage implements domain.RuleConsole. It returns one entry per rule, module and role, including those that are no
// longer loaded, until evictIfFull deletes their accounts.
func (h *Host) Usage() []domain.RuleUsage {
	u := h.usage
	now := h.opts.Now()
	u.mu.Lock()
	defer u.mu.Unlock()
	type cost struct {
		usageTotals
		version string
		since   time.Time
	}
	costs := map[accountKey]cost{} // summed over each version's configurations
	for key, a := range u.accounts {
		key.config = domain.Digest{}
		c, ok := costs[key]
		if !ok || a.since.Before(c.since) {
			c.version = a.version
			c.since = a.since
		}
		c.add(a.totals())
		costs[key] = c
	}

	all := make([]domain.RuleUsage, 0, len(costs))
	for key, c := range costs {
		usage := domain.RuleUsage{
			Node:    h.opts.Node,
			Rule:    key.rule,
			Version: c.version,
			Digest:  key.digest,
			Role:    key.role,
			Calls:   c.calls,
			Failed:  c.failed,
			Fuel:    c.fuel,
			Micros:  c.nanos / 1_000,
			Since:   c.since.UTC().Truncate(time.Millisecond),
		}
		if age := now.Sub(c.since); age > 0 {
			usage.Share = float64(c.nanos) / float64(age)
		}
		all = append(all, usage)
	}

	slices.SortFunc(all, func(a, b domain.RuleUsage) int {
		return cmp.Or(cmp.Compare(a.Rule, b.Rule), cmp.Compare(a.Role, b.Role), a.Since.Compare(b.Since),
			cmp.Compare(a.Version, b.Version))
	})
	return all
}
