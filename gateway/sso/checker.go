package sso

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	// checkPatience is how long a request waits for a check. A slower one goes on without it, and ends the session later.
	checkPatience = 2 * time.Second
	// clearedLife bounds how long a node misses that a provider has begun to decide about an account.
	clearedLife = time.Minute
	// failedLife is how long a node waits before it repeats a check that could not read or store the account.
	failedLife = 5 * time.Second
	// maxCleared bounds the accounts that a node remembers.
	maxCleared = 10_000
)

// checker runs the checks of [Handlers.recheck] for requests, and remembers which accounts need none.
type checker struct {
	flights singleflight.Group // by user
	running sync.WaitGroup

	mu      sync.RWMutex
	cleared map[domain.ID]clearance
	stopped bool
}

// A clearance says that an account needs no check in a period, while the site's settings stay the same.
type clearance struct {
	from, until time.Time
	settings    uint64
}

var _ edge.ProviderChecker = (*Handlers)(nil)

// CheckSession implements [edge.ProviderChecker]. Only a provider's refusal fails it.
func (g *Handlers) CheckSession(user domain.ID) error {
	now := g.Now()
	g.checks.mu.RLock()
	known, ok := g.checks.cleared[user]
	g.checks.mu.RUnlock()
	if ok && !now.Before(known.from) && now.Before(known.until) && known.settings == g.Site().Moved {
		return nil
	}

	select {
	case r := <-g.checks.flights.DoChan(user.String(), func() (any, error) { return g.check(user) }):
		if r.Val.(standing).lapsed != nil {
			return domain.CodeSessionEnded.Errorf("")
		}
	case <-time.After(checkPatience):
	}
	return nil
}

// CheckSignIn implements [edge.ProviderChecker].
func (g *Handlers) CheckSignIn(user domain.ID) error {
	type result struct {
		standing
		err error
	}

	// It shares no check with a request, because that may have read the account before this sign-in updated it.
	done := make(chan result, 1)
	go func() {
		s, err := g.check(user)
		done <- result{s, err}
	}()

	var r result
	select {
	case r = <-done:
	case <-time.After(checkPatience):
		r.standing, r.err = g.check(user) // it finds the check claimed, and goes by the last confirmation
	}

	for _, p := range []*edge.OIDCProvider{r.lapsed, r.unconfirmed} {
		if p != nil {
			return domain.CodeProviderRequired.Errorf("Sign in with %s to continue.", p.Label)
		}
	}
	return domain.Wrap("gateway.CheckSignIn", r.err)
}

// check runs apart from any request. A provider may replace the refresh token, so the result must be stored even if the
// client has left.
func (g *Handlers) check(user domain.ID) (s standing, err error) {
	if !g.checks.begin() {
		return s, domain.Errorf(domain.Unavailable, "This node is stopping.")
	}
	defer g.checks.running.Done()

	known := clearance{from: g.Now(), settings: g.Site().Moved}
	err = g.InBackground(RequestTimeout, func(c *edge.Call) (err error) {
		if s, err = g.recheck(c, user); domain.KindOf(err) == domain.Conflict { // use the faster one's result
			s, err = g.recheck(c, user)
		}
		return err
	})

	known.until = known.from.Add(clearedLife)
	switch {
	case s.lapsed != nil:
		known.until = known.from
	case err != nil:
		known.until = g.Now().Add(failedLife)
	case !s.next.IsZero() && s.next.Before(known.until):
		known.until = s.next
	}
	g.checks.remember(user, known)
	return s, err
}

func (k *checker) begin() bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	if !k.stopped {
		k.running.Add(1)
	}
	return !k.stopped
}

func (k *checker) remember(user domain.ID, c clearance) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.cleared == nil || len(k.cleared) >= maxCleared {
		k.cleared = map[domain.ID]clearance{}
	}
	k.cleared[user] = c
}

// Stop waits until the running checks have stored their results, or ctx ends.
func (g *Handlers) Stop(ctx context.Context) {
	g.checks.mu.Lock()
	g.checks.stopped = true
	g.checks.mu.Unlock()

	done := make(chan struct{})
	go func() {
		g.checks.running.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
	}
}
