package host

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"ticketing/domain"
)

// maxAccounts bounds how many versions the books remember.
const maxAccounts = 1_024

// usageTracker records the cost and the failures of each plugin version on this node. It is safe for concurrent use.
type usageTracker struct {
	host     *Host
	mu       sync.Mutex
	accounts map[accountKey]*account // held: mu
}

// An accountKey names a version with a configuration in a role.
type accountKey struct {
	rule   string
	role   string
	digest domain.Digest
	config domain.Digest
}

// An account is what is known of a version in a role.
type account struct {
	key     accountKey
	version string
	since   time.Time
	open    map[*tally]struct{} // of judges; held: books.mu
	closed  sums                // of judges that are gone; held: books.mu
	breaker breaker             // held: books.mu
}

// A tally counts for one seat of one judge, whose goroutine alone uses sums. What others may see of it
// is in the judge's ledger.
type tally struct {
	account *account // nil: nobody wants to know
	books   *usageTracker
	ledger  *ledger
	sums    sums
	shown   sums // held: ledger.mu
}

// A ledger is where a judge shows its tallies, all at once after each item: one lock for an item costs less than an
// atomic count for each of its rules.
type ledger struct {
	mu    sync.Mutex
	fresh []*tally // that have counted something since; the judge's own
}

type sums struct{ calls, failed, fuel, nanos uint64 }

func (s *sums) add(o sums) {
	s.calls += o.calls
	s.failed += o.failed
	s.fuel += o.fuel
	s.nanos += o.nanos
}

// show shows what the tallies of a judge have counted.
func (l *ledger) show() {
	if len(l.fresh) == 0 {
		return
	}
	l.mu.Lock()
	for _, t := range l.fresh {
		t.shown = t.sums
	}
	l.mu.Unlock()
	l.fresh = l.fresh[:0]
}

func (t *tally) total() sums {
	t.ledger.mu.Lock()
	defer t.ledger.mu.Unlock()
	return t.shown
}

func (a *account) sums() sums {
	all := a.closed
	for t := range a.open {
		all.add(t.total())
	}
	return all
}

// open opens a tally for a seat of a rule set. Generation 0 is nobody's: what its judges do is
// a trial, and not counted.
func (b *usageTracker) open(rule *domain.Rule, s seat, generation uint64, l *ledger) *tally {
	t := &tally{books: b, ledger: l}
	if s.loaded == nil || generation == 0 {
		return t
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	key := accountKey{rule.Name, s.role, s.loaded.key.digest, s.loaded.key.config}
	a := b.accounts[key]
	if a == nil {
		b.makeRoom()
		a = &account{key: key, version: s.version, since: b.host.opts.Now(), open: map[*tally]struct{}{}}
		b.accounts[key] = a
	}

	a.open[t] = struct{}{}
	t.account = a
	return t
}

// makeRoom forgets the oldest account that no judge uses, if there are too many. held: mu
func (b *usageTracker) makeRoom() {
	if len(b.accounts) < maxAccounts {
		return
	}
	var oldest *account
	for _, a := range b.accounts {
		if len(a.open) == 0 && (oldest == nil || a.since.Before(oldest.since)) {
			oldest = a
		}
	}
	if oldest != nil {
		delete(b.accounts, oldest.key)
	}
}

// close closes a tally; what it counted stays.
func (b *usageTracker) close(t *tally) {
	if t.account == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if _, ok := t.account.open[t]; ok {
		t.account.closed.add(t.sums)
		delete(t.account.open, t)
	}
}

// count counts one judgement of what an author wrote, which the ledger shows when the item is done. A
// failure may trip the breaker.
func (t *tally) count(o *domain.RuleOutcome, nanos int64, author domain.ID) {
	if t.account == nil {
		return
	}

	t.sums.calls++
	t.sums.fuel += o.Fuel
	t.sums.nanos += uint64(max(nanos, 0))
	t.ledger.fresh = append(t.ledger.fresh, t)
	if o.Failure == "" {
		return
	}

	t.sums.failed++
	if o.Failure != failedHost {
		t.ledger.show()
		t.books.failed(t.account, o.Failure, author)
	}
}

// started counts what starting an instance took, which is no part of an outcome: a replay starts one for each item.
func (t *tally) started(fuel uint64) {
	if t.account != nil {
		t.sums.fuel += fuel
	}
}

// wore notes that an instance was full of memory after few calls. Their verdicts stand, but the
// breaker takes it for a failure.
func (t *tally) wore(author domain.ID) {
	if t.account != nil {
		t.ledger.show()
		t.books.failed(t.account, failedMemory, author)
	}
}

// failed notes a failure that is the rule's own, and calls Options.Tripped if it is one too many.
func (b *usageTracker) failed(a *account, cause string, author domain.ID) {
	b.mu.Lock()
	trips := a.breaker.failed(failure{author, b.host.opts.Now(), a.sums().calls})
	b.mu.Unlock()
	if trips {
		b.host.opts.Log.Warn("a rule fails too often", "rule", a.key.rule, "digest", a.key.digest, "role", a.key.role,
			"cause", cause)
		b.host.opts.Tripped(domain.RuleTrip{Rule: a.key.rule, Digest: a.key.digest, Cause: cause, Role: a.key.role,
			Config: a.key.config})
	}
}

// Usage implements domain.RuleConsole.
func (h *Host) Usage() []domain.RuleUsage {
	b := h.books
	now := h.opts.Now()
	b.mu.Lock()
	defer b.mu.Unlock()
	type cost struct {
		sums
		version string
		since   time.Time
	}
	costs := map[accountKey]cost{} // of versions, whatever their configuration
	for key, a := range b.accounts {
		key.config = domain.Digest{}
		c, ok := costs[key]
		if !ok || a.since.Before(c.since) {
			c.version = a.version
			c.since = a.since
		}
		c.add(a.sums())
		costs[key] = c
	}

	all := make([]domain.RuleUsage, 0, len(costs))
	for key, c := range costs {
		u := domain.RuleUsage{
			Node: h.opts.Node, Rule: key.rule, Version: c.version, Digest: key.digest, Role: key.role,
			Calls: c.calls, Failed: c.failed, Fuel: c.fuel, Micros: c.nanos / 1_000,
			Since: c.since.UTC().Truncate(time.Millisecond),
		}
		if age := now.Sub(c.since); age > 0 {
			u.Share = float64(c.nanos) / float64(age)
		}
		all = append(all, u)
	}

	slices.SortFunc(all, func(a, b domain.RuleUsage) int {
		return cmp.Or(cmp.Compare(a.Rule, b.Rule), cmp.Compare(a.Role, b.Role), a.Since.Compare(b.Since),
			cmp.Compare(a.Version, b.Version))
	})
	return all
}
