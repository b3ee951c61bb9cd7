package models

import (
	"maps"
	"time"

	"ticketing/actors/moderation"
	"ticketing/domain"
)

// A share is what one account has used of an endpoint today. Shares are not stored: after a failover, an account can
// again use half of the remaining budget.
type share struct {
	calls   int    // finished calls that were charged, or that needed a probe
	running int    // calls in progress
	turn    uint64 // the number of the account's latest call among all calls of the lane
}

// renewShares starts a new budget day.
func (l *lane) renewShares(day time.Time) {
	l.day = day
	maps.DeleteFunc(l.shares, func(_ domain.ID, s share) bool { return s.running == 0 })
	for account, s := range l.shares {
		l.shares[account] = share{running: s.running}
	}
}

// overBudget reports whether an account that has made own calls must stop, when all have made total. It must leave as
// many calls for others as it has used, so it gets at most half of the budget, and a new account gets the last call.
func (l *lane) overBudget(own, total int) bool { return max(total, own)+own >= l.endpoint.DailyBudget }

// callsToday includes the calls in progress, and the refunds that are not stored yet.
func (l *lane) callsToday() int { return l.endpoint.Status.CallsToday + l.usage.CallsToday }

// next returns the index in the backlog of the request to send, or -1. Requests that can wait come last. Accounts take
// turns, and one that has a call in progress leaves the last free slot to the others.
func (l *lane) next(now time.Time, free int) int {
	if i := l.nextAmong(now, free, func(r *moderation.ModelRequest) bool { return !l.canWait(r) }); i >= 0 {
		return i
	}
	return l.nextAmong(now, free, func(r *moderation.ModelRequest) bool {
		return l.canWait(r) && l.breaker.worthProbing(r.At, now)
	})
}

func (l *lane) nextAmong(now time.Time, free int, eligible func(*moderation.ModelRequest) bool) int {
	best := -1
	bestTurn := uint64(0)
	for i := range l.backlog {
		r := &l.backlog[i]
		s := l.shares[r.Account()]
		if (best < 0 || s.turn < bestTurn) && (s.running == 0 || free > 1) && eligible(r) && l.ready(r, s, now) {
			best = i
			bestTurn = s.turn
		}
	}
	return best
}

func (l *lane) ready(r *moderation.ModelRequest, s share, now time.Time) bool {
	return !l.retries[r.Decision].waiting(now) && !l.overBudget(s.calls+s.running, l.callsToday()) &&
		l.failure(r, now) == ""
}

// acquire records the start of a call, and returns how many calls the account has made before it.
func (l *lane) acquire(account domain.ID) (before int) {
	s := l.shares[account]
	l.running, l.turn = l.running+1, l.turn+1
	l.shares[account] = share{s.calls, s.running + 1, l.turn}
	return s.calls + s.running
}

// release records the end of a call, and refunds it unless the endpoint has processed the text.
func (l *lane) release(r *moderation.ModelRequest, c *call) {
	account := r.Account()
	s := l.shares[account]
	_, repeated := l.retries[r.Decision]
	if c.billable || (c.textErr != nil && !repeated) {
		s.calls++
	}
	if c.reserved && !c.billable {
		l.usage.CallsToday--
	}
	l.running, s.running = l.running-1, s.running-1
	l.shares[account] = s
}
